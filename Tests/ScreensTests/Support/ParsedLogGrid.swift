import Cells
import Testing

@testable import Screens

/// The log grid as it is read from the characters on the screen.
struct ParsedLogGrid {
  struct Entry {
    let sequences: ClosedRange<Int>
    /// The cell without spaces, and with a repeated symbol written once.
    let text: String
    /// The checkpoint and the bracket that follow the cell.
    let marks: String
  }

  struct Row {
    let opensAtStart: Bool
    let entries: [Entry]
    let line: String

    subscript(n: Int) -> Entry? { entries.first { $0.sequences.contains(n) } }
  }

  private(set) var rows: [Row] = []
  private(set) var heading = ""

  init(_ model: Model, _ size: Size) {
    let screen = draw(model, size)
    let count = model.totalReplicaCount
    // Build the regexes outside the loops, because compiling one takes longer than matching it.
    let statusPattern = #/(crashed|fetching|(\d+ )?behind|gap|log full|h=|\d+-\d+).*/#
    let repeatedSymbolPattern = #/([^\w])\1+/#
    for part in parts(of: model, size) where part.name == "logs" {
      let lines = screen.lines(of: part.region).map { $0.leftAligned(part.region.columns) }
      heading = lines[0]
      let columns = heading.matches(of: #/(\d+)(?:-(\d+))?/#).map {
        (
          x: heading.distance(from: heading.startIndex, to: $0.range.lowerBound),
          sequences: (Int($0.1) ?? 0)...(Int($0.2 ?? $0.1) ?? 0)
        )
      }
      for y in stride(from: 1, to: lines.count, by: lines.count > 2 * count ? 2 : 1)
      where !lines[y].allSatisfy(\.isWhitespace) {
        let characters = Array(lines[y].replacing(statusPattern, with: ""))
        let entries = zip(columns, columns.dropFirst().map(\.x) + [characters.count]).map {
          column, end in
          let text = String(characters.prefix(end).dropFirst(column.x))
          return Entry(
            sequences: column.sequences,
            text: text.filter { !" []▼▽".contains($0) }.replacing(repeatedSymbolPattern) { $0.1 },
            marks: text.filter("[]▼▽".contains))
        }
        rows.append(
          Row(opensAtStart: characters[columns[0].x - 1] == "[", entries: entries, line: lines[y]))
      }
    }
  }

  /// Each replica's cell at a sequence number.
  subscript(n: Int) -> [String] { rows.map { $0[n]?.text ?? "hidden" } }
}

extension ScreenDriver {
  var logGrid: ParsedLogGrid { ParsedLogGrid(model, size) }
}
