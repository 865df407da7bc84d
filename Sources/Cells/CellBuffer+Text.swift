extension CellBuffer {
  /// Writes text on one row, from `position` rightwards.
  ///
  /// A letter and its combining marks take one cell; CJK characters and emoji take two. Control
  /// characters and stray marks become `?`, so that no text can garble the grid.
  ///
  /// - Parameters:
  ///   - text: The text, without line breaks.
  ///   - position: The first cell; anything outside the buffer is clipped.
  ///   - style: The style of the text.
  ///   - maxWidth: The maximum number of columns.
  ///   - ellipsis: The character that ends truncated text, if any.
  /// - Returns: The number of columns used.
  @discardableResult
  package mutating func put(
    _ text: String, at position: Position, style: Style = .plain, maxWidth: Int = .max,
    ellipsis: Unicode.Scalar? = nil
  ) -> Int {
    put([Span(text, style)], at: position, maxWidth: maxWidth, ellipsis: ellipsis)
  }

  /// Writes runs of styled text side by side on one row, from `position` rightwards.
  ///
  /// - Parameters:
  ///   - spans: The runs, left to right.
  ///   - position: The first cell; anything outside the buffer is clipped.
  ///   - maxWidth: The maximum total number of columns.
  ///   - ellipsis: The character that ends truncated text, if any.
  /// - Returns: The number of columns used.
  @discardableResult
  package mutating func put(
    _ spans: [Span], at position: Position, maxWidth: Int = .max, ellipsis: Unicode.Scalar? = nil
  ) -> Int {
    let availableWidth = min(max(maxWidth, 0), max(size.columns - position.x, 0))
    var usedColumns = 0
    for span in spans {
      if usedColumns + span.text.utf8.count <= availableWidth,
        writeASCII(span, position.x + usedColumns, position.y)
      {
        usedColumns += span.text.utf8.count
        continue
      }
      for grapheme in Graphemes(span.text, span.style) {
        guard usedColumns + grapheme.columns <= availableWidth else {
          // If a two-column character did not fit, blank the one column that remains.
          if usedColumns < availableWidth {
            self[position.x + usedColumns, position.y] = Cell(" ", span.style)
          }
          if let ellipsis, availableWidth > 0 {
            truncate(with: ellipsis, position.x + availableWidth - 1, position.y)
          }
          return availableWidth
        }
        write(grapheme, position.x + usedColumns, position.y)
        usedColumns += grapheme.columns
      }
    }
    return usedColumns
  }

  /// Replaces the character that ends in column `x` with an ellipsis.
  private mutating func truncate(with ellipsis: Unicode.Scalar, _ x: Int, _ y: Int) {
    let start = self[x, y].isRightHalf ? x - 1 : x
    self[start, y] = Cell(ellipsis, self[start, y].style)
  }

  /// Writes runs of styled text on one row, right-aligned.
  ///
  /// - Parameters:
  ///   - spans: The runs, left to right.
  ///   - endX: The first column after the text.
  ///   - y: The row.
  ///   - maxWidth: The maximum total number of columns.
  ///   - ellipsis: The character that ends truncated text, if any.
  /// - Returns: The number of columns used.
  @discardableResult
  package mutating func put(
    _ spans: [Span], endingAt endX: Int, y: Int, maxWidth: Int = .max,
    ellipsis: Unicode.Scalar? = nil
  ) -> Int {
    let width = min(spans.columns, max(maxWidth, 0))
    return put(
      spans, at: Position(x: endX - width, y: y), maxWidth: width, ellipsis: ellipsis)
  }
}
