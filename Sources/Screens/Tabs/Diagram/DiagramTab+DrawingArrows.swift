internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Draws the arrows of a diagram.
extension DiagramDrawing {
  /// The delivery statuses that have their own symbol, each with its word in the legend.
  static let statusesWithSymbols: [(mark: DeliveryStatus.Category, word: String)] = [
    (.lost, "lost"), (.rejected, "rejected"), (.held, "held"),
  ]

  /// Marks the start of the messages that a node sends when its timer expires.
  static let timeoutMark: String = "T"

  /// Whether the diagram hides the votes that the selected replica neither sends nor receives.
  ///
  /// In a large cluster, drawing every vote would fill the diagram with arrows.
  var showsOnlySelectedReplicaVotes: Bool {
    scene.totalReplicaCount > 5 && world.supports(.certificates)
  }

  /// The replica whose votes a large cluster shows: the selected one, unless it has crashed.
  var voter: ReplicaID {
    world.isCrashed(scene.replica) ? world.correctReplicas.first ?? scene.replica : scene.replica
  }

  /// In ASCII, the dashed line is also the mark of a message in flight.
  var waitMark: Unicode.Scalar { glyphs.isASCII ? "|" : glyphs.dashedVertical }

  /// In ASCII, the ellipsis is also the line of a crashed replica.
  var foldMark: Unicode.Scalar { glyphs.isASCII ? "#" : glyphs.ellipsis }

  /// Returns the full line segment of an arrow; nil if the arrow is not drawn.
  func segment(
    of arrow: MessageDiagram.Arrow, _ diagram: MessageDiagram, _ layout: DiagramLayout
  ) -> Segment? {
    let selectedNode: Principal = .replica(voter)
    let isHidden: Bool =
      showsOnlySelectedReplicaVotes && arrow.from != selectedNode && arrow.to != selectedNode
      && [.prepare, .commit, .checkpoint, .viewChange].contains(arrow.message.kind)
    guard arrow.sendTime <= scene.now, !isHidden, let senderY = layout.y(arrow.from),
      let recipientY = layout.y(arrow.to)
    else { return nil }
    let horizontalRange: ClosedRange<Double> = diagram.span(of: arrow, on: display.diagramAxis)
    let startX: Int = layout.x(horizontalRange.lowerBound)
    // End one cell early, so that the arrowhead does not overlap the start of the recipient's
    // outgoing arrows. An overtaken message ends one cell after that start.
    let isOvertaken: Bool = display.diagramAxis == .phases && diagram.isOvertaken(arrow)
    let endX: Int = layout.x(horizontalRange.upperBound) + (isOvertaken ? 1 : -1)
    return Segment(
      from: Position(x: startX, y: senderY),
      to: Position(x: min(max(endX, startX), layout.plotRegion.endX - 1), y: recipientY))
  }

  /// Returns the fraction of an arrow to draw, with a minimum so that a message just sent is
  /// visible.
  private func drawnFraction(
    of arrow: MessageDiagram.Arrow, along segment: Segment, in diagram: MessageDiagram
  ) -> Double {
    let fraction: Double = arrow.drawnFraction(at: scene.now)
    guard display.diagramAxis == .phases, arrow.arrivalTime != nil, fraction < 1 else {
      return max(fraction, 0.15)
    }
    // A tip on the recipient's line would seem to have arrived.
    let rows: Double = Double(max(abs(segment.end.y - segment.start.y), 1))
    let end: Double = rows > 1 ? 1 - 0.7 / rows : 0.95
    // A letter halfway along its arrow would seem to be meant for another replica.
    let hasLetter: Bool =
      diagram.letteredDigest(of: arrow, in: settings.protocol) != nil
    let start: Double = hasLetter ? end - 0.2 / rows : 0.45
    return start + (end - start) * fraction
  }

