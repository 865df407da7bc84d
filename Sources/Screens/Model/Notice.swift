/// A message shown to the user in response to a key press or a command.
package struct Notice: Hashable, Sendable {
  package let text: String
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
}
