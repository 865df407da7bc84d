internal import Cells
internal import Language

extension String {
  /// The text broken at its line feeds, and between words where a line would be too wide.
  ///
  /// Other control characters are spelt out.
  func lines(ofAtMost columns: Int) -> [String] {
    unicodeScalars.split(separator: "\n").flatMap { paragraph in
      [Span(String(paragraph).escapingControls)].wrapped(width: Swift.max(columns, 2)).map(\.text)
    }
  }
}
