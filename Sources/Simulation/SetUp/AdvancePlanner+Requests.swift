internal import PBFT

/// Brings the primary the requests for unused sequence numbers (§4.1).
extension AdvancePlanner {
  func propose(upTo n: SequenceNumber, at primary: ReplicaID) throws(CommandError) {
    while self[primary].nextSequence <= n {
      let next: SequenceNumber = self[primary].nextSequence
      let isProposed: () -> Bool = { self[primary].nextSequence > next }
      // A new primary proposes nothing until it has the requests that it has re-proposed.
      for slot in self[primary].log.slots where slot.prePrepare != nil && slot.batch == nil {
        try reach(.prePrepared, slot.sequence, at: primary)
      }
      guard isProposed() || self[primary].mayAssign(next) else {
        throw CommandError(
          "\(primary) does not assign seq \(next.number) yet",
          help: "let it execute seq \(self[primary].lastExecuted.next.number) first")
      }
      if !deliver(newRequests(to: primary), until: isProposed) {
        let client: ClientID = try sendRequest(for: next, to: primary)
        guard deliver(newRequests(to: primary), until: isProposed) else {
          throw CommandError("\(primary) does not get or does not propose \(client)'s request")
        }
      }
      if next < n {
        plan.moves.append(AdvancePlan.Move(replica: primary, phase: .prePrepared, sequence: next))
      }
    }
    guard hasReached(.prePrepared, n, at: primary) else {
      throw CommandError("\(primary) has no proposal for seq \(n.number), and has gone past it")
    }
  }

  private func isNew(_ request: Request, to primary: ReplicaID) -> Bool {
    !self[primary].state.replies.hasExecuted(request)
      && !self[primary].log.slots.contains { $0.batch?.requests.contains(request) == true }
  }

  private func newRequests(to primary: ReplicaID) -> [Envelope] {
    messages(.request, to: .replica(primary)).filter {
      if case .request(let request) = $0.message { isNew(request, to: primary) } else { false }
    }
  }

  /// Makes a client send a request that the primary has not proposed, and returns that client.
  private func sendRequest(for n: SequenceNumber, to primary: ReplicaID) throws(CommandError)
    -> ClientID
  {
    let clients: [Client] = plan.world.clients.filter { !$0.id.isAdministrator }
    let ready: Client? =
      clients.first { $0.outstandingRequest == nil }
      ?? clients.first { $0.outstandingRequest.map { isNew($0, to: primary) } == true }
      ?? clients.first { $0.queue.isEmpty && plan.world.settings.maxOutstanding > 1 }
      ?? clients.first(where: deliverResult)
    guard let id = ready?.id else {
      throw CommandError(
        "no client is free to send a request for seq \(n.number): each waits for a result",
        help: "execute a request first, or start again with `set clients=\(clients.count + 1)`")
    }
    if plan.world.clients[id.index].outstandingRequest.map({ isNew($0, to: primary) }) != true {
      try add(plan.world.newRequests(of: [id])[0])
    }
    // A client that does not know the new primary reaches it by sending to all replicas.
    if newRequests(to: primary).isEmpty { try add(.fire(.client(id), .retry)) }
    return id
  }

  /// Delivers a client's replies if they are enough for a result, and returns whether they are.
  private func deliverResult(to client: Client) -> Bool {
    let before: AdvancePlan = plan
    let replies: [Envelope] = messages(.reply, to: .client(client.id)).filter {
      guard case .reply(let reply) = $0.message else { return false }
      return reply.timestamp == client.outstandingRequest?.timestamp
    }
    let hasResult: Bool = deliver(replies) {
      plan.world.clients[client.id.index].outstandingRequest != client.outstandingRequest
    }
    if hasResult { plan.answeredClients.append(client.id) } else { plan = before }
    return hasResult
  }
}
