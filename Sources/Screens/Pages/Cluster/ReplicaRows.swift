internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// A row for each replica, where cards do not fit; in several blocks side by side if rows are few.
extension Scene {
  func replicaRowParts(_ region: Region, _ n: SequenceNumber) -> [ScreenPart] {
    let ids: [ReplicaID] = world.machines
    let height: Int = max(region.rows - 1, 1)
    let blocks: [Region] = region.inset(horizontally: 1).columns(
      (ids.count + height - 1) / height, gap: 1)
    let perBlock: Int = (ids.count + blocks.count - 1) / blocks.count
    let table: Table = replicaTable(n, width: blocks.last?.columns ?? 0)
    return blocks.map { block in
      ScreenPart("heading", block.row(0)) { put(&$0, [table.heading], in: block.row(0)) }
    }
      + ids.map { id in
        let row: Region = blocks[id.index / perBlock].row(1 + id.index % perBlock)
        return ScreenPart("\(id)", row, click: { _, _ in .replica(id) }) {
          put(&$0, [table.row(id.index)], in: row)
        }
      }
  }

  private func replicaTable(_ n: SequenceNumber, width: Int) -> Table {
    func column(_ heading: String, spare: Int = 0, _ cell: (ReplicaID) -> Span) -> Table.Column {
      let cells: [Span] = world.machines.map {
        world.isCrashed($0) ? Span(cell($0).text, Style(.frame)) : cell($0)
      }
      return Table.Column(heading: heading, cells: cells, spare: spare)
    }
    let progress: [SequenceProgress] = world.machines.map { world.progress(of: n, at: $0) }
    let sent: [String] = world.machines.map {
      equivocation(at: n, by: $0).map { letter($0.digest) }.joined(separator: " and ")
    }
    let isWide: Bool = width >= 56
    return Table(
      [
        Table.Column(
          heading: isWide ? "replica" : "",
          cells: world.machines.map { nameLabel($0, width: isWide ? 17 : 5) }),
        column("", spare: 3) { viewLabel($0, width: 10) },
        column("") { sent[$0.index].isEmpty ? badge(progress[$0.index], padded: width >= 30) : "" },
        column("seq \(n.number)", spare: 1) {
          sent[$0.index].isEmpty
            ? phaseLabel(progress[$0.index]) : Span("sent " + sent[$0.index], .fault)
        },
        column("votes", spare: 2) { quorumLabel(n, at: $0, width: isWide ? 18 : 5) },
        column("timer", spare: 4) { timerBar($0, width: 10) },
        column("watermarks", spare: 6) { watermarkLine($0, width: 0).first ?? "" },
        column("links", spare: 5) { linkLabel($0, width: 14).first ?? "" },
      ], width: width)
  }
}
