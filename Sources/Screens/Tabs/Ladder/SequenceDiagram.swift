internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The data needed to draw a sequence diagram.
struct SequenceDiagram {
  /// The rows to draw, oldest first.
  let diagramRows: [SequenceDiagramRow]
  /// Cached sections of the diagram, used to look up whether each message arrived.
  let cachedChunks: [SequenceDiagramChunk]
  var selectedPosition: SequenceDiagramIndex?
  /// Whether a message's arrival time is shown beside each arrowhead, where it fits.
  var showsArrivalTimes = false
}

/// Draws the sequence diagram on the Ladder tab.
///
/// Each node is a vertical line (a lane). A message is a row of arrows from its sender to its
/// recipients.
extension LadderDrawing {
  /// Draws each node's name and vertical line (its lane), and the message rows across them.
  func drawDiagramRows(
    _ buffer: inout CellBuffer, _ headerY: Int, _ lanes: SequenceDiagramLanes,
    _ diagram: SequenceDiagram
  ) {
    drawLaneNames(&buffer, headerY, lanes)
    let inFlight = Dictionary(scene.inFlight.map { ($0.id, $0) }) { first, _ in first }
    for row in 0..<lanes.region.rows {
      let y = lanes.region.y + row
      let step =
        row < diagram.diagramRows.count ? diagram.diagramRows[row].position.step : world.step
      for (index, lane) in lanes.nodes.enumerated() {
        buffer[lanes.screenColumn(ofLane: index), y] = laneCell(lane, atStep: step)
      }
      guard row < diagram.diagramRows.count else { continue }
      let diagramRow = diagram.diagramRows[row]
      let outcomes = diagramRow.recipientCopies.map {
        diagram.cachedChunks.outcome(of: $0, diagramRow, upTo: world.step, inFlight: inFlight)
      }
      drawRow(
        &buffer, diagramRow, outcomes, y, lanes, inFlight,
        showsArrivalTimes: diagram.showsArrivalTimes)
      if diagram.selectedPosition == diagramRow.position {
        // Leave the timestamp at the start of the row unhighlighted.
        let hasLongTimestamp =
          diagram.diagramRows[row].time.roundedSecondsText.columns >= SequenceDiagramLanes.timeWidth
          - 1
        let highlightStartColumn = SequenceDiagramLanes.timeWidth - (hasLongTimestamp ? 0 : 1)
        scene.highlightSelectedRow(&buffer, lanes.region.row(row).inset(left: highlightStartColumn))
      }
    }
  }

  private func drawRow(
    _ buffer: inout CellBuffer, _ diagramRow: SequenceDiagramRow, _ outcomes: [DeliveryOutcome],
    _ y: Int,
    _ lanes: SequenceDiagramLanes, _ inFlight: [Int: Envelope], showsArrivalTimes: Bool
  ) {
    let isFromCurrentStep = diagramRow.lastStep == world.step
    let timeText = diagramRow.time.roundedSecondsText
    let x = lanes.region.x
    buffer.put(
      timeText,
      at: Position(x: x + max(SequenceDiagramLanes.timeWidth - 2 - timeText.columns, 0), y: y),
      style: .muted.markedAsChanged(if: isFromCurrentStep))
    let style = style(diagramRow)
    let availableWidth = max(lanes.labelsRegion.columns - 1, 0)
    let label = Span(firstFitting(availableWidth, labels(diagramRow)), style)
    let spans =
      if case .message(let message) = diagramRow.content {
        scene.colouringRequestLabels(message, in: label)
      } else {
        [label]
      }
    buffer.put(
      spans.highlighted(if: isHighlighted(diagramRow)), at: Position(x: lanes.labelsRegion.x, y: y),
      maxWidth: availableWidth, ellipsis: glyphs.ellipsis)
    if case .collapsedStatusExchange(let statusMessages) = diagramRow.content {
      for lane in statusMessages.senders.compactMap(lanes.lane) {
        buffer[lanes.screenColumn(ofLane: lane), y] = Cell(originSymbol(diagramRow), style.bold)
      }
      return
    }
    guard let from = diagramRow.from else {
      // An event that belongs to no single node is drawn across all lanes.
      let length =
        lanes.screenColumn(ofLane: lanes.nodes.count - 1) - lanes.screenColumn(ofLane: 0) + 1
      buffer.drawHorizontalLine(
        at: Position(x: lanes.screenColumn(ofLane: 0), y: y), length: length,
        glyph: glyphs.dashedHorizontal,
        style: style)
      return
    }
    guard let senderLane = lanes.lane(of: from) else { return }
    drawArrowLine(&buffer, diagramRow, outcomes, y, lanes, senderLane)
    let deliveries = zip(diagramRow.recipientCopies, outcomes).compactMap { copy, outcome in
      lanes.lane(of: copy.to).map { (copy: copy, outcome: outcome, target: $0) }
    }.filter { $0.target != senderLane }
    for delivery in deliveries {
      drawArrowhead(
        &buffer, delivery.outcome, from: lanes.screenColumn(ofLane: senderLane),
        to: lanes.screenColumn(ofLane: delivery.target), y,
        width: lanes.laneSpacing, style: style, isNew: isFromCurrentStep,
        arrivalTexts: arrivalTexts(
          delivery.outcome, sentAt: diagramRow.time, showsTime: showsArrivalTimes))
    }
    for delivery in deliveries where delivery.outcome.category == .inFlight {
      guard let envelope = inFlight[delivery.copy.id] else { continue }
      drawInFlightMarker(
        &buffer, envelope, from: lanes.screenColumn(ofLane: senderLane),
        to: lanes.screenColumn(ofLane: delivery.target), y, style)
    }
    buffer[lanes.screenColumn(ofLane: senderLane), y] = Cell(originSymbol(diagramRow), style.bold)
  }

