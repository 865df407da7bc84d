internal import Cells

/// A window with a list, one chosen line, and an explanation of that line below.
struct Chooser {
  struct Line {
    let spans: [Span]
    /// Its place among what can be chosen; nil for a heading.
    let choice: Int?
  }

  let title: String
  let lines: [Line]
  let chosen: Int
  /// About the chosen line; broken where the window ends.
  let detail: [[Span]]
  let keys: String
  /// The most rows that the explanation takes.
  var detailRows: Int = 5
  /// The window is at least this wide inside, if the screen allows.
  var leastWidth: Int = 64
  /// The window keeps its height while a search shortens its list.
  var fillsHeight: Bool = false

  /// The index in `lines` of the chosen item.
  var selectedLine: Int? { lines.firstIndex { $0.choice == chosen } }
}

/// The regions of a `Chooser`, shared by drawing and hit testing.
struct ChooserLayout {
  let area, detail: Region
  let list: ListViewport

  /// In as much of a region as the lines want.
  init(_ chooser: Chooser, in region: Region) {
    let widest = chooser.lines.map(\.spans.columns).max() ?? 0
    let inner = max(
      min(max(widest, chooser.leastWidth, chooser.title.columns), region.columns - 4), 1)
    // As many rows for what is said as it could want, whatever is chosen: nothing jumps.
    let said = min(chooser.detailRows, max(region.rows - 2, 0) * 2 / 5)
    area = region.centred(
      Size(
        columns: inner + 4, rows: chooser.fillsHeight ? region.rows : chooser.lines.count + said + 3
      ))
    let inside = area.inset(by: 1)
    let (below, above) = inside.split(bottom: said)
    detail = below.inset(horizontally: 1)
    list = ListViewport(
      above.split(bottom: said > 0 ? 1 : 0).rest.inset(horizontally: 1), count: chooser.lines.count,
      centring: chooser.selectedLine ?? 0)
  }
}

extension Scene {
  func drawChooser(_ buffer: inout CellBuffer, _ region: Region, _ chooser: Chooser) {
    let places = ChooserLayout(chooser, in: region)
    let inside = drawFrame(&buffer, places.area, chooser.title, keys: chooser.keys)
    drawList(&buffer, places.list, selected: chooser.selectedLine) { chooser.lines[$0].spans }
    if places.detail.rows > 0 {
      drawDetails(&buffer, chooser.detail, in: places.detail, of: inside)
    }
  }

  /// Lines broken to the width of a region, as many as it has room for.
  func drawLines(_ buffer: inout CellBuffer, _ region: Region, _ lines: [[Span]]) {
    let wrapped = lines.flatMap { $0.isEmpty ? [[]] : $0.wrapped(width: region.columns) }
    for (row, line) in wrapped.prefix(region.rows).enumerated() {
      let isCut = row == region.rows - 1 && wrapped.count > region.rows
      let shown = isCut ? line + [Span(" " + text(glyphs.ellipsis))] : line
      buffer.put(
        shown, at: Position(x: region.x, y: region.y + row), maxWidth: region.columns,
        ellipsis: glyphs.ellipsis)
    }
  }
}

extension Key {
  /// The place that it leads to in a list of `count` lines; nil for a key that does not move in lists.
  func place(from place: Int, of count: Int) -> Int? {
    let next: Int
    switch self {
    case .up: next = place - 1
    case .down, .character("j"): next = place + 1
    case .pageUp: next = place - 8
    case .pageDown: next = place + 8
    case .home: next = 0
    case .end: next = count - 1
    default: return nil
    }
    return max(min(next, count - 1), 0)
  }
}
