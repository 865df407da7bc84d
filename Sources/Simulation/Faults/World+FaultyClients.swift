internal import PBFT

extension World {
  /// Sends a REQUEST or READ on behalf of a faulty client.
  ///
  /// Depending on `fault`, the message may be altered, redirected, delayed or withheld.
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
    // A fault that redirects requests must know whether this one also goes to the other replicas. A
    // retry does. A first attempt does so only with the optimisations of §5.1, for example if it is
    // read-only.
    let originalRequest: ClientFault.OriginalRequest = ClientFault.OriginalRequest(
      request: request, to: replica,
      isBroadcast: client.retryCount > 0 || (isBroadcast && settings.hasOptimisations),
      primary: latestPrimary)
    let requestsToSend: [ClientFault.OutgoingRequest] = fault.requestsToSend(
      insteadOf: originalRequest, from: client)
    if requestsToSend.isEmpty {
      lastMessageID += 1
      let messageID = lastMessageID
      emit(.drop(id: messageID, message, from: .client(id), to: to, .withheld), &traceEvents)
      recordDeviation(.withheld, by: [.misbehaveClient(id, fault)], after: messageID - 1)
    }
    for outgoing in requestsToSend {
      let outgoingMessage: Message =
        originalRead == nil && !outgoing.forcesReadOnly
        ? .request(outgoing.request)
        : .read(
          ReadRequest(outgoing.request, wantsFullReplies: originalRead?.wantsFullReplies ?? false))
      let previousID: Int = lastMessageID
      transmit(
        outgoingMessage, from: .client(id), to: .replica(outgoing.to), after: outgoing.delay,
        &traceEvents)
      let change: Deviation.Kind? = [OutgoingMessage(outgoingMessage, after: outgoing.delay)]
        .deviation(at: 0, from: message)
      recordDeviation(
        change ?? (fault == .impatient ? .repeated : outgoing.to == replica ? nil : .added),
        by: [.misbehaveClient(id, fault)], after: previousID)
    }
  }

  /// The primary of the highest view in which a correct replica is active.
  ///
  /// If no correct replica is active in the current membership epoch yet, this is the primary of
  /// that epoch's view 0.
  private var latestPrimary: ReplicaID {
    let firstView: View = View(0, in: members.epoch)
    let views: [View] = correctReplicas.compactMap(viewStatus).filter(\.isActive).map(\.view)
    return settings.primary(of: max(firstView, views.max() ?? firstView))
  }
}
