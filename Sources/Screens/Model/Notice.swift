/// A message shown to the user in response to a key press or a command.
package struct Notice: Hashable, Sendable {
  package private(set) var text: String
  /// Whether the notice explains why an action failed.
  package let isError: Bool

  /// Whether the text only names the command that the event line describes, and so is not drawn.
  var repeatsEvent: Bool = false

  init(_ text: String) {
    self.text = text
    isError = false
  }

  init(error text: String) {
    self.text = text
    isError = true
  }

  /// Begins the text with the commands that a line was read as.
  mutating func introduce(by reading: String) {
    let introduced = text.introduced(by: reading)
    repeatsEvent = repeatsEvent && introduced == text
    text = introduced
  }
}

extension String {
  /// Returns the text after a heading and a colon, without saying the heading twice.
  func introduced(by heading: String) -> String {
    hasPrefix(heading) ? self : "\(heading): \(self)"
  }
}
