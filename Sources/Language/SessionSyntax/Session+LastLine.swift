internal import PBFT
internal import Simulation

extension Session {
  /// A last line that was not replayed, because it may have been cut off: `step 1` may have been `step 12`.
  package struct IgnoredLine: Hashable, Sendable {
    package let number: Int
    private let excerpt: String

    init(_ number: Int, _ line: String) {
      self.number = number
      excerpt = String(line.unicodeScalars.prefix { !$0.isLayoutControl }.prefix(60))
    }

    package var warning: String {
      "line \(number): ignored the last line\(excerpt.isEmpty ? "" : ", `\(excerpt)`"), "
        + "because it may be cut off; if it is complete, add a line break after it"
    }
  }

  /// Returns whether the text contains a saved session, which starts with a complete `session`
  /// line.
  package static func hasHeading(in text: String) -> Bool {
    var lines: TextLines = TextLines(text)
    while let line = lines.next() {
      if !line.isEmpty, ScenarioParser.isHeading(line) { return lines.hadLineEnding }
    }
    return false
  }
}

extension Session.Entry {
  /// Returns whether `line`, the text of this entry, cannot be a truncated form of a longer line.
  ///
  /// The result is false for `step 1`, for example, which could be the start of `step 12`.
  package func isComplete(as line: String, in vocabulary: Vocabulary) -> Bool {
    switch self {
    // These lines would not parse if they were truncated. For example, a hash has a fixed length,
    // and a note needs its closing quotation mark.
    case .state, .checksum, .time(.note), .command(.rule): return true
    case .command(.request): return line.trimmed.unicodeScalars.last == "\""
    case .command(.crash(let replica)), .command(.silence(let replica)),
      .command(.honest(let replica)), .command(.corruptState(let replica)):
      return vocabulary.replicas.count { "\($0)".hasPrefix("\(replica)") } == 1
    default: return false
    }
  }
}
