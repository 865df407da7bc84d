internal import Cells
internal import Language

extension String {
  /// Splits the text at its line feeds, and wraps each line between words to fit `columns`.
  ///
  /// Empty lines are dropped. Control characters other than line feeds are replaced by visible
  /// escapes.
  func lines(ofAtMost columns: Int) -> [String] {
    unicodeScalars.split(separator: "\n").flatMap { paragraph in
      [Span(String(paragraph).escapingControlCharacters)].wrapped(width: Swift.max(columns, 2)).map(
        \.text)
    }
  }
}