  private func isHighlighted(_ row: SequenceDiagramRow) -> Bool {
    guard let message = row.message, let from = row.from else { return false }
    return row.recipientCopies.contains {
      scene.highlights.includes(message, id: $0.id, from: from, to: $0.to)
    }
  }

  private func drawArrowLine(
    _ buffer: inout CellBuffer, _ diagramRow: SequenceDiagramRow, _ outcomes: [DeliveryOutcome],
    _ y: Int,
    _ lanes: SequenceDiagramLanes, _ senderLane: Int
  ) {
    // A message that its sender withheld from a recipient was never sent, so draw no line to that
    // recipient.
    let recipientLanes = zip(diagramRow.recipientCopies, outcomes).compactMap { copy, outcome in
      outcome.category == .withheld ? nil : lanes.lane(of: copy.to)
    }
    guard let firstLane = recipientLanes.min(), let lastLane = recipientLanes.max() else { return }
    let (left, right) = (
      lanes.screenColumn(ofLane: min(firstLane, senderLane)),
      lanes.screenColumn(ofLane: max(lastLane, senderLane))
    )
    let glyph =
      if case .duplicate = diagramRow.content { glyphs.delivery.duplicateArrowShaft } else {
        glyphs.lightLines.horizontal
      }
    buffer.drawHorizontalLine(
      at: Position(x: left, y: y), length: right - left, glyph: glyph, style: style(diagramRow))
  }

  /// Returns what stands beside the end of an arrow, longest first: its time, and whether it is late.
  private func arrivalTexts(_ outcome: DeliveryOutcome, sentAt sendTime: Instant, showsTime: Bool)
    -> [Span]
  {
    guard outcome.category.hasArrived, let arrival = outcome.state.arrivalTime else { return [] }
    let times: [String] = showsTime ? [(outcome.time ?? arrival).roundedSecondsText] : []
    guard arrival > sendTime + world.configuration.shortestWait else {
      return times.map { Span($0, .muted) }
    }
    return (times.map { "late " + $0 } + ["late"]).map { Span($0, Style(.notice, .bold)) }
  }

  private func drawArrowhead(
    _ buffer: inout CellBuffer, _ outcome: DeliveryOutcome, from start: Int, to end: Int, _ y: Int,
    width: Int, style: Style, isNew: Bool, arrivalTexts: [Span]
  ) {
    let pointsRight = end > start
    let statusJustChanged = outcome.step == world.step && !isNew
    let arrowheadStyle = scene.style(of: outcome.category, style)
    buffer[end, y] = Cell(
      scene.glyph(of: outcome.category, isRight: pointsRight),
      arrowheadStyle.markedAsChanged(if: statusJustChanged))
    var symbolText = ""
    if outcome.state.isAltered { symbolText += text(glyphs.notEqualSign) }
    if outcome.isOvertaken {
      symbolText += text(
        pointsRight
          ? glyphs.delivery.rightReorderingMark : glyphs.delivery.leftReorderingMark)
    }
    let symbols: Span = Span(symbolText, arrowheadStyle)
    let lastSymbol: Span = Span(String(symbolText.suffix(1)), arrowheadStyle)
    let candidates: [[Span]] =
      pointsRight
      ? arrivalTexts.map { [$0, symbols] } + [[symbols], [lastSymbol]]
      : arrivalTexts.map { [symbols, $0] } + [[symbols]]
    // Keep the annotation short enough to leave at least one cell of the arrow visible.
    guard let annotation = candidates.first(where: { $0.columns <= width - 2 }) else { return }
    buffer.put(annotation, at: Position(x: pointsRight ? end - annotation.columns : end + 1, y: y))
  }

  /// Draws a marker at an in-flight message's current position on its arrow during playback.
  private func drawInFlightMarker(
    _ buffer: inout CellBuffer, _ envelope: Envelope, from start: Int, to end: Int, _ y: Int,
    _ style: Style
  ) {
    guard scene.isRunning, let instant = scene.shownInstant, let arrivalTime = envelope.due,
      arrivalTime > envelope.sent
    else {
      return
    }
    let travelTime = arrivalTime.microseconds - envelope.sent.microseconds
    let elapsed = min(max(instant.microseconds - envelope.sent.microseconds, 0), travelTime)
    let x = start + (end - start) * elapsed / travelTime
    if x != start, x != end { buffer[x, y] = Cell(glyphs.delivery.inFlightMarker, style.bold) }
  }
}

