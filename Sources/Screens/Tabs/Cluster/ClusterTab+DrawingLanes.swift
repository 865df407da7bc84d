internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Draws the diagram of the Cluster tab, whose labels stand in for the cards if those are hidden.
extension ClusterDrawing {
  func diagramParts(_ region: Region, replacesCards: Bool) -> [ScreenPart] {
    let drawing: DiagramDrawing = DiagramDrawing(scene: scene)
    var whole: MessageDiagram = drawing.shownDiagram
    let clientRows: Int = min(
      max(drawing.clientRowCount(whole), 1), max(region.rows - 1 - 2 * scene.totalReplicaCount, 1))
    if replacesCards {
      whole.nodes = clients(of: whole, rows: clientRows) + world.machines.map(Principal.replica)
    }
    let (diagram, layout): (MessageDiagram, DiagramLayout) = drawing.fitted(
      whole, in: region.inset(left: 1), clientRows: clientRows, nameWidth: replacesCards ? 25 : 14)
    let plot: Region = region.inset(left: layout.plotRegion.x - region.x)
    let picture: ScreenPart = ScreenPart(
      "diagram", plot, hitTest: { drawing.target(at: $0, diagram, layout) }
    ) { buffer in
      drawing.drawPlot(&buffer, diagram, layout)
      guard layout.nodes.compactMap(layout.y).max() ?? 0 < plot.endY - 1 else { return }
      let caption: [Span] = drawing.diagramCaption(
        diagram, layout, width: plot.columns, prefersLegend: true)
      scene.putLines(&buffer, [caption], in: plot.row(plot.rows - 1))
    }
    return [picture] + layout.nodes.map { labelPart($0, layout, isDetailed: replacesCards) }
  }

  /// Returns the selected client and those of the diagram, and in spare rows other active ones.
  private func clients(of diagram: MessageDiagram, rows: Int) -> [Principal] {
    let chosen: [Client] = world.clients.filter {
      scene.cursor.client == $0.id || scene.pointedItems.includes(node: .client($0.id))
    }
    let active: [Client] =
      world.clients.filter { $0.outstandingRequest != nil }
      + world.clients.filter { $0.lastAcceptedReply != nil }
    let first: [Principal] = (chosen.map { .client($0.id) } + diagram.clients).uniqued()
    let all: [Principal] = (first + active.map { .client($0.id) }).uniqued()
    return all.prefix(rows).sorted() + first.dropFirst(rows)
  }

  private func labelPart(_ node: Principal, _ layout: DiagramLayout, isDetailed: Bool) -> ScreenPart
  {
    let area: Region = layout.labelRegion(node)
    switch node {
    case .client(let id):
      return ScreenPart("lane of \(id)", area, hitTest: { _ in .client(id) }) {
        let label: [Span] =
          isDetailed
          ? clientLabel(world.clients[id.index], width: area.columns) : [scene.nameLabel(of: id)]
        scene.putLines(&$0, [label], in: area)
      }
    case .replica(let id):
      return ScreenPart(
        isDetailed ? "\(id)" : "lane of \(id)", area, hitTest: { _ in .replica(id) }
      ) {
        let lines: [[Span]] =
          isDetailed ? laneLines(id, area.size) : [[scene.nameLabel(id, width: area.columns)]]
        scene.putLines(&$0, lines, in: area)
      }
    }
  }

  private func clientLabel(_ client: Client, width: Int) -> [Span] {
    let short: [Span] = clientLine(client, isLong: false)
    guard client.outstandingRequest == nil, let reply = client.lastAcceptedReply else {
      return firstFitting(width, [short, short.dropLast()])
    }
    let result: Span = Span("got \"\(reply.result)\" ", Style(.client))
    return firstFitting(width, [[short[0], result] + short.dropFirst(), short])
  }

  /// Returns the role and the view, then the phase, the votes and the timer, then any other state.
  private func laneLines(_ id: ReplicaID, _ size: Size) -> [[Span]] {
    func justified(_ left: [Span], _ right: Span) -> [Span] {
      left + [Span("".leftAligned(size.columns - left.columns - right.columns)), right]
    }
    let view: Span = scene.viewLabel(id, width: 0)
    let name: Span = scene.nameLabel(id, width: size.columns - view.columns - 1)
    guard !world.isCrashed(id) else { return [justified([name], Span(view.text, view.style))] }
    var timer: Span = scene.timerBar(id, width: 0)
    let progress: [Span] = laneProgress(id, width: size.columns - timer.columns)
    if !timer.text.isEmpty {
      timer.text = firstFitting(
        size.columns - progress.columns,
        [" timer" + timer.text, " " + DiagramDrawing.timeoutMark + timer.text, timer.text])
    }
    return [justified([name], view), justified(progress, timer)]
      + (size.rows > 2 ? [scene.linkLabel(id, width: size.columns)] : [])
  }

  private func laneProgress(_ id: ReplicaID, width: Int) -> [Span] {
    let n: SequenceNumber = scene.focusedSequence
    if world.viewChangeVotes(at: id) != nil {
      return [scene.replicaStatusLabel(n, at: id, width: width)]
    }
    let votes: VoteCount? =
      scene.equivocatedRequests(at: n, by: id).isEmpty ? world.progress(of: n, at: id).votes : nil
    let count: [Span] = votes.map { [" ", scene.voteLabel($0, width: 0)] } ?? []
    // Letters get no padding, so that they stay in place as the label grows.
    return scene.phaseLine(n, at: id, width: width - count.columns).map {
      $0.style.emphasis.contains(.reverse) && !$0.text.trimmed.isEmpty
        ? Span($0.text.trimmed, $0.style) : $0
    } + count
  }
}

extension Scene {
  /// Whether the cards are shown where only they or the diagram fit.
  ///
  /// A lesson keeps its choice from stop to stop, until it points at something that needs the other.
  var prefersCards: Bool {
    if let choice = display.wantsCards { return choice }
    guard teachingAids.answer == nil else { return false }
    if showsValues { return true }
    guard let lesson else { return false }
    let stops: [LessonDisplaySettings] = lesson.displaySettingsByStop
    let current: Int = lesson.latestStopIndex(in: history) ?? 0
    return (stops.prefix(current + 1).reversed() + stops.dropFirst(current + 1)).lazy
      .filter { $0.tabSelection ?? .cluster == .cluster }
      .compactMap { LessonHighlights($0.highlights, in: self.world).needsCards }.first ?? false
  }
}