  func arrowheadPosition(
    of arrow: MessageDiagram.Arrow, _ diagram: MessageDiagram, _ layout: DiagramLayout
  ) -> Position? {
    segment(of: arrow, diagram, layout).map {
      $0.cell(at: drawnFraction(of: arrow, along: $0, in: diagram))
    }
  }

  /// An arrow as it appears at the displayed time.
  private struct DrawnArrow {
    let arrow: MessageDiagram.Arrow
    let segment: Segment
    let status: DeliveryStatus.Category
    /// The part of `segment` that is drawn, from 0 to 1.
    let extent: Double
    let style: Style
    let isFaint: Bool
    let isFalseVote: Bool

    var tip: Position { segment.cell(at: extent) }
  }

  /// A symbol on top of the lines; of two in one cell, the one with the higher rank is shown.
  private typealias Symbol = (rank: Int, cell: Position, span: Span)

  /// Returns whether an arrow stays behind the others, because nothing came of its message.
  func isFaint(_ arrow: MessageDiagram.Arrow, in diagram: MessageDiagram) -> Bool {
    let isUnused: Bool = diagram.isFaint(arrow) || arrow.status == .lost(.crashed)
    return isUnused && !scene.highlights.includes(arrow)
  }

  /// Returns the arrows in drawing order; where they cross, the last one determines the colour.
  private func drawnArrows(_ diagram: MessageDiagram, _ layout: DiagramLayout) -> [DrawnArrow] {
    var ordinary: [DrawnArrow] = []
    var onTop: [DrawnArrow] = []
    var faint: [DrawnArrow] = []
    for arrow in diagram.arrows {
      guard let segment = segment(of: arrow, diagram, layout) else { continue }
      let isStillTravelling: Bool = arrow.arrivalTime ?? .start > scene.now
      let isFalseVote: Bool = diagram.isFalseVote(arrow, in: world)
      let drawn: DrawnArrow = DrawnArrow(
        arrow: arrow, segment: segment,
        status: isStillTravelling ? .inFlight : arrow.status.category,
        extent: drawnFraction(of: arrow, along: segment, in: diagram),
        style: isFalseVote ? .fault : style(of: arrow, in: diagram),
        isFaint: isFaint(arrow, in: diagram), isFalseVote: isFalseVote)
      let crossesOthers: Bool =
        diagram.isConflicting(arrow) || diagram.isLate(arrow)
        || arrow.message.replyKind == .tentative
      if drawn.isFaint {
        faint.append(drawn)
      } else if crossesOthers {
        onTop.append(drawn)
      } else {
        ordinary.append(drawn)
      }
    }
    // A faint line comes last, because it takes only the cells that the others have left free.
    return ordinary + onTop + faint
  }

  private func style(of arrow: MessageDiagram.Arrow, in diagram: MessageDiagram) -> Style {
    if let digest = diagram.digestIfDisputed(of: arrow) {
      return Style(scene.requestColour(of: digest))
    }
    return diagram.hasPhaseColour(arrow) ? scene.style(arrow.message) : .plain
  }

  private func drawLine(_ buffer: inout CellBuffer, _ drawn: DrawnArrow, in diagram: MessageDiagram)
  {
    let isDotted: Bool = drawn.isFaint || drawn.status == .lost
    // A false vote is solid, because dashes would vanish among the honest votes.
    let isDashed: Bool = diagram.isConflicting(drawn.arrow) && !drawn.isFalseVote
    let pattern: Segment.Pattern = isDotted ? .dotted : isDashed ? .dashed : .solid
    let style: Style = drawn.isFaint ? .muted : drawn.status == .rejected ? .fault : drawn.style
    buffer.draw(
      drawn.segment, part: 0...drawn.extent, pattern, style: style, isASCII: glyphs.isASCII,
      isBehind: drawn.isFaint)
  }

