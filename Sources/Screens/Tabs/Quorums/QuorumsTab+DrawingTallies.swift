internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT

/// Draws the vote tallies of VR and Multi-Paxos as text tables with remarks.
extension QuorumsDrawing {
  /// Draws the tables one below the other, as far as they fit.
  func drawTabulations(_ buffer: inout CellBuffer, _ region: Region, _ all: [TextTable]) {
    let place = region.inset(horizontally: 2)
    let lines = all.flatMap { tabulationLines($0, width: place.columns) + [[]] }.dropLast()
    for (row, line) in lines.prefix(place.rows).enumerated() {
      buffer.put(
        line, at: place.row(row).origin, maxWidth: place.columns, ellipsis: glyphs.ellipsis)
    }
    scene.drawMore(&buffer, place, from: 0, of: lines.count)
  }

  private func tabulationLines(_ told: TextTable, width: Int) -> [[Span]] {
    [[Span(told.title, Style(.plain, .bold))]] + tableLines(told, width: width)
      + told.remarks.flatMap { [Span($0, .label)].wrapped(width: width) }
  }

  private func tableLines(_ told: TextTable, width: Int) -> [[Span]] {
    guard !told.rows.isEmpty else { return [] }
    let columns = told.headings.indices.map { index in
      Table.Column(
        heading: told.headings[index], cells: told.rows.map { Span($0[index]) },
        spare: index == 0 ? 0 : index)
    }
    let table = Table(columns, width: width)
    let recent: [Digest] = formatter.digests.suffix(32)
    return [table.heading]
      + told.rows.indices.map { table.row($0).flatMap { scene.colouring(recent, in: $0) } }
  }

  var tallies: [TextTable] {
    formatter.tallies(of: sequence ?? world.sequenceInProgress, in: world)
  }
}
