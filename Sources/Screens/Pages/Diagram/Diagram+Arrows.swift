internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The arrows of a diagram.
extension Scene {
  /// The fates that have a mark of their own.
  static let markedFates: [(mark: DeliveryStatus.Category, word: String)] = [
    (.lost, "lost"), (.refused, "rejected"), (.held, "held"),
  ]

  /// With many replicas, all-to-all arrows would fill their column.
  var showsOwnVotesOnly: Bool { machineCount > 5 && world.supports(.certificates) }

  func drawArrows(_ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ places: DiagramLayout) {
    // Marks lie over all lines, and those of a higher rank over others.
    var marks: [(rank: Int, cell: Position, span: Span)] = []
    let own: Principal? = showsOwnVotesOnly ? .replica(model.replica) : nil
    // Where lines cross, a cell takes the colour of the last: that is the rival request.
    func isRival(_ arrow: MessageDiagram.Arrow) -> Bool {
      diagram.side(of: arrow).map { $0 != diagram.digests[0] } ?? false
    }
    for arrow in diagram.arrows.filter({ !isRival($0) }) + diagram.arrows.filter(isRival)
    where arrow.sent <= now {
      if let own, arrow.from != own, arrow.to != own,
        [.prepare, .commit, .checkpoint, .viewChange].contains(arrow.message.kind)
      {
        continue
      }
      guard let top = places.y(arrow.from), let bottom = places.y(arrow.to) else { continue }
      let span: ClosedRange<Double> = diagram.span(of: arrow, on: model.diagram.axis)
      let start: Int = places.x(span.lowerBound)
      // The head stays clear of the arrows that leave next.
      let segment: Segment = Segment(
        from: Position(x: start, y: top),
        to: Position(x: max(places.x(span.upperBound) - 1, start), y: bottom))
      let side: Digest? = diagram.side(of: arrow)
      // A message that has just left already has a short line.
      let (fate, extent): (DeliveryStatus.Category, Double) = (
        arrow.fate.mark, max(arrow.extent(at: now), 0.15)
      )
      let colour: Style = side.map { Style(role(of: $0)) } ?? style(arrow.message)
      let pattern: Segment.Pattern =
        fate == .lost ? .dotted : isRival(arrow) ? .dashed : .solid
      buffer.draw(
        segment, part: 0...extent, pattern, style: fate == .refused ? .fault : colour,
        isASCII: glyphs.isASCII)
      marks.append((1, segment.start, Span(text(glyphs.received), colour)))
      if fate == .lost || fate == .held || fate == .refused {
        // A rejection stands before the head, which accepted messages may share.
        marks.append(
          (
            4, segment.cell(at: fate == .refused ? 0.85 * extent : extent),
            Span(text(glyph(of: fate)), style(of: fate, colour))
          ))
      } else if extent == 1, arrow.fate.hasArrived {
        // A vote for another request than the recipient's does not count there.
        let differs: Bool =
          if case .judged(let finding) = arrow.fate { finding.rule == .voteForOtherDigest } else {
            false
          }
        marks.append(
          (
            differs ? 1 : 2, segment.end,
            Span(text(differs ? glyphs.differs : glyphs.arrowRight), colour)
          ))
      } else {
        marks.append((0, segment.cell(at: extent), Span(text(glyphs.delivery.travelling), colour)))
      }
      if let side, arrow.message.kind.role(in: settings.protocol) == .propose {
        marks.append((3, segment.cell(at: extent), badge(side, padded: false)))
      }
    }
    for mark in marks.sorted(by: { $0.rank < $1.rank })
    where mark.cell.x + mark.span.columns <= places.plot.endX {
      buffer.put([mark.span], at: mark.cell)
    }
  }
}