  private func startSymbol(_ drawn: DrawnArrow) -> Symbol {
    let cell: Position = drawn.segment.start
    if case .reply(let reply) = drawn.arrow.message, reply.isDigest {
      return (3, cell, Span(Scene.digestReplyMark, drawn.style.bold))
    }
    if drawn.arrow.followsTimeout {
      return (3, cell, Span(Self.timeoutMark, Style(.notice, .bold)))
    }
    if drawn.isFalseVote { return (4, cell, .symbol(glyphs.faulty, Style(.alert))) }
    return (1, cell, .symbol(glyphs.received, drawn.style))
  }

  /// Returns nil for a faint arrow that has arrived, so that arrowheads mark what was used.
  private func endSymbol(_ drawn: DrawnArrow) -> Symbol? {
    if [.lost, .held, .rejected].contains(drawn.status) {
      // A rejection is marked before the end, because accepted messages may end in the same cell.
      let fraction: Double = drawn.status == .rejected ? 0.85 * drawn.extent : drawn.extent
      let style: Style = scene.style(of: drawn.status, drawn.style)
      return (4, drawn.segment.cell(at: fraction), .symbol(scene.glyph(of: drawn.status), style))
    }
    guard drawn.extent == 1, drawn.arrow.status.hasArrived else {
      return (
        0, drawn.tip, .symbol(glyphs.delivery.inFlightMarker, drawn.isFaint ? .muted : drawn.style)
      )
    }
    if drawn.isFaint { return nil }
    if drawn.isFalseVote { return (4, drawn.tip, .symbol(glyphs.notEqualSign, Style(.alert))) }
    return drawn.arrow.isVoteForOtherRequest
      ? (1, drawn.tip, .symbol(glyphs.notEqualSign, drawn.style))
      : (2, drawn.tip, .symbol(glyphs.arrowRight, drawn.style))
  }

  private func letterSymbol(_ drawn: DrawnArrow, in diagram: MessageDiagram) -> Symbol? {
    guard let digest = diagram.letteredDigest(of: drawn.arrow, in: settings.protocol) else {
      return nil
    }
    // The letter leaves room for the mark of a message that has not been accepted.
    let letter: Span = scene.colouredLetter(digest, padded: false)
    let isRejected: Bool = drawn.status == .rejected
    let shift: Int = letter.columns - (drawn.extent == 1 && !isRejected ? 1 : 0)
    let cell: Position = isRejected ? drawn.segment.cell(at: 0.85) : drawn.tip
    return (3, Position(x: max(cell.x - shift, drawn.segment.start.x), y: cell.y), letter)
  }

  func drawArrows(_ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout) {
    var symbols: [Symbol] = []
    let selectedMessageID: Int? = scene.tab == .compare ? nil : scene.selectedInFlightMessage?.id
    for drawn in drawnArrows(diagram, layout) {
      drawLine(&buffer, drawn, in: diagram)
      symbols.append(startSymbol(drawn))
      if let end = endSymbol(drawn) { symbols.append(end) }
      if let letter = letterSymbol(drawn, in: diagram) { symbols.append(letter) }
      if drawn.arrow.id == selectedMessageID {
        symbols.append(
          (5, drawn.tip, .symbol(glyphs.delivery.inFlightMarker, Style(.focus, .reverse))))
      }
    }
    for withheld in diagram.withheld {
      guard let y = layout.y(withheld.node),
        let other = diagram.arrows.first(where: { $0.id == withheld.besideArrow })
      else { continue }
      let x: Int = layout.x(diagram.span(of: other, on: display.diagramAxis).lowerBound)
      symbols.append((3, Position(x: x, y: y), .symbol(scene.glyph(of: .withheld), .fault)))
    }
    for symbol in symbols.sorted(by: { $0.rank < $1.rank })
    where symbol.cell.x + symbol.span.columns <= layout.plotRegion.endX {
      buffer.put([symbol.span], at: symbol.cell)
    }
    for arrow in diagram.arrows where scene.highlights.includes(arrow) {
      guard let tip = arrowheadPosition(of: arrow, diagram, layout) else { continue }
      buffer.restyle(Region(origin: tip, size: Size(columns: 1, rows: 1))) {
        $0.highlighted(if: true)
      }
    }
  }
}
