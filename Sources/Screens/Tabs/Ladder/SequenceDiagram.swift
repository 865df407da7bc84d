internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The rows of a sequence diagram that are to be drawn, with what is known about their message
/// copies.
struct SequenceDiagram {
  /// The rows to draw, oldest first.
  let diagramRows: [SequenceDiagramRow]
  let pieces: [SequenceDiagramChunk]
  var selected: SequenceDiagramIndex?
  /// Whether each copy's arrival time is shown where it fits.
  var tellsTimes = false
}

/// Draws the sequence diagram, with one lane per node and one row per message to all its
/// recipients.
extension LadderDrawing {
  /// Draws the lane names, the lanes and the rows.
  func drawDiagramRows(
    _ buffer: inout CellBuffer, _ names: Int, _ lanes: SequenceDiagramLanes,
    _ sheet: SequenceDiagram
  ) {
    drawLaneHeads(&buffer, names, lanes)
    let inFlight = Dictionary(scene.inFlight.map { ($0.id, $0) }) { first, _ in first }
    for row in 0..<lanes.region.rows {
      let y = lanes.region.y + row
      let step = row < sheet.diagramRows.count ? sheet.diagramRows[row].place.step : world.step
      for (index, lane) in lanes.owners.enumerated() {
        buffer[lanes.x(index), y] = laneCell(lane, atStep: step)
      }
      guard row < sheet.diagramRows.count else { continue }
      let diagramRow = sheet.diagramRows[row]
      let outcomes = diagramRow.copies.map {
        sheet.pieces.outcome(of: $0, diagramRow, upTo: world.step, inFlight: inFlight)
      }
      draw(&buffer, diagramRow, outcomes, y, lanes, inFlight, tellsTimes: sheet.tellsTimes)
      if sheet.selected == diagramRow.place {
        // Start the highlight just after the timestamp, or one column later if the timestamp is
        // long.
        let isLong =
          sheet.diagramRows[row].time.rounded.columns >= SequenceDiagramLanes.timeWidth - 1
        let start = SequenceDiagramLanes.timeWidth - (isLong ? 0 : 1)
        scene.markChosen(&buffer, lanes.region.row(row).inset(left: start))
      }
    }
  }

  private func draw(
    _ buffer: inout CellBuffer, _ diagramRow: SequenceDiagramRow, _ outcomes: [DeliveryOutcome],
    _ y: Int,
    _ lanes: SequenceDiagramLanes, _ inFlight: [Int: Envelope], tellsTimes: Bool
  ) {
    let isNew = diagramRow.lastStep == world.step
    let told = diagramRow.time.rounded
    let x = lanes.region.x
    buffer.put(
      told, at: Position(x: x + max(SequenceDiagramLanes.timeWidth - 2 - told.columns, 0), y: y),
      style: .quiet.changed(if: isNew))
    let style = style(diagramRow)
    let room = max(lanes.labels.columns - 1, 0)
    let label = Span(fitting(room, labels(diagramRow)), style)
    let spans =
      if case .message(let message) = diagramRow.content {
        scene.colouring(message, in: label)
      } else {
        [label]
      }
    buffer.put(
      spans, at: Position(x: lanes.labels.x, y: y),
      maxWidth: room, ellipsis: glyphs.ellipsis)
    if case .folded(let fold) = diagramRow.content {
      for lane in fold.senders.compactMap(lanes.lane) {
        buffer[lanes.x(lane), y] = Cell(startGlyph(diagramRow), style.bold)
      }
      return
    }
    guard let from = diagramRow.from else {
      // An event that belongs to no single node is drawn across all lanes.
      let length = lanes.x(lanes.owners.count - 1) - lanes.x(0) + 1
      buffer.horizontalLine(
        at: Position(x: lanes.x(0), y: y), length: length, glyph: glyphs.dashed, style: style)
      return
    }
    guard let sender = lanes.lane(of: from) else { return }
    drawPath(&buffer, diagramRow, outcomes, y, lanes, sender)
    let ways = zip(diagramRow.copies, outcomes).compactMap { copy, outcome in
      lanes.lane(of: copy.to).map { (copy: copy, outcome: outcome, target: $0) }
    }.filter { $0.target != sender }
    for way in ways {
      drawHead(
        &buffer, way.outcome, from: lanes.x(sender), to: lanes.x(way.target), y,
        width: lanes.width, style: style, isNew: isNew, tellsTime: tellsTimes)
    }
    for way in ways where way.outcome.fate == .onItsWay {
      guard let envelope = inFlight[way.copy.id] else { continue }
      drawTraveller(&buffer, envelope, from: lanes.x(sender), to: lanes.x(way.target), y, style)
    }
    buffer[lanes.x(sender), y] = Cell(startGlyph(diagramRow), style.bold)
  }

