internal import PBFT
internal import Simulation

extension Session {
  /// A possibly truncated line at the end of a session file, which was skipped on loading.
  ///
  /// For example, `step 1` may be what remains of `step 12`.
  package struct IgnoredLine: Hashable, Sendable {
    package let lineNumber: Int
    private let excerpt: String

    init(_ lineNumber: Int, _ line: String) {
      self.lineNumber = lineNumber
      excerpt = String(line.unicodeScalars.prefix { !$0.canDisruptLayout }.prefix(60))
    }

    package var warning: String {
      "line \(lineNumber): ignored the last line\(excerpt.isEmpty ? "" : ", `\(excerpt)`"), "
        + "because it may be cut off; if it is complete, add a line break after it"
    }
  }

  /// Returns whether the text has the `session` heading that starts a saved session.
  ///
  /// The heading counts only if a line break follows it.
  package static func hasSessionHeader(in text: String) -> Bool {
    var lines: TextLines = TextLines(text)
    while let line = lines.next() {
      if !line.isEmpty, ScenarioParser.isSessionHeading(line) { return lines.hadLineEnding }
    }
    return false
  }
}

extension Session.Entry {
  /// Returns whether `line`, the text of this entry, is certain to be complete.
  ///
  /// For example, the result is false for `step 1`, which could be a truncated `step 12`.
  package func isComplete(as line: String, in vocabulary: Vocabulary) -> Bool {
    switch self {
    // The following entries would have failed to parse if truncated. For example, a hash has a
    // fixed length, and a note needs its closing quotation mark.
    case .stateHash, .checksum, .historyCommand(.note), .command(.rule): return true
    case .command(.request): return line.trimmed.unicodeScalars.last == "\""
    case .command(.crash(let replica)), .command(.silence(let replica)),
      .command(.honest(let replica)), .command(.corruptState(let replica)):
      return vocabulary.replicas.count { "\($0)".hasPrefix("\(replica)") } == 1
    default: return false
    }
  }
}
