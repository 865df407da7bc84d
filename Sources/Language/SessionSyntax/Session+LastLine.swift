internal import PBFT
internal import Simulation

extension Session {
  /// The last line of a session file, when it was not replayed because it may be truncated.
  ///
  /// For example, `step 1` may be what remains of `step 12`.
  package struct IgnoredLine: Hashable, Sendable {
    package let lineNumber: Int
    private let excerpt: String

    init(_ lineNumber: Int, _ line: String) {
      self.lineNumber = lineNumber
      excerpt = String(line.unicodeScalars.prefix { !$0.isLayoutControl }.prefix(60))
    }

    package var warning: String {
      "line \(lineNumber): ignored the last line\(excerpt.isEmpty ? "" : ", `\(excerpt)`"), "
        + "because it may be cut off; if it is complete, add a line break after it"
    }
  }

  /// Returns whether the text contains a saved session, which starts with a complete `session`
  /// line.
  package static func hasSessionHeader(in text: String) -> Bool {
    var lines: TextLines = TextLines(text)
    while let line = lines.next() {
      if !line.isEmpty, ScenarioParser.isSessionHeading(line) { return lines.hadLineEnding }
    }
    return false
  }
}

extension Session.Entry {
  /// Returns true if this entry's source text, `line`, cannot be a truncated form of a longer line.
  ///
  /// For example, the result is false for `step 1`, which could be the start of `step 12`. It is
  /// also false when in doubt.
  package func isComplete(as line: String, in vocabulary: Vocabulary) -> Bool {
    switch self {
    // These lines would not parse if they were truncated. For example, a hash has a fixed length,
    // and a note needs its closing quotation mark.
    case .stateHash, .checksum, .historyCommand(.note), .command(.rule): return true
    case .command(.request): return line.trimmed.unicodeScalars.last == "\""
    case .command(.crash(let replica)), .command(.silence(let replica)),
      .command(.honest(let replica)), .command(.corruptState(let replica)):
      return vocabulary.replicas.count { "\($0)".hasPrefix("\(replica)") } == 1
    default: return false
    }
  }
}
