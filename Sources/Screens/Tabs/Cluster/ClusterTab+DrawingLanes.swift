internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the diagram of the Cluster tab, and the labels of its lanes.
extension ClusterDrawing {
  func fittedDiagram(in region: Region) -> (MessageDiagram, DiagramLayout) {
    let drawing: DiagramDrawing = DiagramDrawing(scene: scene)
    var whole: MessageDiagram = drawing.shownDiagram
    let clientRows: Int = clientRowCount(for: whole, rows: region.rows)
    whole.nodes = clients(of: whole, rows: clientRows) + world.machines.map(Principal.replica)
    return drawing.fitted(whole, in: region.inset(left: 1), clientRows: clientRows)
  }

  /// The clients that matter get a lane, even if the replicas then have only one row each.
  private func clientRowCount(for diagram: MessageDiagram, rows: Int) -> Int {
    let drawing: DiagramDrawing = DiagramDrawing(scene: scene)
    let count: Int = scene.totalReplicaCount
    let pointed: [Principal] = world.clients.map { .client($0.id) }.filter {
      scene.pointedItems.includes(node: $0)
    }
    let neededRows: Int = (pointed + (scene.followsScript ? diagram.clients : [])).uniqued().count
    // A lesson has a row for each of its clients from the start, so that no lane moves.
    let usualRows: Int =
      scene.followsScript
      ? scene.lessonPreview?.clientCount ?? drawing.usualClientRowCount
      : max(drawing.clientRowCount(diagram), drawing.usualClientRowCount)
    let captionRows: Int = scene.shownParts.legend ? 1 : 0
    let rowsPerReplica: Int = rows > 2 * count ? 2 : 1
    let spareRows: Int = rows - rowsPerReplica * count - (rowsPerReplica == 2 ? captionRows : 1)
    return max(min(usualRows, spareRows), min(neededRows, rows - count), 1)
  }

