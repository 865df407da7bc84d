internal import Language
internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Draws a message sequence diagram, such as that of a request or a view change, with time running
/// to the right.
struct DiagramDrawing: Drawing {
  let scene: Scene
  /// What the user has chosen to see, such as one request or one view change.
  ///
  /// If nil, the diagram shows what the cluster is currently doing.
  var selectedSubject: MessageDiagram.Subject?

  /// Returns the diagram as it is drawn in a tab's region, whose last row is for the caption.
  func fittedDiagram(in region: Region) -> (MessageDiagram, DiagramLayout) {
    let area: Region = region.inset(left: 1, right: 1, bottom: 1)
    let diagram: MessageDiagram = shownDiagram
    return fitted(
      diagram, in: area, clientRows: clientRowCount(diagram))
  }

  func screenPart(_ name: String, _ region: Region) -> ScreenPart {
    let caption: Region = region.inset(horizontally: 1).split(bottom: 1).bottom
    return ScreenPart(
      name, region,
      hitTest: { position in
        let (diagram, layout): (MessageDiagram, DiagramLayout) = fittedDiagram(in: region)
        return target(at: position, diagram, layout)
      }
    ) { buffer in
      let (diagram, layout): (MessageDiagram, DiagramLayout) = fittedDiagram(in: region)
      drawDiagram(&buffer, diagram, layout)
      // The Diagram tab also shows the request's cost, such as its message count. The cost goes in
      // the bottom row if that row is free, and otherwise in the caption.
      let plot: Region = layout.plotRegion
      let lastTimelineY: Int = layout.nodes.compactMap(layout.y).max() ?? plot.y
      let costTexts: [String] = scene.shownParts.cluster(.cost) ? requestCostSummaries(diagram) : []
      let costStyle: Style = Style.label.highlighted(if: scene.highlights.includes(.cluster(.cost)))
      let hasFreeRow: Bool = lastTimelineY < plot.endY - 1
      if hasFreeRow, !costTexts.isEmpty {
        let row: Region = Region(x: caption.x, y: plot.endY - 1, columns: caption.columns, rows: 1)
        scene.putLines(&buffer, [[Span(firstFitting(row.columns, costTexts), costStyle)]], in: row)
      }
      var line: [Span] = diagramCaption(diagram, layout, width: caption.columns)
      if !hasFreeRow {
        let texts: [String] = costTexts.map { "   " + $0 } + [""]
        line.append(Span(firstFitting(caption.columns - line.columns, texts), costStyle))
      }
      scene.putLines(&buffer, [line], in: caption)
    }
  }

  /// Returns alternative wordings of a request's cost (such as its message count), most detailed
  /// first.
  ///
  /// If the diagram has replies to several requests, the request answered first is used. The list
  /// is empty until the client has accepted a result.
  func requestCostSummaries(_ diagram: MessageDiagram) -> [String] {
    let requests: [RequestName] = diagram.arrows.compactMap {
      if case .reply(let reply) = $0.message {
        RequestName(reply.client, reply.timestamp)
      } else {
        nil
      }
    }.uniqued()
    let own: RequestName? = requests.first {
      diagram.depictedPart == .wholeRequest($0.client, $0.timestamp)
    }
    guard let request = own ?? requests.first else { return [] }
    guard let cost = log.cost(of: request), cost.isAccepted else { return [] }
    return cost.summaries.map { requests.count > 1 ? "\(request): \($0)" : $0 }
  }

  func drawDiagram(_ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout) {
    guard layout.plotRegion.columns > min(diagram.columns.count, 8) else { return }
    let n: SequenceNumber? =
      if case .wholeRequest = diagram.depictedPart, !world.clusterView.isChanging {
        scene.focusedSequence
      } else {
        diagram.depictedPart.sequence
      }
    for node in layout.nodes {
      let area: Region = layout.labelRegion(node)
      let label: [Span] =
        switch node {
        case .replica(let id): laneLabel(of: id, n, width: area.columns)
        case .client(let id) where scene.followsScript:
          ClusterDrawing(scene: scene).clientLabel(
            world.clients[id.index], diagram, width: area.columns)
        case .client(let id):
          [
            Span("\(id)", Style(.client, .bold)).highlighted(
              if: scene.highlights.includes(node: node))
          ]
        }
      scene.putLines(&buffer, [label], in: area)
    }
    drawPlot(&buffer, diagram, layout)
  }

  /// Returns the message in flight whose tip is at a position, or else the replica of that row.
  func target(at position: Position, _ diagram: MessageDiagram, _ layout: DiagramLayout)
    -> ClickTarget?
  {
    let arrow: MessageDiagram.Arrow? = diagram.arrows.last {
      $0.status.isPending
        && arrowheadPosition(of: $0, diagram, layout).map {
          $0.y == position.y && abs($0.x - position.x) <= 1
        } == true
    }
    if let arrow { return .message(arrow.id) }
    return world.machines.first { layout.y(.replica($0)) == position.y }.map(ClickTarget.replica)
  }

  /// Describes the diagram as text: a title, then one line per message type and sender in each
  /// phase.
  func lines(of diagram: MessageDiagram) -> [String] {
    var lines: [String] = [formatter.title(of: diagram)]
    for (index, column) in diagram.columns.enumerated() {
      if case .wait = column.content {
        lines.append("a wait of " + formatter.heading(of: column.content))
      }
      guard let kind = column.kind else { continue }
      let arrows: [MessageDiagram.Arrow] = diagram.arrows.filter {
        diagram.column(of: $0) == index
      }
      if arrows.isEmpty { lines.append("\(kind.rawValue): none yet") }
      for kind in arrows.map(\.message.kind).uniqued() {
        lines += diagram.nodes.compactMap { sender in
          line(of: arrows.filter { $0.from == sender && $0.message.kind == kind }, in: diagram)
        }
      }
    }
    return lines
  }

  /// Returns a line such as `PREPARE from R1: to R0 arrived, to R2 lost`, or nil if `arrows` is
  /// empty.
  ///
  /// The arrows must have the same message type and sender.
  private func line(of arrows: [MessageDiagram.Arrow], in diagram: MessageDiagram) -> String? {
    guard let first = arrows.first else { return nil }
    let recipientTexts: [String] = arrows.map { arrow in
      let status: String =
        Self.statusesWithSymbols.first { $0.mark == arrow.status.category }?.word
        ?? (arrow.status.hasArrived ? "arrived" : "in flight")
      let lateSuffix: String = arrow.status.hasArrived && diagram.isLate(arrow) ? " late" : ""
      let requestLabel: String =
        diagram.digestIfDisputed(of: arrow).map { " " + formatter.markedName(of: $0) } ?? ""
      return "\(requestLabel)\(arrow.message.replySuffix) to \(arrow.to) \(status)\(lateSuffix)"
    }
    return "\(first.message.kind.rawValue) from \(first.from):"
      + recipientTexts.joined(separator: ",")
  }
}
