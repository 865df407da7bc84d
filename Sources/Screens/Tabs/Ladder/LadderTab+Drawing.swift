internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The regions of the Ladder tab.
struct LadderLayout {
  /// The heading is empty without a filter, and the legend is empty on a short screen.
  let heading, names, rows, legend: Region
  /// The scroll bar, which shows which steps are visible.
  let bar: Region

  init(_ region: Region, hasHeading: Bool) {
    let (top, below) = region.split(top: hasHeading ? 1 : 0)
    let (bottom, middle) = below.split(bottom: below.rows >= 12 ? 1 : 0)
    let (right, rest) = middle.split(right: 1)
    (heading, legend) = (top.inset(horizontally: 1), bottom.inset(horizontally: 1))
    (names, rows) = rest.split(top: 1)
    bar = right.split(top: 1).rest
  }
}

/// A sequence diagram of all messages, with time running down.
struct LadderDrawing: ClickableDrawing {
  let scene: Scene
  let tab: LadderTab

  func draw(_ buffer: inout CellBuffer, _ region: Region) {
    guard region.rows >= 3 else { return }
    let places = LadderLayout(region, hasHeading: tab.rows.filter.isActive)
    let sheet = visibleSequenceDiagram(places.rows.rows)
    let lanes = ladderLanes(places.rows, sheet.diagramRows)
    drawDiagramRows(&buffer, places.names.y, lanes, sheet)
    drawLadderHeading(&buffer, places.heading)
    drawLadderLegend(&buffer, places.legend, lanes)
    drawLadderBar(&buffer, places.bar, sheet)
    if let id = scene.listedCopy?.id, let head = ladderPlace(ofCopy: id, region) {
      buffer.restyle(head) { $0.reverse }
    }
    if sheet.diagramRows.isEmpty {
      let told =
        tab.rows.isLookingUp
        ? "searching for matching rows \(glyphs.ellipsis)"
        : tab.rows.filter.isActive
          ? "no matching rows up to this step"
          : scene.keys.translated("nothing has been sent yet; press n to send a request")
      buffer.put(
        told, at: Position(x: places.rows.x + 9, y: places.rows.y + 1), style: .quiet,
        maxWidth: places.rows.columns - 10)
    }
  }

  /// The part of the diagram that fits in `rows` rows, with the selected row in the middle or the
  /// newest at the bottom.
  func visibleSequenceDiagram(_ rows: Int) -> SequenceDiagram {
    let view = tab.rows
    let diagramRows = view.shown
    let first = ListViewport.first(centring: view.index, of: diagramRows.count, in: rows)
    let seen = Array(diagramRows.dropFirst(first).prefix(rows))
    let pieces = view.cache.pieces(from: seen.first?.place.step ?? 1, upTo: world.step)
    let selected =
      scene.listedCopy == nil ? view.selectedRow?.place : nil
    return SequenceDiagram(diagramRows: seen, pieces: pieces, selected: selected, tellsTimes: true)
  }

  private func drawLadderHeading(_ buffer: inout CellBuffer, _ region: Region) {
    guard region.rows > 0 else { return }
    let what = "only \(tab.rows.filter.text(in: settings.protocol))"
    let count = tab.rows.countText ?? ""
    let keys = "   /: edit filter, Esc: show all"
    let told = fitting(
      region.columns, ["\(what): \(count)\(keys)", "\(what): \(count)   /: edit filter", what])
    scene.put(&buffer, [[Span(told, Style(.notice))]], in: region)
  }

  /// Draws the legend, listing the symbols that are on the screen first and then as many others as
  /// fit.
  private func drawLadderLegend(
    _ buffer: inout CellBuffer, _ region: Region, _ lanes: SequenceDiagramLanes
  ) {
    guard region.rows > 0 else { return }
    let start = lanes.region.x + SequenceDiagramLanes.timeWidth
    var seen: Set<Unicode.Scalar> = []
    for y in lanes.region.y..<lanes.region.endY {
      for x in start..<max(lanes.labels.x, start) { seen.insert(buffer[x, y].glyph) }
    }
    let marks = ladderMarks
    let order =
      marks.filter { seen.contains($0.right) || seen.contains($0.left) }
      + marks.filter { !seen.contains($0.right) && !seen.contains($0.left) }
    var spans: [Span] = []
    for mark in order {
      let glyph = seen.contains(mark.left) && !seen.contains(mark.right) ? mark.left : mark.right
      let more = [Span(text(glyph) + " ", Style(.key)), Span(mark.meaning + "  ", .quiet)]
      if (spans + more).columns > region.columns + 2 { break }
      spans += more
    }
    buffer.put(spans, at: region.origin, maxWidth: region.columns)
  }

