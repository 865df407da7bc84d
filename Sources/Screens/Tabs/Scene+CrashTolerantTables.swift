internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Pages for replicas that trust one another: tables, with what is to be said of them.
extension Scene {
  /// Draws them one below the other, as far as there is room.
  func drawTabulations(_ buffer: inout CellBuffer, _ region: Region, _ all: [TextTable]) {
    let place = region.inset(horizontally: 2)
    let lines = all.flatMap { tabulationLines($0, width: place.columns) + [[]] }.dropLast()
    for (row, line) in lines.prefix(place.rows).enumerated() {
      buffer.put(
        line, at: place.row(row).origin, maxWidth: place.columns, ellipsis: glyphs.ellipsis)
    }
    drawMore(&buffer, place, from: 0, of: lines.count)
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
      + told.rows.indices.map { table.row($0).flatMap { colouring(recent, in: $0) } }
  }
}

extension Model {
  /// What the page Quorums shows of replicas that trust one another.
  var tallies: [TextTable] {
    let formatter = EventFormatter(world, rounds: true)
    let n = quorums.sequence ?? world.sequenceInProgress
    return formatter.tallies(of: n, in: world)
  }

  /// To the next number that anybody holds something at; behind the last one it follows the number in progress.
  mutating func moveTallies(by distance: Int) {
    let n = (quorums.sequence ?? world.sequenceInProgress).number + distance
    quorums.sequence = n > world.lastSequence.number ? nil : SequenceNumber(max(n, 1))
    if n > world.lastSequence.number {
      notice = Notice("no higher sequence number is in use; following the one in progress")
    } else if n < 1 {
      notice = Notice(refusal: "seq 1 is the first sequence number")
    }
  }

  mutating func refuseRowDetails() {
    notice = Notice(
      refusal: "this key inspects PBFT certificates, and \(world.protocolName) has none")
  }
}
