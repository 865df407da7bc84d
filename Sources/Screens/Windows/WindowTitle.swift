/// The text in a window's top border.
struct WindowTitle: ExpressibleByStringInterpolation {
  var text: String
  /// The caret's column in the text; nil unless typing searches the window.
  let caretColumn: Int?

  init(_ text: String, caretColumn: Int? = nil) {
    self.text = text
    self.caretColumn = caretColumn
  }

  init(stringLiteral text: String) { self.init(text) }
}
