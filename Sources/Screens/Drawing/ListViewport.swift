internal import Cells

/// The visible part of a list with one item per row, for both drawing and hit testing.
struct ListViewport {
  let region: Region
  /// The number of items in the whole list.
  let count: Int
  /// The index of the item in the top row.
  let firstVisibleIndex: Int

  /// Creates a viewport that is scrolled down by `offset` rows, but not past the end of the list.
  init(_ region: Region, count: Int, offset: Int) {
    (self.region, self.count) = (region, count)
    firstVisibleIndex = max(min(offset, count - region.rows), 0)
  }

  /// Creates a viewport that centres the item at `index`, as far as the ends of the list allow.
  init(_ region: Region, count: Int, centring index: Int) {
    self.init(
      region, count: count, offset: Self.startIndex(centring: index, of: count, in: region.rows))
  }

  /// Returns the index of the first visible item when `length` items are visible.
  ///
  /// The item at `index` is centred, as far as the ends of the list allow.
  static func startIndex(centring index: Int, of count: Int, in length: Int) -> Int {
    max(min(index - length / 2, count - length), 0)
  }

  var visibleIndices: Range<Int> { firstVisibleIndex..<min(firstVisibleIndex + region.rows, count) }

  /// The row that shows a visible item.
  func row(of index: Int) -> Region { region.row(index - firstVisibleIndex) }

  /// Returns the index of the item at a position on the screen, if there is one.
  func index(at position: Position) -> Int? {
    let index: Int = firstVisibleIndex + position.y - region.y
    return region.contains(position) && index < count ? index : nil
  }
}

extension Scene {
  /// Draws the visible items of a list, highlights the selected item, and adds scroll arrows.
  func drawList(
    _ buffer: inout CellBuffer, _ list: ListViewport, selected: Int? = nil,
    usesEllipsis: Bool = true,
    line: (Int) -> [Span]
  ) {
    for index in list.visibleIndices {
      let row: Region = list.row(of: index)
      buffer.put(
        line(index), at: row.origin, maxWidth: row.columns,
        ellipsis: usesEllipsis ? glyphs.ellipsis : nil)
      if index == selected { highlightSelectedRow(&buffer, row) }
    }
    drawScrollArrows(&buffer, list.region, from: list.firstVisibleIndex, of: list.count)
  }

  /// Draws scroll arrows to the right of a list that has more items above or below.
  func drawScrollArrows(_ buffer: inout CellBuffer, _ list: Region, from first: Int, of count: Int)
  {
    guard !list.isEmpty else { return }
    if first > 0 { buffer[list.endX, list.y] = Cell(glyphs.arrowUp, .label) }
    if first + list.rows < count {
      buffer[list.endX, list.endY - 1] = Cell(glyphs.arrowDown, .label)
    }
  }

  /// Draws a list's search text, or a hint on how to search, on the row above the `details` region.
  func drawSearch(_ buffer: inout CellBuffer, _ filter: SearchFilter, above details: Region) {
    let title: WindowTitle = filter.title(" Search", glyphs)
    let label: Span =
      filter.isEmpty
      ? Span(" type in lower case to search ", .muted)
      : Span(title.text + " ", Style(.focus))
    buffer.put([label], at: details.origin.moved(down: -1), maxWidth: details.columns)
    let column: Int = filter.isEmpty ? 1 : title.caretColumn ?? 1
    buffer.caret = Position(x: min(details.x + column, details.endX - 1), y: details.y - 1)
  }

  /// Draws the details of the selected item, below a horizontal separator as wide as `parent`.
  func drawDetails(
    _ buffer: inout CellBuffer, _ lines: [[Span]], in region: Region, of parent: Region
  ) {
    buffer.drawHorizontalLine(
      at: Position(x: parent.x, y: region.y - 1), length: parent.columns,
      glyph: glyphs.lightLines.horizontal, style: Style(.frame))
    drawLines(&buffer, region, lines)
  }

  /// Wraps lines to the width of a region and draws as many as fit, with an ellipsis if some are
  /// cut off.
  func drawLines(_ buffer: inout CellBuffer, _ region: Region, _ lines: [[Span]]) {
    let wrappedLines = lines.flatMap { $0.isEmpty ? [[]] : $0.wrapped(width: region.columns) }
    for (row, line) in wrappedLines.prefix(region.rows).enumerated() {
      let needsEllipsis = row == region.rows - 1 && wrappedLines.count > region.rows
      let visibleLine = needsEllipsis ? line + [Span(" " + text(glyphs.ellipsis))] : line
      buffer.put(
        visibleLine, at: Position(x: region.x, y: region.y + row), maxWidth: region.columns,
        ellipsis: glyphs.ellipsis)
    }
  }
}
