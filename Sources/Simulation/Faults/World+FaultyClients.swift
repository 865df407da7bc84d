internal import PBFT

/// Sending the messages of faulty clients.
extension World {
  /// Sends the messages that a faulty client's fault produces in place of a correct REQUEST or
  /// READ.
  mutating func sendFromFaultyClient(
    _ message: Message, _ fault: ClientFault, from id: ClientID, to: Principal, isBroadcast: Bool,
    _ traceEvents: inout [TraceEvent]
  ) {
    let (request, originalRead): (Request, ReadRequest?)
    switch message {
    case .request(let ordinaryRequest): (request, originalRead) = (ordinaryRequest, nil)
    case .read(let readRequest): (request, originalRead) = (readRequest.request, readRequest)
    default: return
    }
    guard case .replica(let replica) = to else { return }
    let client: Client = clients[id.index]
    // A client normally broadcasts only when it retries. With the optimisations of §5.1, it also
    // broadcasts the first transmission of a read-only request or of a request for full replies.
    let original: ClientFault.OriginalRequest = ClientFault.OriginalRequest(
      request: request, to: replica,
      isBroadcast: client.retryCount > 0 || (isBroadcast && settings.hasOptimisations),
      primary: latestPrimary)
    let requestsToSend: [ClientFault.OutgoingRequest] = fault.outgoing(original, from: client)
    if requestsToSend.isEmpty {
      lastMessageID += 1
      let messageID = lastMessageID
      emit(.drop(id: messageID, message, from: .client(id), to: to, .withheld), &traceEvents)
    }
    for outgoing in requestsToSend {
      let substitute: Message =
        originalRead == nil && !outgoing.isRead
        ? .request(outgoing.request)
        : .read(
          ReadRequest(outgoing.request, wantsFullReplies: originalRead?.wantsFullReplies ?? false))
      transmit(
        substitute, from: .client(id), to: .replica(outgoing.to), after: outgoing.delay,
        &traceEvents)
    }
  }

  /// The primary of the latest view in which a correct replica is active, under the current
  /// membership.
  private var latestPrimary: ReplicaID {
    let firstView: View = View(0, in: members.epoch)
    let views: [View] = correctReplicas.compactMap(viewStatus).filter(\.isActive).map(\.view)
    return settings.primary(of: max(firstView, views.max() ?? firstView))
  }
}
