internal import PBFT

/// A message shown to the user in response to a key press or a command.
package struct Notice: Hashable, Sendable {
  enum Kind: Hashable, Sendable {
    /// It says what a key has done, and soon gives way to the text of a run.
    case echo
    /// A warning, or a text that takes time to read; it stays until the next key.
    case lasting
    /// It explains why an action failed, and stays until the next key.
    case error
  }

  /// What the full screen says about some commands, which plain mode prints as they are typed.
  struct Words: Hashable, Sendable {
    /// A clause such as "the primary R0 crashes"; nil if the commands only let time pass.
    let summary: String?
    /// Explanations, warnings and hints; empty if there are none.
    let detail: String
    /// Whether the sentence about the last event says as much as the summary.
    let isOneEvent: Bool

    var text: String { [summary ?? "", detail].filter { !$0.isEmpty }.joined(separator: "; ") }
  }

  /// The wall time for which a run shows an echo.
  static let echoDuration: Duration = .seconds(2)

  package private(set) var text: String
  let kind: Kind
  private(set) var inWords: Words?
  /// The wall time for which a run has shown it.
  var shownMicroseconds: Int = 0

  init(_ text: String, _ kind: Kind = .echo, inWords: Words? = nil) {
    self.text = text
    self.kind = kind
    self.inWords = inWords
  }

  init(error text: String) { self.init(text, .error) }

  package var isError: Bool { kind == .error }

  /// Whether the text only names the command that the event line describes, and so is not drawn.
  var repeatsEvent: Bool { inWords?.detail.isEmpty ?? false }

  /// The wall time for which a run will still show it; nil if it stays until the next key.
  var remainingTime: Duration? {
    guard kind == .echo else { return nil }
    return Duration(microseconds: max(Self.echoDuration.microseconds - shownMicroseconds, 0))
  }

  /// Begins the text with the commands that a line was read as.
  mutating func introduce(by reading: String) {
    let introduced = text.introduced(by: reading)
    if introduced != text { inWords = nil }
    text = introduced
  }
}

extension String {
  /// Returns the text after a heading and a colon, without saying the heading twice.
  func introduced(by heading: String) -> String {
    hasPrefix(heading) ? self : "\(heading): \(self)"
  }
}
