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
      // What a backup relays after a view change is an old request, so a client's own comes first.
      if !deliver(
        newRequests(to: primary).filter { $0.from == $0.message.author }, until: isProposed)
      {
        let client: ClientID = try sendRequest(for: next, to: primary)
        guard deliver(newRequests(of: client, to: primary), until: isProposed) else {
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

  private func newRequests(of client: ClientID? = nil, to primary: ReplicaID) -> [Envelope] {
    messages(.request, to: .replica(primary)).filter {
      guard case .request(let request) = $0.message else { return false }
      return request.client == client ?? request.client && isNew(request, to: primary)
    }
  }

  /// Makes a client send a request that the primary has not proposed, and returns that client.
  private func sendRequest(for n: SequenceNumber, to primary: ReplicaID) throws(CommandError)
    -> ClientID
  {
    let clients: [Client] = plan.world.clients.filter { !$0.id.isAdministrator }
    func hasRequest(_ client: Client, newTo replicas: [ReplicaID]) -> Bool {
      client.outstandingRequest.map { request in replicas.allSatisfy { isNew(request, to: $0) } }
        == true
    }
    let preferences: [(Client) -> Bool] = [
      { hasRequest($0, newTo: self.plan.world.machines) }, { $0.outstandingRequest == nil },
      { hasRequest($0, newTo: [primary]) }, deliverResult,
      { $0.queue.isEmpty && self.plan.world.settings.maxOutstanding > 1 },
    ]
    var ready: Client?
    for isReady in preferences where ready == nil { ready = clients.first(where: isReady) }
    guard let id = ready?.id else {
      throw CommandError(
        "no client is free to send a request for seq \(n.number): each waits for a result",
        help: "execute a request first, or start again with `set clients=\(clients.count + 1)`")
    }
    if !hasRequest(plan.world.clients[id.index], newTo: [primary]) {
      try add(plan.world.newRequests(of: [id])[0])
    }
    // A client that does not know the new primary reaches it by sending to all replicas.
    if newRequests(of: id, to: primary).isEmpty { try add(.fire(.client(id), .retry)) }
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
