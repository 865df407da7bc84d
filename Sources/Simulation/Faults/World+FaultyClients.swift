internal import PBFT

/// Sending the messages of faulty clients.
extension World {
  /// Sends a faulty client's substitutes for a REQUEST or READ that the honest client code
  /// produced.
  mutating func sendFromFaultyClient(
    _ message: Message, _ fault: ClientFault, from id: ClientID, to: Principal, isBroadcast: Bool,
    _ traceEvents: inout [TraceEvent]
  ) {
    let (request, read): (Request, ReadRequest?)
    switch message {
    case .request(let ordered): (request, read) = (ordered, nil)
    case .read(let fast): (request, read) = (fast.request, fast)
    default: return
    }
    guard case .replica(let replica) = to else { return }
    let client: Client = clients[id.index]
    // A READ, and a request for full replies, go to all replicas before any timeout (§5.1).
    let original: ClientFault.Original = ClientFault.Original(
      request: request, to: replica,
      isToAll: client.retries > 0 || (isBroadcast && settings.hasOptimisations),
      primary: latestPrimary)
    let leaving: [ClientFault.OutgoingRequest] = fault.outgoing(original, from: client)
    if leaving.isEmpty {
      lastMessageID += 1
      let number = lastMessageID
      emit(.drop(id: number, message, from: .client(id), to: to, .withheld), &traceEvents)
    }
    for one in leaving {
      let substitute: Message =
        read == nil && !one.isRead
        ? .request(one.request)
        : .read(ReadRequest(one.request, wantsFullReplies: read?.wantsFullReplies ?? false))
      transmit(substitute, from: .client(id), to: .replica(one.to), after: one.late, &traceEvents)
    }
  }

  /// The primary of the latest view of this epoch that a correct replica is active in.
  private var latestPrimary: ReplicaID {
    let first: View = View(0, in: members.epoch)
    let views: [View] = correct.compactMap(viewStatus).filter(\.isActive).map(\.view)
    return settings.primary(of: max(first, views.max() ?? first))
  }
}
