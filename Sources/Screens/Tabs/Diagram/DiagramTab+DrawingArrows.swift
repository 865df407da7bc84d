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
  private func segment(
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
    // outgoing arrows.
    return Segment(
      from: Position(x: startX, y: senderY),
      to: Position(x: max(layout.x(horizontalRange.upperBound) - 1, startX), y: recipientY))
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

  func drawArrows(_ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout) {
    // Symbols such as arrowheads are drawn on top of the lines. If two symbols share a cell, the
    // one with the higher `rank` is shown.
    var symbols: [(rank: Int, cell: Position, span: Span)] = []
    // Where arrows cross, the last one drawn determines the colour. Draw two kinds last to keep
    // them visible: messages for a conflicting request, and tentative replies, which cross the
    // COMMITs.
    func isDrawnLast(_ arrow: MessageDiagram.Arrow) -> Bool {
      diagram.isConflicting(arrow) || arrow.message.replyKind == .tentative
    }
    let selectedMessageID: Int? = scene.tab == .compare ? nil : scene.selectedInFlightMessage?.id
    for arrow in diagram.arrows.filter({ !isDrawnLast($0) }) + diagram.arrows.filter(isDrawnLast) {
      guard let segment = segment(of: arrow, diagram, layout) else { continue }
      let conflictingDigest: Digest? = diagram.digestIfDisputed(of: arrow)
      let (status, extent): (DeliveryStatus.Category, Double) = (
        arrow.arrivalTime ?? .start > scene.now ? .inFlight : arrow.status.category,
        drawnFraction(of: arrow, along: segment, in: diagram)
      )
      let arrowStyle: Style =
        conflictingDigest.map { Style(scene.requestColour(of: $0)) }
        ?? (diagram.hasPhaseColour(arrow) ? scene.style(arrow.message) : .plain)
      let pattern: Segment.Pattern =
        status == .lost ? .dotted : diagram.isConflicting(arrow) ? .dashed : .solid
      buffer.draw(
        segment, part: 0...extent, pattern, style: status == .rejected ? .fault : arrowStyle,
        isASCII: glyphs.isASCII)
      symbols.append((1, segment.start, Span(text(glyphs.received), arrowStyle)))
      if arrow.followsTimeout {
        symbols.append((3, segment.start, Span(Self.timeoutMark, Style(.notice, .bold))))
      }
      if case .reply(let reply) = arrow.message, reply.isDigest {
        symbols.append((3, segment.start, Span(Scene.digestReplyMark, arrowStyle.bold)))
      }
      if status == .lost || status == .held || status == .rejected {
        // Draw the rejection symbol slightly before the end of the arrow, because accepted messages
        // may end in the same cell.
        symbols.append(
          (
            4, segment.cell(at: status == .rejected ? 0.85 * extent : extent),
            Span(text(scene.glyph(of: status)), scene.style(of: status, arrowStyle))
          ))
      } else if extent == 1, arrow.status.hasArrived {
        let isForOtherRequest: Bool = arrow.isVoteForOtherRequest
        symbols.append(
          (
            isForOtherRequest ? 1 : 2, segment.end,
            Span(text(isForOtherRequest ? glyphs.notEqualSign : glyphs.arrowRight), arrowStyle)
          ))
      } else {
        symbols.append(
          (0, segment.cell(at: extent), Span(text(glyphs.delivery.inFlightMarker), arrowStyle)))
      }
      if arrow.id == selectedMessageID {
        symbols.append(
          (
            5, segment.cell(at: extent),
            Span(text(glyphs.delivery.inFlightMarker), Style(.focus, .reverse))
          ))
      }
      if let digest = diagram.letteredDigest(of: arrow, in: settings.protocol) {
        // The letter leaves room for the mark of a message that has not been accepted.
        let letter: Span = scene.colouredLetter(digest, padded: false)
        let shift: Int = letter.columns - (extent == 1 && status != .rejected ? 1 : 0)
        let cell: Position = segment.cell(at: status == .rejected ? 0.85 : extent)
        symbols.append((3, Position(x: max(cell.x - shift, segment.start.x), y: cell.y), letter))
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
