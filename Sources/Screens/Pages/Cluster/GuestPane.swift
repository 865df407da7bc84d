internal import Cells
internal import PBFT
internal import Simulation

/// Replicas of another protocol than PBFT: each by its own description, and by its log.
extension Scene {
  func guestParts(_ strip: Strip) -> [PicturePart] {
    let places = clusterPlaces(strip.rest)
    let panes = places.panes.map { pane in
      let id = ReplicaID(pane.index)
      return PicturePart("\(id)", pane.region, click: { _, _ in .replica(id) }) {
        drawGuest(&$0, pane.region, id)
      }
    }
    return panes + [
      PicturePart("ladder", places.ladder) { drawLadder(&$0, places.ladder) }
    ] + trafficParts(strip)
  }

  private func drawGuest(_ buffer: inout CellBuffer, _ region: Region, _ id: ReplicaID) {
    guard let now = world.portrait(of: id, last: region.rows),
      let then = before.portrait(of: id, last: region.rows)
    else { return }
    let isFocused = model.focus == .replicas && model.replica == id
    let title = title(id, width: region.columns - 4)
    let inside = buffer.box(
      region, title: title,
      lines: isFocused ? glyphs.heavy : glyphs.light, style: Style(isFocused ? .focus : .frame),
      ellipsis: glyphs.ellipsis)
    let (top, rest) = inside.split(top: 1)
    buffer.put(
      guestStatus(id), at: top.origin, maxWidth: top.columns, ellipsis: glyphs.ellipsis)
    let rows = min(max(now.numbers.count, 1), rest.rows / 2)
    let (grid, log) = rest.split(top: rows + 1)
    let table = Table(columns(now, then, last: rows), width: grid.columns)
    buffer.put(table.heading, at: grid.origin, maxWidth: grid.columns)
    for row in 0..<min(now.numbers.count, rows) {
      buffer.put(
        table.row(row), at: grid.row(row + 1).origin, maxWidth: grid.columns,
        ellipsis: glyphs.ellipsis)
    }
    drawLog(&buffer, log, of: .replica(id))
    markRows(&buffer, inside, at: region.x)
    if title.haveChanged { buffer[region.x + 1, region.y] = changedMark }
  }

  /// Where it stands, where its protocol has views or ballots, and what it has executed.
  private func guestStatus(_ id: ReplicaID) -> [Span] {
    let style = world.isCrashed(id) ? Style.quiet : .plain
    let executed = Span(
      "exec \(world.lastExecuted(of: id).number)",
      style.changed(if: hasChanged { $0.lastExecuted(of: id) }))
    guard let stand = world.stand(of: id) else { return [executed] }
    let word = world.protocol == .paxos ? "ballot" : stand.isActive ? "view" : "to view"
    let view = Span(
      "\(word) \(stand.view.name)", style.changed(if: hasChanged { $0.stand(of: id) }))
    return [view, Span("  ", style), executed]
  }

  private func columns(_ now: Portrait, _ then: Portrait, last count: Int) -> [Table.Column] {
    let numbers = Array(now.numbers.suffix(count))
    let cells = now.columns.indices.map { column in
      Table.Column(
        heading: now.columns[column],
        cells: numbers.map { number in
          let was = then.numbers.first { $0.sequence == number.sequence }
          let cell = number.cells[column]
          return Span(text(cell), Style.plain.changed(if: was?.cells[column] != cell))
        })
    }
    return [
      Table.Column(heading: "n", cells: numbers.map { Span("\($0.sequence.number)") }),
      Table.Column(
        heading: "d",
        cells: numbers.map { Span($0.digest.map(sign) ?? text(glyphs.empty), .plain) }),
    ] + cells
  }

  private func text(_ cell: Portrait.Cell) -> String {
    switch cell {
    case .empty: text(glyphs.empty)
    case .tally(let have, let need): "\(have)/\(need)"
    case .reached: text(glyphs.done)
    }
  }
}