  func diagramParts(_ region: Region) -> [ScreenPart] {
    let drawing: DiagramDrawing = DiagramDrawing(scene: scene)
    let (diagram, layout): (MessageDiagram, DiagramLayout) = fittedDiagram(in: region)
    let plot: Region = region.inset(left: layout.plotRegion.x - region.x)
    let picture: ScreenPart = ScreenPart(
      "diagram", plot, hitTest: { drawing.target(at: $0, diagram, layout) }
    ) { buffer in
      drawing.drawPlot(&buffer, diagram, layout)
      guard layout.nodes.compactMap(layout.y).max() ?? 0 < plot.endY - 1 else { return }
      // The header may have no room for the sides of a partition.
      let sides: [Span] =
        !scene.followsScript && !scene.network.partitionSides.isEmpty
        ? [Span(scene.network.partitionLabel + "   ", .fault)] : []
      let caption: [Span] =
        sides
        + drawing.diagramCaption(
          diagram, layout, width: plot.columns - sides.columns, prefersLegend: true)
      scene.putLines(&buffer, [caption], in: plot.row(plot.rows - 1))
    }
    return [picture, clientLabels(diagram, layout)]
      + world.machines.map { replicaLabel($0, layout) }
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

  private func clientLabels(_ diagram: MessageDiagram, _ layout: DiagramLayout) -> ScreenPart {
    let shown: [Client] = world.clients.filter { layout.y(.client($0.id)) != nil }
    return ScreenPart(
      "clients", layout.clientNamesRegion,
      hitTest: { position in
        shown.first { layout.y(.client($0.id)) == position.y }.map { .client($0.id) }
      }
    ) { buffer in
      for client in shown {
        let row: Region = layout.labelRegion(.client(client.id))
        scene.putLines(&buffer, [clientLabel(client, diagram, width: row.columns)], in: row)
      }
    }
  }

  /// At a stop, only the logs say how far a replica has come.
  private func replicaLabel(_ id: ReplicaID, _ layout: DiagramLayout) -> ScreenPart {
    let area: Region = layout.labelRegion(.replica(id))
    return ScreenPart("\(id)", area, hitTest: { _ in .replica(id) }) {
      let isUnusual: Bool = world.isCrashed(id) || world.isFaulty(id) || !world.members.contains(id)
      let label: [Span] =
        !scene.followsScript
        ? DiagramDrawing(scene: scene).laneLabel(of: id, scene.focusedSequence, width: area.columns)
        : [
          isUnusual
            ? scene.title(id, width: area.columns) : scene.markedName(id, width: area.columns)
        ]
      scene.putLines(&$0, [label], in: area)
    }
  }

  /// Returns whether the diagram shows an answered request of a client that has sent another since.
  private func hasMovedOnFromFocus(_ client: Client) -> Bool {
    guard let name = scene.focus.request, name.client == client.id, !hasAcceptedWrongResult(client)
    else { return false }
    return name.timestamp < client.lastTimestamp && client.hasResult(for: name.timestamp)
  }

  /// Says how many replies a waiting client has; the longest wording comes first.
  ///
  /// Replies with different results do not add up to a quorum, so they get no count.
  private func replyCountLabels(of client: Client) -> [String] {
    let count: Int = world.replyVotes(at: client).receivedCount
    let haveSameResult = client.replies.allSatisfy { $0.hasSameResult(as: client.replies[0]) }
    guard count > 0, haveSameResult else { return ["waits"] }
    let replies: String = pluralised(count, "reply")
    return ["has \(replies)", replies]
  }

  /// Returns the wordings of what a client waits for or has received, longest first.
  private func statuses(of client: Client) -> [[Span]] {
    let statuses: [[Span]]
    if let timer = pointedRetryTimer(of: client) {
      let countdown: String = scene.countdown(to: timer.due)
      statuses = ["resends in \(countdown)", "timer \(countdown)", countdown].map { [Span($0)] }
    } else if hasMovedOnFromFocus(client) {
      statuses = [[Span("is answered", .success)]]
    } else if world.hasOnlyDigests(at: client) {
      statuses = ["has digests only", "has digests"].map { [Span($0, Style(.notice))] }
    } else if !client.pipelinedRequests.isEmpty {
      let count: Int = client.unansweredRequests.count
      statuses = ["awaits \(count) results", "awaits \(count)"].map { [Span($0)] }
    } else if client.outstandingRequest != nil {
      statuses = replyCountLabels(of: client).map { [Span($0)] }
    } else if let reply = client.lastAcceptedReply {
      let isWrong: Bool = hasAcceptedWrongResult(client)
      let style: Style = isWrong ? .fault : .success
      let result: String =
        "got " + quoted(reply.result) + (isWrong ? " " + text(glyphs.log.violation) : "")
      statuses = [result, isWrong ? "is deceived" : "is answered"].map { [Span($0, style)] }
    } else {
      statuses = []
    }
    return statuses
  }

  func clientLabel(_ client: Client, _ diagram: MessageDiagram, width: Int) -> [Span] {
    let isHighlighted: Bool = scene.highlights.includes(node: .client(client.id))
    let statuses: [[Span]] = statuses(of: client).map { $0.highlighted(if: isHighlighted) }
    let name: Span = scene.nameLabel(of: client.id).highlighted(if: isHighlighted)
    let shortName: Span = Span("\(client.id)", name.style)
    guard scene.followsScript else {
      // Where only one fits, what the client has received matters more than its view.
      let view: Span = scene.viewLabel(of: client)
      let labels: [[Span]] = statuses.flatMap { [[name, view] + $0, [name] + $0] }
      return firstFitting(width, labels + [[name, view], [shortName]])
    }
    let letters: [[Span]] = [width, name.columns + 2].map {
      [shortName]
        + DiagramDrawing(scene: scene).requestLetter(of: client.id, in: diagram, width: $0)
    }
    let isPointedAt: Bool = scene.pointedItems.includes(node: .client(client.id))
    guard isPointedAt || hasAcceptedWrongResult(client) else { return letters[0] }
    let labels: [[Span]] = statuses.flatMap { status in
      (letters + [[shortName]]).map { $0 + [" "] + status }
    }
    return firstFitting(width, labels + [letters[0]])
  }
}
