internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the status row below the logs, where there is no diagram.
///
/// The left side shows the clients' requests or results. The right side counts the messages in
/// flight or, at a stop, those that it points at.
extension ClusterDrawing {
  func drawClients(_ buffer: inout CellBuffer, _ region: Region) {
    let row: Region = region.inset(horizontally: 1)
    guard row.rows > 0 else { return }
    let messages: [Span] = pointedMessages(width: row.columns)
    let clientSpans: [Span] = clientItems(width: row.columns - messages.columns).flatMap(\.spans)
    scene.putLines(&buffer, [clientSpans], in: row.inset(right: messages.columns))
    scene.putLines(
      &buffer, [messages], in: clientSpans.isEmpty ? row : row.split(right: messages.columns).right)
    guard !scene.inFlight.isEmpty, messages.isEmpty, !scene.followsScript else { return }
    let inFlightKinds: [Message.Kind] = scene.inFlight.map(\.message.kind)
    let kindCountLabels: [[Span]] = inFlightKinds.uniqued().map { kind in
      [Span("\(inFlightKinds.count { $0 == kind }) \(kind.rawValue)", Style(Role(kind)))]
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

  /// Counts the messages that the lesson points at.
  private func pointedMessages(width: Int) -> [Span] {
    let wordings: [[Span]] = [true, false].map { namesEnds in
      let labels: [[Span]] = scene.pointedItems.sentPatterns.compactMap { pattern in
        scene.countLabel(of: pattern, namesEnds: namesEnds).map {
          [$0.highlighted(if: scene.highlights.includes(.sent(pattern)))]
        }
      }
      return Array(labels.joined(separator: ["  "]))
    }
    return firstFitting(width * 2 / 3, wordings)
  }

  private typealias ClientItem = (id: ClientID?, spans: [Span])

  /// Returns as many of the active clients as fit, and in any case those that are selected or pointed at.
  private func clientItems(width: Int) -> [ClientItem] {
    let pointed: [Client] = world.clients.filter {
      scene.pointedItems.includes(node: .client($0.id)) || scene.cursor.client == $0.id
    }
    let active: [Client] =
      scene.followsScript
      ? pointed
      : world.clients.filter { $0.outstandingRequest != nil }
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

  func client(at position: Position, _ region: Region) -> ClientID? {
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
      [scene.nameLabel(of: client.id), scene.viewLabel(of: client)]
      + clientStatusSpans(client, isLong: isLong)
    if let timer = pointedRetryTimer(of: client) {
      line.append(Span(", resends in \(scene.countdown(to: timer.due))"))
    }
    return line.highlighted(if: scene.highlights.includes(node: node))
  }

  /// Returns the client's running timer if the lesson points at it.
  func pointedRetryTimer(of client: Client) -> PendingTimer? {
    let node: Principal = .client(client.id)
    guard scene.pointedItems.includes(.timer(node, .retry)) else { return nil }
    return scene.pendingTimers.first { $0.owner == node }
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
