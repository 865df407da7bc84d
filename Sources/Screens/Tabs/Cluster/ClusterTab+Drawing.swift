internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the Cluster tab: the log grid, a card or table row for each replica, and the clients.
///
/// A large screen adds the diagram or the network. On a small one, the diagram replaces the cards.
struct ClusterDrawing: Drawing {
  let scene: Scene
  var logScroll: LogScrollPosition?

  func clusterLayout(_ region: Region) -> ClusterLayout {
    let rowCount: Int = cardRowCount(region)
    let width: Int = region.columns / ((scene.totalReplicaCount + rowCount - 1) / rowCount) - 2
    let height: Int = minimumCardHeight(width: width)
    return ClusterLayout(
      region, scene,
      cards: display.isBigMode
        ? bigModeCards(region)
        : ClusterLayout.Cards(
          rowCount: rowCount, minimumHeight: height,
          usefulHeight: height + (scene.isInLesson ? 0 : 1)))
  }

  /// Whether the tab draws messages, in the diagram or in the network.
  var showsMessages: Bool {
    let layout: ClusterLayout = clusterLayout(BodyLayout(scene).tabContent)
    return !display.isZoomed && !(layout.lanesRegion.isEmpty && layout.diagramsRegion.isEmpty)
  }

  func cardRowCount(_ region: Region) -> Int {
    let count: Int = scene.totalReplicaCount
    let cardsPerRow: Int = max(region.columns / (count <= 5 ? 15 : 20), 1)
    return (count + cardsPerRow - 1) / cardsPerRow
  }

  func parts(_ bodyLayout: BodyLayout) -> [ScreenPart] {
    if display.isBigMode, !(display.isZoomed && scene.cursor.focus == .messages) {
      return bigModeParts(bodyLayout.tabContent)
        + InFlightListDrawing(scene: scene).parts(bodyLayout)
    }
    if display.isZoomed { return zoomedScreenParts(bodyLayout.tabContent) }
    let layout: ClusterLayout = clusterLayout(bodyLayout.tabContent)
    guard layout.lanesRegion.isEmpty else {
      return logGridParts(layout) + diagramParts(layout.lanesRegion, replacesCards: true)
        + InFlightListDrawing(scene: scene).parts(bodyLayout)
    }
    return partsAboveDiagram(layout) + diagramOrNetworkParts(layout.diagramsRegion)
      + InFlightListDrawing(scene: scene).parts(bodyLayout)
  }

  /// Returns the logs, the cards or the table, and the clients.
  func partsAboveDiagram(_ layout: ClusterLayout) -> [ScreenPart] {
    let replicaParts: [ScreenPart] =
      !layout.hasCards
      ? replicaRowParts(layout.replicasRegion, layout)
      : cards(in: layout).map { card in
        ScreenPart("\(card.id)", card.region, hitTest: { target(at: $0, in: card) }) {
          draw(&$0, card)
        }
      }
    return logGridParts(layout) + replicaParts + [
      ScreenPart(
        "clients", layout.clientsRegion,
        hitTest: { client(at: $0, layout.clientsRegion).map(ClickTarget.client) }
      ) { drawClients(&$0, layout.clientsRegion) }
    ]
  }

  func logGridParts(_ layout: ClusterLayout) -> [ScreenPart] {
    logGridParts(
      layout.foldedLogs ?? LogRows(unfolded: scene), in: layout.gridRegions,
      legend: layout.legendRegion, rowHeight: layout.gridRowHeight,
      showsNames: !layout.isGridBesideTable, keys: legendKeys(layout))
  }

  /// Returns the logs, divided between `gridRegions`, and the line that explains their symbols.
  func logGridParts(
    _ rows: LogRows, in gridRegions: [Region], legend legendRegion: Region, rowHeight: Int = 1,
    showsNames: Bool = true, keys: [(action: ClusterAction, meaning: String)] = []
  ) -> [ScreenPart] {
    let regions: [Region] = gridRegions.map { $0.inset(left: showsNames ? 1 : 0, right: 1) }
    guard let narrowest = regions.last else { return [] }
    let grid: LogGridDrawing = LogGridDrawing(
      scene, width: narrowest.columns, showsNames: showsNames, foldedNames: rows.foldedNames)
    let perGrid: Int = (rows.logs.count + regions.count - 1) / regions.count
    let legend: Region = legendRegion.inset(horizontally: 1)
    return regions.enumerated().map { index, region in
      grid.screenPart(
        region, logs: Array(rows.logs.dropFirst(index * perGrid).prefix(perGrid)),
        rowHeight: rowHeight)
    } + [
      ScreenPart("log legend", legend) {
        scene.putLines(&$0, [grid.legendLine(width: legend.columns, keys: keys)], in: legend)
      }
    ]
  }

  private func diagramOrNetworkParts(_ region: Region) -> [ScreenPart] {
    guard region.rows > 0 else { return [] }
    return display.prefersDiagram
      ? diagramParts(region, replacesCards: false)
      : [NetworkDrawing(scene: scene).screenPart("network", region)]
  }

  private func legendKeys(_ layout: ClusterLayout) -> [(action: ClusterAction, meaning: String)] {
    // The footer has the keys of an outcome.
    guard scene.tab == .cluster, scene.openOutcome == nil else { return [] }
    let other: String? =
      if layout.offersCardsOrDiagram {
        layout.lanesRegion.isEmpty ? "the diagram" : "details"
      } else {
        layout.diagramsRegion.isEmpty || !display.prefersDiagram ? nil : "the network"
      }
    return (other.map { [(.swapDiagram, "for \($0)")] } ?? []) + [
      (.moveInLog(1), "to select a cell")
    ]
  }
}

