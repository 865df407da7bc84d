internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// Draws the network: the nodes, the links between them and the messages on the links.
struct NetworkDrawing: Drawing {
  let scene: Scene
  var selectedLink: NodePair?

  func screenPart(_ name: String, _ region: Region) -> ScreenPart {
    ScreenPart(name, region, hitTest: { clickTarget(at: $0, region) }) { buffer in
      let picture: NetworkPicture = networkPicture(region)
      for edge in shownLinks(picture) {
        drawLink(&buffer, edge, picture.faults[edge.pair]?.condition)
      }
      let n: SequenceNumber = scene.focusedSequence
      for node in picture.layout.nodes { drawNode(&buffer, node, n) }
      for label in picture.labels { buffer.put(label.spans, at: label.region.origin) }
      drawCaption(&buffer, region.split(bottom: 1).bottom.inset(horizontally: 1), picture, n)
    }
  }

  /// Returns the links to draw, in drawing order.
  ///
  /// In a ring layout, a client's link is drawn only if it leads to the primary, is selected, or
  /// has a fault or label to show.
  private func shownLinks(_ picture: NetworkPicture) -> [NetworkLayout.Edge] {
    let visibleEdges: [NetworkLayout.Edge] = picture.layout.links.filter { edge in
      guard picture.layout.hub == nil, picture.hasClient(edge.pair),
        case .replica(let id) = edge.pair.first
      else { return true }
      return world.isLeading(id) || edge.pair == selectedLink || picture.showsFault(of: edge.pair)
        || picture.labels.contains { $0.pair == edge.pair }
    }
    func drawingOrder(_ edge: NetworkLayout.Edge) -> Int {
      edge.pair == selectedLink ? 2 : picture.faults[edge.pair] == nil ? 0 : 1
    }
    return visibleEdges.sorted { drawingOrder($0) < drawingOrder($1) }
  }

  /// Draws a link in a pattern that shows its condition.
  ///
  /// A healthy link is solid. A slow, duplicating or held link is dashed,
  /// and a lossy link has gaps. A cut or partitioned link is drawn as two stubs.
  private func drawLink(
    _ buffer: inout CellBuffer, _ edge: NetworkLayout.Edge, _ condition: LinkCondition?
  ) {
    let isSelected: Bool = edge.pair == selectedLink
    let (pattern, parts): (Segment.Pattern, [ClosedRange<Double>]) =
      switch condition?.kind {
      case nil: (.solid, [0...1])
      case .slow, .duplicating, .held: (.dashed, [0...1])
      case .lossy: (.solid, [0...0.1, 0.22...0.32, 0.45...0.55, 0.68...0.78, 0.9...1])
      case .cut: (.solid, [0...0.3, 0.7...1])
      case .partitioned: (.solid, [0...0.2, 0.8...1])
      }
    let style: Style = isSelected ? Style(.focus) : condition.map(style) ?? Style(.frame)
    for part in parts {
      buffer.draw(edge.segment, part: part, pattern, style: style, isASCII: glyphs.isASCII)
    }
  }

  private func drawNode(_ buffer: inout CellBuffer, _ node: NetworkLayout.Node, _ n: SequenceNumber)
  {
    let region: Region = node.region
    buffer.fill(region)
    switch node.principal {
    case .client(let id):
      let client: Client = world.clients[id.index]
      let name: Span = scene.nameLabel(of: id).highlighted(
        if: scene.highlights.includes(node: node.principal))
      let isAnswered: Bool = client.outstandingRequest == nil && client.lastAcceptedReply != nil
      let stateLabel: Span = isAnswered && !scene.omitsDetails ? .symbol(glyphs.done, .success) : ""
      let view: Span = scene.omitsDetails ? "" : scene.viewLabel(of: client)
      let labels: [[Span]] = [[name, view, stateLabel], [name, stateLabel], [name]]
      scene.putLines(&buffer, [firstFitting(region.columns, labels)], in: region)
    case .replica(let id) where region.rows < 3:
      let name: Span = scene.nameLabel(id, width: world.isCrashed(id) ? region.columns : 5)
      let namePrefix: [Span] = [name, Span("".leftAligned(6 - name.columns))]
      let stateLabels: [[Span]] =
        world.isCrashed(id)
        ? []
        : scene.omitsDetails
          ? boxLines(id, n, width: 16)
          : [
            scene.phaseLine(n, at: id, width: 16),
            [scene.colouredLetter(world.progress(of: n, at: id))],
          ]
      scene.putLines(
        &buffer, [firstFitting(region.columns, stateLabels.map { namePrefix + $0 } + [[name]])],
        in: region)
    case .replica(let id):
      let width: Int = region.columns - 2
      let timerBarSpan: Span =
        scene.omitsDetails || !scene.shownParts.timer(of: id)
        ? "" : scene.timerBar(id, width: width - (region.rows < 5 ? 8 : 6))
      // In a short replica box, a running timer replaces the view label in the bottom border, if
      // the timer fits. During a view change, the view label stays.
      let timerFooterCandidates: [[Span]] =
        region.rows < 5 && !timerBarSpan.text.isEmpty && world.summary(of: id).isActive
        ? [["timer ", timerBarSpan]] : []
      scene.drawReplicaFrame(
        &buffer, region, id,
        footer: scene.omitsDetails
          ? []
          : firstFitting(
            width,
            timerFooterCandidates + [
              scene.shownParts.views ? [scene.viewLabel(id, width: width)] : [], [],
            ])
      ) { buffer, inside in
        let lines: [[Span]] =
          boxLines(id, n, width: width) + [
            timerBarSpan.text.isEmpty || region.rows < 5 ? [] : ["timer ", timerBarSpan]
          ]
        scene.putLines(&buffer, lines.filter { (1...width).contains($0.columns) }, in: inside)
      }
    }
  }

