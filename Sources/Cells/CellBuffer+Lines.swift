extension CellBuffer {
  /// Draws a line of `length` cells rightwards from `position`.
  package mutating func drawHorizontalLine(
    at position: Position, length: Int, glyph: Unicode.Scalar, style: Style = .plain
  ) {
    let cell = Cell(glyph, style)
    fill(Region(x: position.x, y: position.y, columns: length, rows: 1), with: cell)
  }

  /// Draws `length` cells downwards from `position`.
  package mutating func drawVerticalLine(
    at position: Position, length: Int, glyph: Unicode.Scalar, style: Style = .plain
  ) {
    let cell = Cell(glyph, style)
    fill(Region(x: position.x, y: position.y, columns: 1, rows: length), with: cell)
  }

  /// Draws a border along the edge of a region, with a title in its top edge.
  ///
  /// The interior is left unchanged. A region that is one row high or one column wide becomes a
  /// single line.
  ///
  /// - Parameters:
  ///   - region: The outer bounds of the border.
  ///   - title: The title, which starts in the region's third column and is truncated to fit.
  ///   - lines: The line glyphs: ``Glyphs/lightLines``, or ``Glyphs/heavyLines`` for a focused box.
  ///   - style: The style of the border; the title keeps its own styles.
  ///   - ellipsis: The character that ends a truncated title.
  /// - Returns: The region inside the border.
  @discardableResult
  package mutating func drawBox(
    _ region: Region, title: [Span] = [], lines: LineGlyphs, style: Style = .plain,
    ellipsis: Unicode.Scalar? = nil
  ) -> Region {
    guard !region.isEmpty else { return region }
    let (left, top) = (region.x, region.y)
    let (right, bottom) = (region.endX - 1, region.endY - 1)
    for y in [top, bottom] {
      drawHorizontalLine(
        at: Position(x: left, y: y), length: region.columns, glyph: lines.horizontal, style: style)
    }
    for x in [left, right] where region.rows > 1 {
      drawVerticalLine(
        at: Position(x: x, y: top), length: region.rows, glyph: lines.vertical, style: style)
    }
    if region.rows > 1, region.columns > 1 {
      self[left, top] = Cell(lines.topLeft, style)
      self[right, top] = Cell(lines.topRight, style)
      self[left, bottom] = Cell(lines.bottomLeft, style)
      self[right, bottom] = Cell(lines.bottomRight, style)
    }
    put(
      title, at: Position(x: left + 2, y: top), maxWidth: region.columns - 4, ellipsis: ellipsis)
    return region.inset(by: 1)
  }
}