  /// Draws the scroll bar, which shows the visible steps as a share of all steps so far.
  private func drawLadderBar(
    _ buffer: inout CellBuffer, _ region: Region, _ sheet: SequenceDiagram
  ) {
    guard region.rows >= 3, let first = sheet.diagramRows.first?.place.step,
      let last = sheet.diagramRows.last?.place.step
    else { return }
    let view = tab.rows
    let isWhole =
      sheet.diagramRows.count == view.shown.count && !view.goesOn.before && !view.goesOn.after
    guard !isWhole else { return }
    let rows = region.rows
    let isAtEnd = view.selected == nil
    let top = min((first - 1) * rows / max(world.step, 1), rows - 1)
    let bottom =
      isAtEnd ? rows - 1 : max(top, min((last - 1) * rows / max(world.step, 1), rows - 1))
    for row in 0..<rows {
      let isSeen = top...bottom ~= row
      buffer[region.x, region.y + row] = Cell(
        isSeen ? glyphs.full : glyphs.light.vertical, isSeen ? Style(.focus) : Style(.frame))
    }
  }

  /// Returns the cell of a message copy's arrowhead; nil if its row is not visible.
  func ladderPlace(ofCopy id: Int, _ region: Region) -> Region? {
    let rows = LadderLayout(region, hasHeading: tab.rows.filter.isActive).rows
    let sheet = visibleSequenceDiagram(rows.rows)
    let lanes = ladderLanes(rows, sheet.diagramRows)
    for (row, diagramRow) in sheet.diagramRows.enumerated() {
      if let copy = diagramRow.copies.first(where: { $0.id == id }),
        let lane = lanes.lane(of: copy.to)
      {
        return Region(x: lanes.x(lane), y: rows.y + row, columns: 1, rows: 1)
      }
    }
    return nil
  }

  /// Returns the click target at a screen position, if any.
  func target(at position: Position, _ region: Region) -> ClickTarget? {
    let places = LadderLayout(region, hasHeading: tab.rows.filter.isActive)
    if places.heading.contains(position) { return .action(.onTab(LadderAction.filter)) }
    if places.bar.contains(position) {
      let row = position.y - places.bar.y
      let step = row == places.bar.rows - 1 ? Int.max : world.step * row / places.bar.rows + 1
      return .action(.onTab(LadderAction.choose(SequenceDiagramIndex(step: step, index: .max))))
    }
    let row = position.y - places.rows.y
    let sheet = visibleSequenceDiagram(places.rows.rows)
    if places.names.contains(position) {
      let lanes: SequenceDiagramLanes = ladderLanes(places.rows, sheet.diagramRows)
      return world.machines.first { id in
        lanes.lane(of: .replica(id)).map { abs(lanes.x($0) - position.x) <= lanes.width / 2 }
          ?? false
      }.map(ClickTarget.replica)
    }
    guard places.rows.contains(position), sheet.diagramRows.indices.contains(row) else {
      return nil
    }
    let diagramRow = sheet.diagramRows[row]
    let lanes = ladderLanes(places.rows, sheet.diagramRows)
    let near = lanes.width >= 5 ? 1 : 0
    if let copy = diagramRow.copies.first(where: { copy in
      lanes.lane(of: copy.to).map { abs(lanes.x($0) - position.x) <= near } ?? false
    }) {
      return scene.inFlight.contains { $0.id == copy.id }
        ? .message(copy.id) : .action(.inspect(copy.id))
    }
    return .item(.onTab(LadderAction.choose(diagramRow.place)))
  }
}
