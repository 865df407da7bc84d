internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Draws the Why window: the last event's rules, a grid of one replica's phases, and the
/// explanation of the selected cell.
struct WhyDrawing: Drawing {
  let scene: Scene
  var knownAnswer: WhyAnswer?

  func drawWhy(_ buffer: inout CellBuffer, _ region: Region, _ cell: WhyCell) {
    let replica = scene.replica
    let places = whyLayout(region, cell)
    let keys = "arrows: select  Enter: run\(places.isCut ? "  PgDn: more" : "")  Esc: close"
    _ = scene.drawFrame(&buffer, places.area, "Why: progress at \(scene.replica)", keys: keys)
    scene.drawLines(&buffer, places.event, places.told)
    drawWhyGrid(&buffer, places, replica, cell)
    let (rest, reasons) = (places.rest, places.reasons)
    buffer.horizontalLine(
      at: Position(x: rest.x - 1, y: rest.y), length: rest.columns + 2,
      glyph: glyphs.light.horizontal, style: Style(.frame))
    let list: ListViewport = ListViewport(
      rest.inset(top: 1), count: reasons.count, offset: cell.scroll)
    scene.drawList(&buffer, list, usesEllipsis: false) { reasons[$0] }
  }

  /// Returns the window's contents and regions, shared by drawing and hit testing.
  func whyLayout(_ region: Region, _ cell: WhyCell) -> WhyLayout {
    let inner = min(max(region.columns - 6, 1), 104)
    let room = max(region.rows - 2, 0)
    let numbers = Array(world.askedNumbers(at: scene.replica))
    let event = lastReasons.enumerated().flatMap { place, line in
      [Span(place == 0 ? "Last event: " : "", Style(.label, .bold)), Span(line, .quiet)]
        .wrapped(width: inner)
    }
    let reasons = reasonLines(cell, width: inner)
    // Give rows to the grid first, then to the explanation; the last event gets the remainder.
    let gridRows = min(numbers.count, room < 14 ? 3 : 6)
    let asked = min(reasons.count, max(room - gridRows - 3, 0))
    let eventRows = min(event.count, max(room - gridRows - asked - 2, room < 14 ? 1 : 2))
    let wanted = eventRows + gridRows + 2 + reasons.count
    let area = region.centred(Size(columns: inner + 4, rows: wanted + 2))
    let (top, below) = area.inset(by: 1).inset(horizontally: 1).split(top: eventRows)
    let (grid, rest) = below.split(top: gridRows + 1)
    return WhyLayout(
      milestones: Milestone.all(in: settings.protocol), area: area, event: top, grid: grid,
      rest: rest, told: event, reasons: reasons,
      numbers: numbers, chosen: cell.sequence, isCut: wanted > room)
  }

  /// Draws the grid of sequence numbers and phases, with the selected cell in reverse video.
  private func drawWhyGrid(
    _ buffer: inout CellBuffer, _ places: WhyLayout, _ replica: ReplicaID, _ cell: WhyCell
  ) {
    let (region, milestones): (Region, [Milestone]) = (places.grid, places.milestones)
    let width = WhyLayout.cellWidth(region, milestones.count)
    func x(_ column: Int) -> Int { region.x + WhyLayout.label + column * width }
    buffer.put(" seq req", at: region.origin, style: .label, maxWidth: region.columns)
    for (column, milestone) in milestones.enumerated() {
      buffer.put(
        milestone.word, at: Position(x: x(column) + min(column, 1), y: region.y), style: .label,
        maxWidth: width)
    }
    let list: ListViewport = places.numberList
    for (row, number) in places.numbers[list.visibleIndices].enumerated() {
      let n = SequenceNumber(number)
      let y = region.y + 1 + row
      let digest = world.digest(at: n, of: replica).map(scene.sign) ?? text(glyphs.empty)
      let isProposed = scene.hasChanged { $0.digest(at: n, of: replica) }
      buffer.put(
        [
          Span("\(number)".right(4) + "  "),
          Span(
            String(digest.prefix(3)),
            Style(scene.role(of: world.digest(at: n, of: replica))).changed(if: isProposed)),
        ], at: Position(x: region.x, y: y), maxWidth: region.columns)
      for (column, milestone) in milestones.enumerated() {
        let isChosen = n == cell.sequence && milestone == cell.milestone
        let told = phaseSpan(n, milestone, replica)
        let style = isChosen ? told.style.reverse : told.style
        // Apply the "changed" highlight to the value only, not to the brackets around it.
        let edge = told.style.isFresh ? (isChosen ? Style.plain.reverse : .plain) : style
        buffer.put(
          [
            Span(isChosen ? "[" : " ", edge), Span(told.text, style),
            Span(isChosen ? "]" : " ", edge),
          ], at: Position(x: x(column), y: y), maxWidth: width)
      }
    }
    scene.drawMore(&buffer, list.region, from: list.first, of: list.count)
  }

