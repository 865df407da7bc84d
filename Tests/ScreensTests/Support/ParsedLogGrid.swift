import Cells
import Evidence
import Language
import PBFT
import Testing

@testable import Screens

/// The log grid as it is read from the characters on the screen.
///
/// Only the positions of the columns come from the layout.
struct ParsedLogGrid {
  struct Entry {
    let sequences: ClosedRange<Int>
    let isFolded: Bool
    /// The cell without spaces, with a mark for a phase's name and with `─` for a whole line.
    let text: String
    /// The checkpoint and the bracket that follow the cell.
    let marks: String
    /// The lines below the request's name, without spaces around them.
    let details: [String]
    let styles: [Style]
  }

  struct Row {
    let opensAtStart: Bool
    let entries: [Entry]
    /// The name and the view.
    let label: String
    /// All lines of the row; the first has the name.
    let lines: [String]
    let y: Int

    var line: String { lines[0] }
    var words: String { lines.joined(separator: " ").split(separator: " ").joined(separator: " ") }

    subscript(n: Int) -> Entry? { entries.first { $0.sequences.contains(n) } }
  }

  /// The whole screen from which the grid was read.
  let screen: CellBuffer
  private(set) var rows: [Row] = []
  private(set) var heading = ""
  private(set) var columns: [LogAxis.Column] = []

  private static let marksByWord = [
    ("pre-prepared", "−"), ("pre-prep.", "−"), ("prepared", "="), ("committed", "≡"),
    ("executed", "✓"), ("logged", "−"), ("accepted", "−"), ("chosen", "≡"), ("missing", "□"),
    ("fetched", "↓"), ("tentative", "≈"), ("rolledback", "←"), ("undone", "←"), ("notsent", "◇"),
    ("∅", "null"),
  ]

  init(_ model: Model, _ size: Size) {
    screen = draw(model, size)
    let scene = Scene(model.resized(to: size))
    let layout = ClusterLayout(BodyLayout(scene).tabContent, scene)
    let regions = parts(of: model, size).filter { $0.name == "logs" }.map(\.region)
    guard !regions.isEmpty else { return }
    let grid = layout.logs.grid
    columns = grid.axis.columns
    for region in regions {
      heading = screen.lines(of: region)[0]
      for y in stride(from: region.y + 1, to: region.endY, by: grid.size.pitch) {
        let area = Region(x: region.x, y: y, columns: region.columns, rows: grid.size.cellHeight)
        if screen[area.x, y].isBlank { continue }
        rows.append(Self.row(in: area, of: screen, grid))
      }
    }
  }

  private static func row(in area: Region, of screen: CellBuffer, _ grid: LogGridDrawing) -> Row {
    let start = area.x + grid.labelWidth
    let nameY = area.y + grid.cells.nameLineIndex
    func text(_ range: Range<Int>, _ y: Int) -> String {
      String(range.filter { start + $0 < area.endX }.map { Character(screen[start + $0, y].glyph) })
    }
    func bracket(at x: Int) -> String {
      ["[": "[", "┌": "[", "]": "]", "┐": "]"][text(x..<x + 1, area.y)] ?? ""
    }
    let entries = grid.axis.columns.map { column in
      let gap = text(column.endX..<column.endX + 1, nameY)
      // A crowded cell in a conflict continues in the gap.
      let overflow = gap.filter { !" []┌┐│┃─▼▽".contains($0) && !column.isFolded }
      var cell = (text(column.x..<column.endX, nameY) + overflow).filter { $0 != " " }
      // Searching is slow, and most cells are too short to hold a word.
      for (word, mark) in marksByWord where word.utf8.count <= cell.utf8.count {
        cell.replace(word, with: mark)
      }
      let checkpoint = (column.isFolded ? String(cell.suffix(1)) : cell + gap).filter("▼▽".contains)
      if !column.isFolded {
        cell.removeAll { $0 == "▼" }
        if cell.count > 1, cell.first == "─" { cell = String(cell.suffix(1)) }
      }
      return Entry(
        sequences: column.sequences.lowerBound.number...column.sequences.upperBound.number,
        isFolded: column.isFolded, text: cell,
        marks: checkpoint + bracket(at: column.endX + ("▼▽".contains(gap) ? 1 : 0)),
        details: (nameY + 1..<area.endY).map { text(column.x..<column.endX, $0).trimmed },
        styles: (column.x..<column.endX).map { screen[start + $0, nameY].style })
    }
    let label = screen.lines(of: area.split(left: grid.labelWidth).left)[0]
    return Row(
      opensAtStart: bracket(at: grid.axis.columns[0].x - 1) == "[", entries: entries,
      label: label.split(separator: " ").joined(separator: " "), lines: screen.lines(of: area),
      y: area.y)
  }

  /// Each replica's cell at a sequence number.
  subscript(n: Int) -> [String] {
    rows.map { row in row[n].map { $0.isFolded ? "folded" : $0.text } ?? "hidden" }
  }
}

extension ScreenDriver {
  var logGrid: ParsedLogGrid { ParsedLogGrid(model, size) }
}
