/// A grid of character cells that tabs draw into, and that can be displayed, printed, compared or
/// exported.
///
/// All drawing is clipped and never traps, at any size including 0x0.
package struct CellBuffer: Hashable, Sendable {
  package let size: Size

  /// The cells in row-major order; there are always `size.columns * size.rows` of them.
  package internal(set) var cells: [Cell]

  package init(size: Size, filledWith cell: Cell = .blank) {
    self.size = size
    cells = Array(repeating: cell, count: size.columns * size.rows)
  }

  /// The region that covers the whole buffer.
  package var region: Region { Region(size: size) }

  /// The cell at column `x` of row `y`; outside the buffer, reads return a blank and writes are
  /// ignored.
  ///
  /// A wide character occupies two cells, and the setter never leaves just one of them. If the new
  /// cell is half of a wide character, a blank is stored instead. If the old cell is, its other
  /// half becomes blank.
  package subscript(x: Int, y: Int) -> Cell {
    get { contains(x, y) ? cells[y * size.columns + x] : .blank }
    set {
      guard contains(x, y) else { return }
      let index = y * size.columns + x
      if cells[index].characterPart != .whole { blankStraddlingCharacters(x..<x + 1, y) }
      cells[index] = newValue.characterPart == .whole ? newValue : Cell(" ", newValue.style)
    }
  }

  /// The cells of one row; none if there is no such row.
  package func row(_ y: Int) -> ArraySlice<Cell> {
    guard (0..<size.rows).contains(y) else { return [] }
    return cells[y * size.columns..<(y + 1) * size.columns]
  }

  private func contains(_ x: Int, _ y: Int) -> Bool {
    x >= 0 && y >= 0 && x < size.columns && y < size.rows
  }

  /// Writes one character at column `x` of row `y`.
  ///
  /// A two-column character that crosses the buffer's edge is replaced by a blank.
  mutating func write(_ grapheme: Grapheme, _ x: Int, _ y: Int) {
    guard let rightHalfCell = grapheme.secondCell else {
      self[x, y] = grapheme.firstCell
      return
    }
    guard contains(x, y), contains(x + 1, y) else {
      for x in x...x + 1 { self[x, y] = Cell(" ", rightHalfCell.style) }
      return
    }
    blankStraddlingCharacters(x..<x + 2, y)
    cells[y * size.columns + x] = grapheme.firstCell
    cells[y * size.columns + x + 1] = rightHalfCell
  }

  /// Writes a span at once if it is printable ASCII and lies inside the buffer; otherwise returns false.
  mutating func writeASCII(_ span: Span, _ x: Int, _ y: Int) -> Bool {
    var text: String = span.text
    let count: Int = text.utf8.count
    guard count > 0, contains(x, y), contains(x + count - 1, y), text.isPrintableASCII else {
      return false
    }
    blankStraddlingCharacters(x..<x + count, y)
    let start: Int = y * size.columns + x
    text.withUTF8 { bytes in
      for offset in 0..<count {
        cells[start + offset] = Cell(whole: Unicode.Scalar(bytes[offset]), span.style)
      }
    }
    return true
  }

  /// Prepares `columns` for overwriting by blanking any two-column character that lies only half
  /// inside the range.
  private mutating func blankStraddlingCharacters(_ columns: Range<Int>, _ y: Int) {
    let rowStartIndex = y * size.columns
    for x in [columns.lowerBound, columns.upperBound]
    where x > 0 && x < size.columns && cells[rowStartIndex + x].isRightHalf {
      cells[rowStartIndex + x - 1] = Cell(" ", cells[rowStartIndex + x - 1].style)
      cells[rowStartIndex + x] = Cell(" ", cells[rowStartIndex + x].style)
    }
  }
}

// MARK: - Areas

extension CellBuffer {
  /// Fills a region with copies of a cell, or with blanks if the cell is half of a wide character.
  package mutating func fill(_ region: Region, with cell: Cell = .blank) {
    let visibleRegion = region.intersection(self.region)
    guard !visibleRegion.isEmpty else { return }
    let cell = cell.characterPart == .whole ? cell : Cell(" ", cell.style)
    for y in visibleRegion.y..<visibleRegion.endY {
      blankStraddlingCharacters(visibleRegion.x..<visibleRegion.endX, y)
      for x in visibleRegion.x..<visibleRegion.endX { cells[y * size.columns + x] = cell }
    }
  }

  /// Changes the style of a region without changing its text, as for a selected row.
  ///
  /// A wide character that straddles the region's edge is restyled as a whole.
  package mutating func restyle(_ region: Region, _ change: (Style) -> Style) {
    let visibleRegion = region.intersection(self.region)
    guard !visibleRegion.isEmpty else { return }
    for y in visibleRegion.y..<visibleRegion.endY {
      let rowStartIndex = y * size.columns
      let start = visibleRegion.x - (cells[rowStartIndex + visibleRegion.x].isRightHalf ? 1 : 0)
      let end =
        visibleRegion.endX + (cells[rowStartIndex + visibleRegion.endX - 1].isLeftHalf ? 1 : 0)
      for x in start..<end {
        cells[rowStartIndex + x].style = change(cells[rowStartIndex + x].style)
      }
    }
  }

  /// Replaces every non-ASCII cell with `?`, since user-supplied names and values may contain any
  /// character.
  package mutating func replaceNonASCII() {
    for index in cells.indices where !cells[index].isASCII {
      cells[index] = Cell("?", cells[index].style)
    }
  }
}

extension CellBuffer {
  /// Returns a new buffer with a copy of the given rows, which must all exist.
  package func rows(_ range: Range<Int>) -> CellBuffer {
    var excerpt: CellBuffer = CellBuffer(size: Size(columns: size.columns, rows: range.count))
    excerpt.cells = range.flatMap(row)
    return excerpt
  }
}
