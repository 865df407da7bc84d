internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT

/// Draws the vote counts of Viewstamped Replication and Multi-Paxos as text tables.
extension QuorumsDrawing {
  /// Draws the tables one below the other, as far as they fit.
  func drawTextTables(_ buffer: inout CellBuffer, _ region: Region, _ tables: [TextTable]) {
    let area = region.inset(horizontally: 2)
    let lines = tables.flatMap { titledTableLines($0, width: area.columns) + [[]] }.dropLast()
    for (row, line) in lines.prefix(area.rows).enumerated() {
      buffer.put(
        line, at: area.row(row).origin, maxWidth: area.columns, ellipsis: glyphs.ellipsis)
    }
    scene.drawScrollArrows(&buffer, area, from: 0, of: lines.count)
  }

  private func titledTableLines(_ textTable: TextTable, width: Int) -> [[Span]] {
    [[Span(textTable.title, Style(.plain, .bold))]] + tableLines(textTable, width: width)
      + textTable.remarks.flatMap { [Span($0, .label)].wrapped(width: width) }
  }

  private func tableLines(_ textTable: TextTable, width: Int) -> [[Span]] {
    guard !textTable.rows.isEmpty else { return [] }
    let columns = textTable.headings.indices.map { index in
      Table.Column(
        heading: textTable.headings[index], cells: textTable.rows.map { Span($0[index]) },
        dropPriority: index == 0 ? 0 : index)
    }
    let table = Table(columns, width: width)
    let recentDigests: [Digest] = formatter.labelledDigests.suffix(32)
    return [table.heading]
      + textTable.rows.indices.map {
        table.row($0).flatMap { scene.colouringRequestLabels(recentDigests, in: $0) }
      }
  }

  var tallyTables: [TextTable] {
    formatter.voteTables(of: shownSequence, in: world)
  }
}