  private func drawPath(
    _ buffer: inout CellBuffer, _ diagramRow: SequenceDiagramRow, _ outcomes: [DeliveryOutcome],
    _ y: Int,
    _ lanes: SequenceDiagramLanes, _ sender: Int
  ) {
    // A withheld copy never left its sender, so it gets no line.
    let ends = zip(diagramRow.copies, outcomes).compactMap { copy, outcome in
      outcome.fate == .withheld ? nil : lanes.lane(of: copy.to)
    }
    guard let least = ends.min(), let most = ends.max() else { return }
    let (left, right) = (lanes.x(min(least, sender)), lanes.x(max(most, sender)))
    let glyph =
      if case .repeated = diagramRow.content { glyphs.delivery.copiedPath } else {
        glyphs.light.horizontal
      }
    buffer.horizontalLine(
      at: Position(x: left, y: y), length: right - left, glyph: glyph, style: style(diagramRow))
  }

  private func drawHead(
    _ buffer: inout CellBuffer, _ outcome: DeliveryOutcome, from start: Int, to end: Int, _ y: Int,
    width: Int, style: Style, isNew: Bool, tellsTime: Bool
  ) {
    let isRight = end > start
    let decidedNow = outcome.step == world.step && !isNew
    let head = scene.style(of: outcome.fate, style)
    buffer[end, y] = Cell(
      scene.glyph(of: outcome.fate, isRight: isRight), head.changed(if: decidedNow))
    var marks = ""
    if outcome.state.isAltered { marks += text(glyphs.differs) }
    if outcome.isOvertaken {
      marks += text(isRight ? glyphs.delivery.overtakenRight : glyphs.delivery.overtakenLeft)
    }
    let when = tellsTime && outcome.fate.hasArrived ? outcome.time.map(\.rounded) ?? "" : ""
    // Keep the annotation short enough to leave at least one cell of the arrow visible.
    let said = fitting(
      width - 2, isRight ? [when + marks, marks, String(marks.suffix(1))] : [marks + when, marks])
    guard said.columns <= width - 2 else { return }
    var column = isRight ? end - said.columns : end + 1
    for scalar in said.unicodeScalars {
      let isMark = marks.unicodeScalars.contains(scalar)
      buffer[column, y] = Cell(scalar, isMark ? head : .quiet)
      column += 1
    }
  }

  /// Draws a marker at an in-flight message's current position on its arrow during playback.
  private func drawTraveller(
    _ buffer: inout CellBuffer, _ envelope: Envelope, from start: Int, to end: Int, _ y: Int,
    _ style: Style
  ) {
    guard scene.isRunning, let instant = scene.shownInstant, let due = envelope.due,
      due > envelope.sent
    else {
      return
    }
    let way = due.microseconds - envelope.sent.microseconds
    let gone = min(max(instant.microseconds - envelope.sent.microseconds, 0), way)
    let x = start + (end - start) * gone / way
    if x != start, x != end { buffer[x, y] = Cell(glyphs.delivery.travelling, style.bold) }
  }
}

