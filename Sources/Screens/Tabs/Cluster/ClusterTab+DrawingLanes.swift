internal import Cells
internal import Evidence
internal import Explanations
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
      // The header may have no room for the sides of a partition, which the cards name.
      let sides: [Span] =
        replacesCards && !scene.network.partitionSides.isEmpty
        ? [Span(scene.network.faultDescriptions[0] + "   ", .fault)] : []
      let caption: [Span] =
        sides
        + drawing.diagramCaption(
          diagram, layout, width: plot.columns - sides.columns, prefersLegend: true)
      scene.putLines(&buffer, [caption], in: plot.row(plot.rows - 1))
    }
    return [picture, clientLabels(layout, isDetailed: replacesCards)]
      + world.machines.map { replicaLabel($0, layout, isDetailed: replacesCards) }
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

  private func clientLabels(_ layout: DiagramLayout, isDetailed: Bool) -> ScreenPart {
    let shown: [Client] = world.clients.filter { layout.y(.client($0.id)) != nil }
    return ScreenPart(
      isDetailed ? "clients" : "client lanes", layout.clientNamesRegion,
      hitTest: { position in
        shown.first { layout.y(.client($0.id)) == position.y }.map { .client($0.id) }
      }
    ) { buffer in
      for client in shown {
        let row: Region = layout.labelRegion(.client(client.id))
        let label: [Span] =
          isDetailed ? clientLabel(client, width: row.columns) : [scene.nameLabel(of: client.id)]
        scene.putLines(&buffer, [label], in: row)
      }
    }
  }

  private func replicaLabel(_ id: ReplicaID, _ layout: DiagramLayout, isDetailed: Bool)
    -> ScreenPart
  {
    let area: Region = layout.labelRegion(.replica(id))
    return ScreenPart(isDetailed ? "\(id)" : "lane of \(id)", area, hitTest: { _ in .replica(id) })
    {
      let lines: [[Span]] =
        isDetailed ? laneLines(id, area.size) : [[scene.title(id, width: area.columns)]]
      scene.putLines(&$0, lines, in: area)
    }
  }

  private func clientLabel(_ client: Client, width: Int) -> [Span] {
    let short: [Span] = clientLine(client, isLong: false)
    guard client.outstandingRequest == nil, let reply = client.lastAcceptedReply else {
      if world.hasOnlyDigests(at: client) {
        return [short[0], Span("has digests only", Style(.notice))]
      }
      return firstFitting(width, [short, short.dropLast()])
    }
    let result: Span = Span("got \"\(reply.result)\" ", Style(.client))
    return firstFitting(width, [[short[0], result] + short.dropFirst(), short])
  }

  /// Returns the role and the view, and below them the phase and the votes; the timer goes where it fits.
  private func laneLines(_ id: ReplicaID, _ size: Size) -> [[Span]] {
    let view: Span = scene.viewLabel(id, width: 0)
    let title: [Span] = [scene.nameLabel(id, width: size.columns - view.columns - 1), " ", view]
    guard !world.isCrashed(id) else { return [title] }
    var timer: Span = scene.timerBar(id, width: 0)
    if !timer.text.isEmpty { timer.text = " " + DiagramDrawing.timeoutMark + timer.text }
    let timerRow: Int = title.columns + timer.columns <= size.columns ? 0 : 1
    var lines: [[Span]] = [title, laneProgress(id, width: size.columns - timerRow * timer.columns)]
    lines[timerRow] += [
      Span("".leftAligned(size.columns - lines[timerRow].columns - timer.columns)), timer,
    ]
    return lines + (size.rows > 2 ? [scene.linkLabel(id, width: size.columns)] : [])
  }

  private func laneProgress(_ id: ReplicaID, width: Int) -> [Span] {
    let n: SequenceNumber = scene.focusedSequence
    if world.viewChangeVotes(at: id) != nil {
      return [scene.replicaStatusLabel(n, at: id, width: width)]
    }
    // Letters get no padding, to leave room for the votes.
    var line: [Span] = scene.phaseLine(n, at: id, width: width).map {
      $0.style.emphasis.contains(.reverse) && !$0.text.trimmed.isEmpty
        ? Span($0.text.trimmed, $0.style) : $0
    }
    let progress: SequenceProgress = world.progress(of: n, at: id)
    guard scene.equivocatedRequests(at: n, by: id).isEmpty else { return line }
    let voted: [Digest] = world.conflictingVotes(of: id, at: n).compactMap(\.self).uniqued()
    guard voted.isEmpty else {
      return ["votes for "]
        + voted.map { [scene.colouredLetter($0, padded: false)] }.joined(separator: [" and "])
    }
    guard let votes = progress.votes else {
      let detail: Span = scene.replicaStatusLabel(n, at: id, width: width - line.columns - 1)
      return firstFitting(width, [line + [" ", detail], progress.detail == nil ? line : [detail]])
    }
    if progress.phase == .prePrepared, progress.detail == nil, progress.earlierView == nil {
      line[line.count - 1].text = "pre-prep."
    }
    return line + [" ", scene.voteLabel(votes, width: width - line.columns - 1)]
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
