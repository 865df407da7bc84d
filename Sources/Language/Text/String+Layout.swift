extension String {
  /// The text with a space in place of each line feed.
  package var onOneLine: String {
    String(UnicodeScalarView(unicodeScalars.map { $0 == "\n" ? " " : $0 }))
  }

  /// Returns the text padded on the right with spaces to `length` characters.
  package func padded(_ length: Int) -> String {
    self + String(repeating: " ", count: max(length - count, 0))
  }

  /// Returns the text padded on the left with `filler` to `length` characters.
  package func leftPadded(_ length: Int, with filler: Character = " ") -> String {
    String(repeating: filler, count: max(length - count, 0)) + self
  }
}