  /// Draws the caption: the selected item, its keyboard shortcuts, and the number of in-flight
  /// messages that are not drawn.
  private func drawCaption(
    _ buffer: inout CellBuffer, _ row: Region, _ picture: NetworkPicture, _ n: SequenceNumber
  ) {
    guard row.rows > 0 else { return }
    if selectedLink == nil, selectedMessage == nil,
      !scene.shownParts.legend || !pointedClientLines.isEmpty
    {
      return scene.putLines(
        &buffer, [Array(pointedClientLines.joined(separator: ["   "]))], in: row)
    }
    guard !scene.followsScript else {
      return scene.putLines(&buffer, [scene.legendLabel + ["  "] + markLegend(picture)], in: row)
    }
    let hiddenMessagesNote: [Span] =
      picture.hiddenMessageCount > 0
      ? [Span("  \(picture.hiddenMessageCount) not drawn", .muted)] : []
    buffer.put(hiddenMessagesNote, endingAt: row.endX, y: row.y)
    var captionTexts: [String] =
      picture.layout.hub.map { ["Traffic of \($0), seq \(n.number)", "Traffic of \($0)"] } ?? []
    var shortcuts: [(Action, String)] =
      (captionTexts.isEmpty ? [] : [(.nextPane, "next replica")]) + [
        (.down, "select a message"), (.onTab(NetworkAction.moveLinkSelection(1)), "select a link"),
      ]
    if let pair = selectedLink {
      captionTexts = ["Link between \(pair.first) and \(pair.second)"]
      // The footer has the link's keys, whose meaning depends on its faults.
      shortcuts = []
    } else if let envelope = selectedMessage {
      captionTexts = [
        scene.description(envelope), "#\(envelope.id) from \(envelope.from) to \(envelope.to)",
        "#\(envelope.id)",
      ]
      shortcuts = [
        (.actionsMenu, "actions"), (.deliver, "deliver"), (.drop, "drop"),
        (.hold, envelope.isHeld ? "release" : "hold"),
      ]
    } else if !scene.network.partitionSides.isEmpty {
      captionTexts = [scene.network.faultDescriptions[0]] + captionTexts
    }
    let captionCandidates: [[Span]] =
      captionTexts.isEmpty ? [[]] : captionTexts.map { [Span($0 + "   ")] }
    let marks: [Span] = selectedLink == nil && selectedMessage == nil ? markLegend(picture) : []
    // The legend of the marks matters more than the keys.
    let legends: [[Span]] = marks.isEmpty ? [[]] : [marks + ["   "], []]
    let lines: [[Span]] = legends.flatMap { legend in
      (0...shortcuts.count).reversed().flatMap { count in
        captionCandidates.map { $0 + legend + scene.keyHints(shortcuts.prefix(count)) }
      }
    }
    scene.putLines(
      &buffer, [firstFitting(row.columns - hiddenMessagesNote.columns, lines)],
      in: row.inset(right: hiddenMessagesNote.columns))
  }

  private func clickTarget(at position: Position, _ region: Region) -> ClickTarget? {
    let picture: NetworkPicture = networkPicture(region)
    if let label = picture.labels.first(where: { $0.region.contains(position) }) {
      return label.message.map { .message($0.id) }
        ?? .selectableItem(.onTab(NetworkAction.chooseLink(label.pair)))
    }
    if let node = picture.layout.nodes.first(where: { $0.region.contains(position) }) {
      return switch node.principal {
      case .replica(let id): .replica(id)
      case .client(let id): .client(id)
      }
    }
    return shownLinks(picture).last { $0.segment.passesNear(position) }.map {
      .selectableItem(.onTab(NetworkAction.chooseLink($0.pair)))
    }
  }
}
