/// A grid of character cells: every tab draws into one, and it is what is displayed, printed,
/// compared and exported.
///
/// All drawing is clipped and nothing traps, at any size, 0x0 included.
package struct CellBuffer: Hashable, Sendable {
  package let size: Size

  /// Row by row; always `size.columns * size.rows` cells.
  package internal(set) var cells: [Cell]

  package init(size: Size, filledWith cell: Cell = .blank) {
    self.size = size
    cells = Array(repeating: cell, count: size.columns * size.rows)
  }

  /// All of it.
  package var region: Region { Region(size: size) }

  /// The cell at column `x` of row `y`; outside it reads as blank, and what is written is lost.
  ///
  /// Half a character cannot stand alone: written here it is a blank, and what is written over one half of a wide
  /// character blanks the other.
  package subscript(x: Int, y: Int) -> Cell {
    get { contains(x, y) ? cells[y * size.columns + x] : .blank }
    set {
      guard contains(x, y) else { return }
      let index = y * size.columns + x
      if cells[index].part != .whole { cut(x..<x + 1, y) }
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

  /// Writes one character where there is room for all of it.
  mutating func write(_ grapheme: Grapheme, _ x: Int, _ y: Int) {
    guard let right = grapheme.right else {
      self[x, y] = grapheme.left
      return
    }
    guard contains(x, y), contains(x + 1, y) else {
      for x in x...x + 1 { self[x, y] = Cell(" ", right.style) }
      return
    }
    cut(x..<x + 2, y)
    cells[y * size.columns + x] = grapheme.left
    cells[y * size.columns + x + 1] = right
  }

  /// Makes blanks of the wide characters that lie across the ends of some columns, which are about to change.
  private mutating func cut(_ columns: Range<Int>, _ y: Int) {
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
  /// Makes every cell of a region the given one.
  package mutating func fill(_ region: Region, with cell: Cell = .blank) {
    let visible = region.intersection(self.region)
    guard !visible.isEmpty else { return }
    let cell = cell.part == .whole ? cell : Cell(" ", cell.style)
    for y in visible.y..<visible.endY {
      cut(visible.x..<visible.endX, y)
      for x in visible.x..<visible.endX { cells[y * size.columns + x] = cell }
    }
  }

  /// Changes how a region looks, not what is written in it: a selected row, a pane in the background.
  ///
  /// A wide character that lies across its edge changes as a whole.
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

  /// Makes `?` of all that is not ASCII, one for each column: names and values may hold any character.
  package mutating func keepASCII() {
    for index in cells.indices where !cells[index].isASCII {
      cells[index] = Cell("?", cells[index].style)
    }
  }
}

extension CellBuffer {
  /// A picture of some of the rows.
  package func rows(_ range: Range<Int>) -> CellBuffer {
    var part: CellBuffer = CellBuffer(size: Size(columns: size.columns, rows: range.count))
    part.cells = range.flatMap(row)
    return part
  }
}