/// The appearance and labels of a diagram row.
extension LadderDrawing {
  func style(_ diagramRow: SequenceDiagramRow) -> Style {
    switch diagramRow.content {
    case .message(let message), .repeated(let message, _): scene.style(message)
    case .folded: Style(Role(.status))
    case .event(.timerFired(_, let name)): name == .viewChange ? .fault : .quiet
    case .event(.restart), .event(.observed(_, .rolledBack)): Style(.notice)
    case .event(.observed(_, .view)): Style(.viewChange, .bold)
    case .event(.observed(_, .accepted)): Style(.done)
    case .event(.fault(.restartEmpty)), .event(.fault(.heal)), .event(.fault(.honest)):
      Style(.notice)
    case .event: .fault
    }
  }

  /// The alternative labels for a row, longest first.
  func labels(_ diagramRow: SequenceDiagramRow) -> [String] {
    switch diagramRow.content {
    case .message(let message): return labels(message)
    case .repeated(let message, let other):
      return labels(message).flatMap { ["\($0) (#\(other) again)", "\($0) again"] }.sorted {
        $0.columns > $1.columns
      }
    case .event(let kind): return formatter.labels(of: kind, at: diagramRow.from)
    case .folded(let fold): return fold.texts
    }
  }

  private func labels(_ message: Message) -> [String] {
    let short = "\(message.kind.short) \(scene.subject(message))"
    var labels = [formatter.short(message)]
    let known = world.settings.protocol
    if message.kind.isFalseFriend(in: known) {
      labels.insert("\(labels[0]) (\(message.kind.role(in: known).rawValue))", at: 0)
    }
    switch message {
    case .prePrepare, .prepare, .commit:
      // The shorter labels keep the view number for as long as possible.
      let view = message.view.map { "\($0) " } ?? ""
      if let n = message.sequence, let digest = message.requestDigest {
        labels.append("\(message.kind.rawValue) \(view)\(n.number):\(scene.letter(digest))")
      }
      labels.append("\(message.kind.short) \(view)\(scene.subject(message))")
    case .reply where !message.qualifier.isEmpty:
      // The qualifier is shortened before the name, so that adjacent replies are named alike.
      labels += ["REPLY \(scene.subject(message))", "REPLY"].map { $0 + message.qualifier }
      labels += [" digest", " dig."].map {
        "REPLY" + message.qualifier(tentative: " tent.", digest: $0)
      }
      labels.append("REPLY \(scene.subject(message))")
    default: labels.append("\(message.kind.rawValue) \(scene.subject(message))")
    }
    return labels + [short]
  }

  /// Returns the symbol drawn on the sender's lane, or on the lane where an event happened.
  func startGlyph(_ diagramRow: SequenceDiagramRow) -> Unicode.Scalar {
    switch diagramRow.content {
    case .message, .folded: glyphs.received
    case .repeated: glyphs.delivery.copied
    case .event(.crash): glyphs.crashed
    case .event(.observed(_, .accepted)): glyphs.done
    case .event: glyphs.mark
    }
  }

  /// Every message symbol, in its right- and left-pointing forms, with its meaning; the most
  /// frequent come first.
  var ladderMarks: [(right: Unicode.Scalar, left: Unicode.Scalar, meaning: String)] {
    let ladder = glyphs.delivery
    return [
      (ladder.counts, ladder.counts, "accepted"),
      (ladder.comingRight, ladder.comingLeft, "in flight"),
      (ladder.refused, ladder.refused, "rejected"), (ladder.lost, ladder.lost, "lost"),
      (ladder.late, ladder.late, "not needed"), (ladder.kept, ladder.kept, "buffered"),
      (ladder.held, ladder.held, "held"),
      (ladder.overtakenRight, ladder.overtakenLeft, "overtaken"),
      (ladder.copied, ladder.copied, "duplicate"),
      (ladder.withheld, ladder.withheld, "withheld"),
      (glyphs.differs, glyphs.differs, "altered"),
    ]
  }
}