/// Draws the status row below the replicas.
///
/// The left side shows the clients' requests or results. The right side counts the messages in
/// flight.
extension ClusterDrawing {
  func drawClients(_ buffer: inout CellBuffer, _ region: Region) {
    let row: Region = region.inset(horizontally: 1)
    guard row.rows > 0 else { return }
    let clientSpans: [Span] = clientItems(width: row.columns).flatMap(\.spans)
    scene.putLines(&buffer, [clientSpans], in: row)
    guard !scene.inFlight.isEmpty else { return }
    let inFlightKinds: [Message.Kind] = scene.inFlight.map(\.message.kind)
    let kindCountLabels: [[Span]] = inFlightKinds.uniqued().map { kind in
      [
        Span("\(inFlightKinds.count { $0 == kind }) \(kind.rawValue)", Style(Role(kind)))
          .highlighted(
            if: scene.inFlight.allSatisfy {
              $0.message.kind != kind || scene.highlights.includes($0)
            })
      ]
    }
    let suffix: [Span] = [Span(" in flight", .muted)]
    buffer.put(
      firstFitting(
        row.columns - clientSpans.columns - 3,
        [
          kindCountLabels.joined(separator: [", "]) + suffix,
          [Span("\(scene.inFlight.count) messages", .muted)] + suffix,
          [Span("\(scene.inFlight.count)", .muted)] + suffix, [],
        ]),
      endingAt: row.endX, y: row.y)
  }

  private typealias ClientItem = (id: ClientID?, spans: [Span])

  /// Returns as many of the active clients as fit, and in any case those that are selected or pointed at.
  private func clientItems(width: Int) -> [ClientItem] {
    let pointed: [Client] = world.clients.filter {
      scene.pointedItems.includes(node: .client($0.id)) || scene.cursor.client == $0.id
    }
    let active: [Client] =
      world.clients.filter { $0.outstandingRequest != nil }
      + world.clients.filter {
        $0.outstandingRequest == nil
          && ($0.lastAcceptedReply != nil || pointed.map(\.id).contains($0.id))
      }
    let choices: [(clients: [Client], isLong: Bool)] =
      pointed.isEmpty
      ? (0...active.count).reversed().map { (Array(active.prefix($0)), false) }
      : [(pointed, true), (pointed, false)]
    var items: [ClientItem] = []
    for (clients, isLong) in [(active, true)] + choices {
      items = clients.sorted { $0.id < $1.id }.enumerated().map {
        ($1.id, ($0 == 0 ? [] : ["   "]) + clientLine($1, isLong: isLong))
      }
      if clients.count < active.count {
        let others: String =
          clients.isEmpty
          ? pluralised(active.count, "client")
          : "   " + pluralised(active.count - clients.count, "more client")
        items.append((nil, [Span(others, .muted)]))
      }
      if items.flatMap(\.spans).columns <= width - (pointed.isEmpty ? 24 : 0) { break }
    }
    return items
  }

  private func client(at position: Position, _ region: Region) -> ClientID? {
    var endX: Int = region.x + 1
    return clientItems(width: region.columns - 2).first {
      endX += $0.spans.columns
      return position.x < endX
    }?.id
  }

  /// Returns a client's name and status, and its timer if the lesson points at that.
  func clientLine(_ client: Client, isLong: Bool) -> [Span] {
    let node: Principal = .client(client.id)
    var line: [Span] =
      [scene.nameLabel(of: client.id)] + clientStatusSpans(client, isLong: isLong)
    if scene.pointedItems.includes(.timer(node, .retry)),
      let timer = scene.pendingTimers.first(where: { $0.owner == node })
    {
      line.append(Span(", resends in \(scene.countdown(to: timer.due))"))
    }
    return line.highlighted(if: scene.highlights.includes(node: node))
  }

  func hasAcceptedWrongResult(_ client: Client) -> Bool {
    guard let reply = client.lastAcceptedReply else { return false }
    return world.violations.contains {
      $0.acceptedResult != nil && $0.request == RequestName(client.id, reply.timestamp)
    }
  }

  /// Returns a text such as `1 of 2 replies`.
  private func replyCountText(of client: Client) -> String {
    let votes: VoteCount = world.replyVotes(at: client)
    let needed: String = scene.omits(.neededVotes) ? "?" : "\(votes.requiredCount)"
    return "\(votes.receivedCount) of \(needed) \(client.isReading ? "read " : "")replies"
  }

  private func clientStatusSpans(_ client: Client, isLong: Bool) -> [Span] {
    guard let request = client.outstandingRequest else {
      guard let reply = client.lastAcceptedReply else { return [Span("has sent nothing", .muted)] }
      let isWrong: Bool = hasAcceptedWrongResult(client)
      return [
        Span(isLong ? "got the result \"\(reply.result)\" " : "", Style(.client)),
        isWrong ? Span(text(glyphs.rejected), .fault) : Span(text(glyphs.done), .success),
      ]
    }
    return (world.proposedDigest(of: request).map { [scene.colouredLetter($0), " "] } ?? [])
      + [
        Span(isLong ? "wants to \(request.operation.phrase), and has " : "", Style(.client)),
        Span(replyCountText(of: client)),
        Span(world.hasOnlyDigests(at: client) ? " digests only" : "", Style(.notice)),
        Span(
          client.pipelinedRequests.isEmpty ? "" : " +\(client.pipelinedRequests.count) sent", .muted
        ),
        Span(client.queue.isEmpty ? "" : " +\(client.queue.count) queued", .muted),
      ]
  }
}