/// The appearance and labels of a diagram row.
extension LadderDrawing {
  func style(_ diagramRow: SequenceDiagramRow) -> Style {
    switch diagramRow.content {
    case .message(let message), .duplicate(let message, _): scene.style(message)
    case .collapsedStatusExchange: Style(Role(.status))
    case .event(.timerFired(_, let timerName)): timerName == .viewChange ? .fault : .muted
    case .event(.restart), .event(.observed(_, .rolledBack)): Style(.notice)
    case .event(.observed(_, .view)): Style(.viewChange, .bold)
    case .event(.observed(_, .accepted)): Style(.success)
    case .event(.fault(.restartEmpty)), .event(.fault(.heal)), .event(.fault(.honest)):
      Style(.notice)
    case .event: .fault
    }
  }

  /// The alternative labels for a row, in order of preference; the first that fits is drawn.
  func labels(_ diagramRow: SequenceDiagramRow) -> [String] {
    switch diagramRow.content {
    case .message(let message): return labels(message)
    case .duplicate(let message, let originalID):
      return labels(message).flatMap { ["\($0) (#\(originalID) again)", "\($0) again"] }.sorted {
        $0.columns > $1.columns
      }
    case .event(let kind): return formatter.labels(of: kind, at: diagramRow.from)
    case .collapsedStatusExchange(let statusMessages): return statusMessages.summaryTexts
    }
  }

  private func labels(_ message: Message) -> [String] {
    let shortestLabel = "\(message.kind.abbreviation) \(scene.compactSummary(message))"
    var labels = [formatter.shortLabel(message)]
    let replicationProtocol = world.settings.protocol
    if message.kind.roleDiffersFromPBFT(in: replicationProtocol) {
      labels.insert("\(labels[0]) (\(message.kind.role(in: replicationProtocol).rawValue))", at: 0)
    }
    switch message {
    case .prePrepare, .prepare, .commit:
      // Only the very shortest label omits the view number.
      let viewText = message.view.map { "\($0) " } ?? ""
      if let n = message.sequence, let digest = message.requestDigest {
        labels.append(
          "\(message.kind.rawValue) \(viewText)\(n.number):\(scene.requestLabel(digest))")
      }
      labels.append("\(message.kind.abbreviation) \(viewText)\(scene.compactSummary(message))")
    case .reply where !message.replySuffix.isEmpty:
      // Shorten the suffix ("tentative" to "tent.") before abbreviating "REPLY", so that
      // neighbouring replies show the same message name.
      labels += ["REPLY \(scene.compactSummary(message))", "REPLY"].map { $0 + message.replySuffix }
      labels += [" digest", " dig."].map {
        "REPLY" + message.replySuffix(tentative: " tent.", digest: $0)
      }
      labels.append("REPLY \(scene.compactSummary(message))")
    default: labels.append("\(message.kind.rawValue) \(scene.compactSummary(message))")
    }
    return labels + [shortestLabel]
  }

  /// Returns the symbol that marks a message's sender, or the node at which an event happened.
  func originSymbol(_ diagramRow: SequenceDiagramRow) -> Unicode.Scalar {
    switch diagramRow.content {
    case .message, .collapsedStatusExchange: glyphs.received
    case .duplicate: glyphs.delivery.duplicateArrowTail
    case .event(.crash): glyphs.crashed
    case .event(.observed(_, .accepted)): glyphs.done
    case .event: glyphs.bullet
    }
  }

  /// The symbols that show what happened to a message, with their meanings; common ones come first.
  ///
  /// Each has one form for a rightward arrow and one for a leftward arrow.
  var deliverySymbols: [(right: Unicode.Scalar, left: Unicode.Scalar, meaning: String)] {
    let deliveryGlyphs = glyphs.delivery
    return [
      (deliveryGlyphs.accepted, deliveryGlyphs.accepted, "accepted"),
      (deliveryGlyphs.rightArrowhead, deliveryGlyphs.leftArrowhead, "in flight"),
      (deliveryGlyphs.rejected, deliveryGlyphs.rejected, "rejected"),
      (deliveryGlyphs.lost, deliveryGlyphs.lost, "lost"),
      (deliveryGlyphs.notNeeded, deliveryGlyphs.notNeeded, "not needed"),
      (deliveryGlyphs.stored, deliveryGlyphs.stored, "buffered"),
      (deliveryGlyphs.held, deliveryGlyphs.held, "held"),
      (
        deliveryGlyphs.rightReorderingMark, deliveryGlyphs.leftReorderingMark,
        "overtaken"
      ),
      (deliveryGlyphs.duplicateArrowTail, deliveryGlyphs.duplicateArrowTail, "duplicate"),
      (deliveryGlyphs.withheld, deliveryGlyphs.withheld, "withheld"),
      (glyphs.notEqualSign, glyphs.notEqualSign, "altered"),
    ]
  }
}