  /// Returns a cell such as `✓ 2/3`, showing whether the phase is reached and how many of the
  /// needed votes have arrived.
  private func phaseSpan(_ n: SequenceNumber, _ milestone: Milestone, _ id: ReplicaID) -> Span {
    let isReached = world.hasReached(milestone, n, at: id)
    let now = Self.tally(n, milestone, id, in: world)
    let isNew = scene.hasChanged {
      [$0.hasReached(milestone, n, at: id) ? 1 : 0, Self.tally(n, milestone, id, in: $0)?.have]
    }
    return Span(
      text(isReached ? glyphs.done : glyphs.empty)
        + (now.map { " \(min($0.have, $0.need))/\($0.need)" } ?? ""),
      (isReached ? Style.done : .plain).changed(if: isNew))
  }

  /// Returns the votes received and needed for a phase; nil if the phase needs no votes or nothing
  /// has been proposed.
  private static func tally(
    _ n: SequenceNumber, _ milestone: Milestone, _ id: ReplicaID, in world: World
  ) -> (have: Int, need: Int)? {
    guard let own = world.pbft(id) else {
      let cells = world.logRow(at: n, of: id)?.cells
      let place = Milestone.all(in: world.settings.protocol).firstIndex(of: milestone)
      guard case .tally(let have, let need)? = place.flatMap({ cells?[$0] }) else { return nil }
      return (have, need)
    }
    let number = world.slotSummary(of: n, at: own)
    guard number.prePrepare != nil else { return nil }
    let tally: QuorumTally? =
      milestone == .prepared ? number.prepares : milestone == .committed ? number.commits : nil
    return tally.map { ($0.have, $0.need) }
  }

  /// Returns the explanation of the selected cell, wrapped to `width`.
  private func reasonLines(_ cell: WhyCell, width: Int) -> [[Span]] {
    let isReached = world.hasReached(cell.milestone, cell.sequence, at: scene.replica)
    let question =
      "Why \(scene.replica) \(isReached ? "has" : "has not") "
      + "\(cell.milestone.word) \(cell.sequence.label)"
    let answer = knownAnswer ?? computeAnswer(cell)
    var lines: [[Span]] = [[Span(answer.heading ?? question, Style(.label, .bold))]]
    func remedySpans(_ remedy: Command, _ key: String) -> [Span] {
      [Span(key.left(6), Style(.key)), Span(": ", .label), Span(remedy.text, Style(.key))]
    }
    // Put the suggested command first, so that it is visible however long the explanation is.
    if let first = answer.remedies.first {
      let more =
        answer.isEnough ? [] : [Span("  (a first step, not enough by itself)", .quiet)]
      lines.append(remedySpans(first, "Enter") + more)
    }
    for line in answer.lines {
      // Wrapped lines keep the original line's indentation.
      let indent = String(line.prefix { $0 == " " })
      let broken = [Span(String(line.dropFirst(indent.count)))]
        .wrapped(width: max(width - indent.columns, 1))
      lines += broken.map { [Span(indent)] + $0 }
    }
    lines += answer.remedies.dropFirst().map { remedySpans($0, "") }
    return lines
  }
}

/// The contents and regions of the Why window.
struct WhyLayout {
  /// The columns of the grid.
  let milestones: [Milestone]
  let area, event, grid: Region
  /// The region for the explanation, including the divider above it.
  let rest: Region
  let told: [[Span]]
  let reasons: [[Span]]
  let numbers: [Int]
  let chosen: SequenceNumber
  let isCut: Bool

  /// The width of a grid row's label, which shows the sequence number and its request.
  static let label = 9

  /// How wide a cell of the grid is.
  static func cellWidth(_ grid: Region, _ count: Int) -> Int {
    max(min((grid.columns - label) / count, 16), 3)
  }

  /// The rows of the grid below its heading, one for each sequence number.
  var numberList: ListViewport {
    ListViewport(
      grid.inset(top: 1), count: numbers.count, centring: numbers.firstIndex(of: chosen.number) ?? 0
    )
  }

  /// Returns the grid cell at a screen position; a click on a row's label keeps the selected cell's
  /// column.
  func cell(at position: Position, chosen cell: WhyCell) -> WhyCell? {
    guard let row = numberList.index(at: position) else { return nil }
    let column = (position.x - grid.x - Self.label) / Self.cellWidth(grid, milestones.count)
    let isCell = position.x >= grid.x + Self.label && column < milestones.count
    return WhyCell(SequenceNumber(numbers[row]), isCell ? milestones[column] : cell.milestone)
  }
}
