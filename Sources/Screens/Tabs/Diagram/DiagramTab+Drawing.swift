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

  func screenPart(_ name: String, _ region: Region) -> ScreenPart {
    let (caption, area): (Region, Region) = region.inset(horizontally: 1).split(bottom: 1)
    func makeLayout(_ diagram: MessageDiagram) -> DiagramLayout {
      let isShortOfRows: Bool = 2 * (clientRowCount(diagram) + scene.totalReplicaCount) >= area.rows
      return DiagramLayout(
        area, diagram, clientRows: clientRowCount(diagram),
        nameWidth: area.columns < 70 ? 7 : isShortOfRows ? 21 : 17,
        selected: scene.replica
      )
    }
    return ScreenPart(
      name, region,
      hitTest: { position in
        let diagram: MessageDiagram = shownDiagram
        let layout: DiagramLayout = makeLayout(diagram)
        let arrow: MessageDiagram.Arrow? = diagram.arrows.last {
          $0.status.isPending
            && arrowheadPosition(of: $0, diagram, layout).map {
              $0.y == position.y && abs($0.x - position.x) <= 1
            } == true
        }
        if let arrow { return .message(arrow.id) }
        return world.machines.first { layout.y(.replica($0)) == position.y }.map(
          ClickTarget.replica)
      }
    ) { buffer in
      let diagram: MessageDiagram = shownDiagram
      let layout: DiagramLayout = makeLayout(diagram)
      drawDiagram(&buffer, diagram, layout)
      // The Diagram tab also shows the request's cost, such as its message count. The cost goes in
      // the bottom row if that row is free, and otherwise in the caption.
      let plot: Region = layout.plotRegion
      let lastTimelineY: Int = layout.nodes.compactMap(layout.y).max() ?? plot.y
      let costTexts: [String] = scene.tab == .diagram ? requestCostSummaries(diagram) : []
      let costStyle: Style = Style.label.highlighted(if: scene.highlights.includes(.cluster(.cost)))
      let hasFreeRow: Bool = lastTimelineY < plot.endY - 1
      if hasFreeRow, !costTexts.isEmpty {
        scene.putLines(
          &buffer, [[Span(firstFitting(plot.columns, costTexts), costStyle)]],
          in: plot.row(plot.rows - 1))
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
    guard let request = requests.first else { return [] }
    var log: MessageDiagramLog = scene.historyCache.messages
    log.update(from: history)
    guard let cost = log.cost(of: request), cost.isAccepted else { return [] }
    return cost.summaries.map { requests.count > 1 ? "\(request): \($0)" : $0 }
  }

  func drawDiagram(_ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout) {
    guard layout.plotRegion.columns > diagram.columns.count else { return }
    let n: SequenceNumber? = if case .sequence(let n, _) = diagram.depictedPart { n } else { nil }
    for node in layout.nodes {
      guard let y = layout.y(node) else { continue }
      let area: Region = layout.namesRegion.inset(top: y - layout.namesRegion.y, right: 1).split(
        top: layout.rowSpacing
      ).top
      var lineGlyph: Unicode.Scalar = glyphs.lightLines.horizontal
      if case .replica(let id) = node {
        if world.isCrashed(id) { lineGlyph = glyphs.dashedHorizontal }
        scene.putLines(&buffer, replicaLabel(id, n, area.size), in: area)
      } else {
        scene.putLines(
          &buffer,
          [
            [
              Span("\(node)", Style(.client, .bold)).highlighted(
                if: scene.highlights.includes(node: node))
            ]
          ], in: area)
      }
      buffer.drawHorizontalLine(
        at: Position(x: layout.plotRegion.x, y: area.y), length: layout.plotRegion.columns,
        glyph: lineGlyph,
        style: Style(.frame))
    }
    if layout.headingRegion.rows > 0 { drawHeadings(&buffer, diagram, layout) }
    drawArrows(&buffer, diagram, layout)
  }

  /// Returns the label beside a replica's timeline: its name and, if there is space, its status.
  ///
  /// `n` is the sequence number that the diagram shows, if any. A crashed replica gets no status.
  private func replicaLabel(_ id: ReplicaID, _ n: SequenceNumber?, _ size: Size) -> [[Span]] {
    guard size.columns >= 14, !world.isCrashed(id) else {
      return [
        [
          scene.tab == .compare && !scene.isSelected(id)
            ? scene.title(id, width: size.columns) : scene.nameLabel(id, width: size.columns)
        ]
      ]
    }
    let width: Int = size.rows > 1 ? size.columns : size.columns - 6
    let phaseLabel: [Span] = scene.phaseLine(n ?? scene.focusedSequence, at: id, width: width)
    let viewOrPhaseLabel: [Span] = n == nil ? [scene.viewLabel(id, width: width)] : phaseLabel
    let name: Span = scene.nameLabel(id, width: size.rows > 1 ? size.columns : 5)
    guard size.rows > 1 else {
      return [
        firstFitting(
          size.columns,
          [[name, Span("".leftAligned(6 - name.columns))] + viewOrPhaseLabel, [name]])
      ]
    }
    return [[name], viewOrPhaseLabel]
      + (n.map {
        world.progress(of: $0, at: id).votes != nil
          || !scene.equivocatedRequests(at: $0, by: id).isEmpty
          ? [[scene.replicaStatusLabel($0, at: id, width: width)]] : []
      } ?? [phaseLabel])
  }

  private func drawHeadings(
    _ buffer: inout CellBuffer, _ diagram: MessageDiagram, _ layout: DiagramLayout
  ) {
    let names: [String] = formatter.headings(of: diagram)
    let highlightedColumns: [Int] = diagram.arrows.filter(scene.highlights.includes).compactMap {
      diagram.column(of: $0.message)
    }
    // If the diagram shows conflicting requests, each request has its own colour, so leave the
    // headings uncoloured.
    var headings: [(position: Double, span: Span)] = diagram.columns.enumerated().map {
      index, kind in
      let horizontalRange: ClosedRange<Double> = diagram.span(ofColumn: index)
      return (
        (horizontalRange.lowerBound + horizontalRange.upperBound) / 2,
        Span(names[index], Style(diagram.digests.count > 1 ? .plain : Role(kind), .bold))
          .highlighted(if: highlightedColumns.contains(index))
      )
    }
    if display.diagramAxis == .time {
      let durationMicroseconds: Int =
        diagram.timeRange.upperBound.microseconds - diagram.timeRange.lowerBound.microseconds
      headings = (0...4).map { quarter in
        (
          Double(quarter) / 4,
          Span(
            "\((diagram.timeRange.lowerBound + Duration(microseconds: durationMicroseconds * quarter / 4)).roundedSecondsText) s",
            .label)
        )
      }
    } else if let lastArrow = diagram.arrows.last(where: scene.pointedItems.includes)
      ?? diagram.arrows.last,
      let index = diagram.column(of: lastArrow.message),
      headings.reduce(0, { $0 + $1.span.columns + 1 }) > layout.plotRegion.columns
    {
      // The phase headings do not all fit. Show only the latest phase's heading, because a partial
      // list could be mistaken for the full one.
      headings = [headings[index]]
    }
    var labelPlacer: LabelPlacer = LabelPlacer(layout.headingRegion, obstacles: [])
    for (position, span) in headings {
      let cell: Position = Position(x: layout.x(position), y: layout.headingRegion.y)
      if let labelRegion = labelPlacer.reserve(width: span.columns, over: cell, leftFraction: 0.5) {
        buffer.put([span], at: labelRegion.origin)
      }
    }
  }

  /// Returns the diagram's title, followed by as much of its legend as fits in `width`.
  private func diagramCaption(_ diagram: MessageDiagram, _ layout: DiagramLayout, width: Int)
    -> [Span]
  {
    var captionParts: [[Span]] = [[Span(formatter.title(of: diagram), .plain.bold)]]
    if diagram.arrows.isEmpty, scene.cursor.sequence != nil {
      captionParts.append([
        Span("no message about it in the last few hundred steps", Style(.notice))
      ])
    }
    if diagram.digests.count > 1 {
      captionParts.append([
        Span("conflict: ", .fault), scene.colouredLetter(diagram.digests[0]), " against ",
        scene.colouredLetter(diagram.digests[1]), " (dashed)",
      ])
    }
    let replies: [Reply] = diagram.arrows.compactMap {
      if case .reply(let reply) = $0.message { reply } else { nil }
    }
    if replies.contains(where: { $0.kind == .tentative }) {
      captionParts.append([Span("tentative replies", Style(.client))])
    }
    if replies.contains(where: \.isDigest) {
      captionParts.append([
        Span(Scene.digestReplyMark, Style(.client, .bold)), Span(" = digest reply", .muted),
      ])
    }
    for (status, word) in Self.statusesWithSymbols
    where diagram.arrows.contains(where: { $0.status.category == status }) {
      captionParts.append([
        Span(text(scene.glyph(of: status)), scene.style(of: status, .plain)),
        Span(" = \(word) message", .muted),
      ])
    }
    if diagram.arrows.contains(where: { $0.status.category == .inFlight }) {
      captionParts.append([
        Span(text(glyphs.delivery.inFlightMarker)), Span(" = in flight", .muted),
      ])
    }
    if showsOnlySelectedReplicaVotes {
      captionParts.append([Span("only votes to or from \(scene.replica)", .muted)])
    }
    let hiddenClientCount: Int = diagram.clients.count { layout.y($0) == nil }
    let hiddenReplicaCount: Int = diagram.nodes.count - layout.nodes.count - hiddenClientCount
    if hiddenClientCount > 0 {
      captionParts.append([Span(pluralised(hiddenClientCount, "more client"), .muted)])
    }
    if hiddenReplicaCount > 0 {
      captionParts.append([
        Span(
          "\(hiddenReplicaCount) more replicas: \(scene.keyLabel(.nextPane)) selects",
          .muted)
      ])
    }
    if display.diagramAxis == .time {
      let kinds: [Message.Kind] =
        diagram.columns + (diagram.hasRepliesInCommitColumn ? [.reply] : [])
      captionParts.append(
        kinds.uniqued().map { Span($0.rawValue.lowercased() + " ", Style(Role($0))) })
    }
    return firstFitting(
      width,
      (1...captionParts.count).reversed().map {
        Array(captionParts.prefix($0).joined(separator: ["   "]))
      }
    )
  }

  /// Describes the diagram as text: a title, then one line per message type and sender in each
  /// phase.
  func lines(of diagram: MessageDiagram) -> [String] {
    var lines: [String] = [formatter.title(of: diagram)]
    for (index, kind) in diagram.columns.enumerated() {
      let arrows: [MessageDiagram.Arrow] = diagram.arrows.filter {
        diagram.column(of: $0.message) == index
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
      let requestLabel: String =
        diagram.digestIfDisputed(of: arrow).map { " " + scene.requestLabel($0) } ?? ""
      return "\(requestLabel)\(arrow.message.replySuffix) to \(arrow.to) \(status)"
    }
    return "\(first.message.kind.rawValue) from \(first.from):"
      + recipientTexts.joined(separator: ",")
  }
}
