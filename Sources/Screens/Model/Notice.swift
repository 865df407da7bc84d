/// A message shown to the user in response to a key press or a command.
package struct Notice: Hashable, Sendable {
  package let text: String
  /// Whether the notice explains why an action failed.
  package let isError: Bool
  /// Whether the text quotes the user's input.
  ///
  /// Keyboard shortcuts named in a notice are normally rewritten to match the user's key bindings.
  /// A notice that quotes input is left unchanged.
  let quotesUserInput: Bool

  /// Whether the text only names the command that the event line describes, and so is not drawn.
  var repeatsEvent: Bool = false

  init(_ text: String) {
    self.text = text
    (isError, quotesUserInput) = (false, false)
  }

  init(error text: String, quotesUserInput: Bool = false) {
    self.text = text
    (isError, self.quotesUserInput) = (true, quotesUserInput)
  }
}
