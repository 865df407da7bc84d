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
  /// Assigning half of a wide character stores a blank, and overwriting one half blanks the other.
  package subscript(x: Int, y: Int) -> Cell {
    get { contains(x, y) ? cells[y * size.columns + x] : .blank }
    set {
      guard contains(x, y) else { return }
      let index = y * size.columns + x
      if cells[index].part != .whole { blankStraddlingCharacters(x..<x + 1, y) }
      cells[index] = newValue.part == .whole ? newValue : Cell(" ", newValue.style)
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

  /// Writes one character, or blanks if a wide character does not fit in the buffer.
  mutating func write(_ grapheme: Grapheme, _ x: Int, _ y: Int) {
    guard let right = grapheme.right else {
      self[x, y] = grapheme.left
      return
    }
    guard contains(x, y), contains(x + 1, y) else {
      for x in x...x + 1 { self[x, y] = Cell(" ", right.style) }
      return
    }
    blankStraddlingCharacters(x..<x + 2, y)
    cells[y * size.columns + x] = grapheme.left
    cells[y * size.columns + x + 1] = right
  }

  /// Blanks any wide character that straddles either end of a range of columns that is about to be
  /// overwritten.
  private mutating func blankStraddlingCharacters(_ columns: Range<Int>, _ y: Int) {
    let row = y * size.columns
    for x in [columns.lowerBound, columns.upperBound]
    where x > 0 && x < size.columns && cells[row + x].isRightHalf {
      cells[row + x - 1] = Cell(" ", cells[row + x - 1].style)
      cells[row + x] = Cell(" ", cells[row + x].style)
    }
  }
}

// MARK: - Areas

extension CellBuffer {
  /// Fills a region with copies of a cell.
  package mutating func fill(_ region: Region, with cell: Cell = .blank) {
    let visible = region.intersection(self.region)
    guard !visible.isEmpty else { return }
    let cell = cell.part == .whole ? cell : Cell(" ", cell.style)
    for y in visible.y..<visible.endY {
      blankStraddlingCharacters(visible.x..<visible.endX, y)
      for x in visible.x..<visible.endX { cells[y * size.columns + x] = cell }
    }
  }

  /// Changes the style of a region without changing its text, as for a selected row.
  ///
  /// A wide character that straddles the region's edge is restyled as a whole.
  package mutating func restyle(_ region: Region, _ change: (Style) -> Style) {
    let visible = region.intersection(self.region)
    guard !visible.isEmpty else { return }
    for y in visible.y..<visible.endY {
      let row = y * size.columns
      let start = visible.x - (cells[row + visible.x].isRightHalf ? 1 : 0)
      let end = visible.endX + (cells[row + visible.endX - 1].isLeftHalf ? 1 : 0)
      for x in start..<end { cells[row + x].style = change(cells[row + x].style) }
    }
  }

  /// Replaces every non-ASCII cell with `?`, since user-supplied names and values may contain any
  /// character.
  package mutating func keepASCII() {
    for index in cells.indices where !cells[index].isASCII {
      cells[index] = Cell("?", cells[index].style)
    }
  }
}

extension CellBuffer {
  /// Returns a new buffer with a copy of the given rows.
  package func rows(_ range: Range<Int>) -> CellBuffer {
    var part: CellBuffer = CellBuffer(size: Size(columns: size.columns, rows: range.count))
    part.cells = range.flatMap(row)
    return part
  }
}
