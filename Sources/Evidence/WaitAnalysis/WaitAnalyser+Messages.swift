internal import PBFT
internal import Simulation

/// Explains what has happened to a message that its recipient lacks.
extension WaitAnalyser {
  /// Explains why an expected message has not arrived.
  ///
  /// The closure `unsent` explains why the message was never sent. It is not called if the sender
  /// has crashed.
  mutating func whyMissing(
    _ kind: Message.Kind, for n: SequenceNumber? = nil, from: Principal, to: Principal,
    isSent: Bool, _ message: Message? = nil,
    where matches: (Message) -> Bool, unsent: (inout Self) -> Reason
  ) -> Reason {
    var byzantineCause: Reason?
    if isSent, case .replica(let sender) = from {
      byzantineCause = blockedByFault(of: sender, kind, for: n, message, to: to)
    }
    var firstMACFailure: Reason?
    for envelope in inFlight
    where envelope.to == to && envelope.message.kind == kind && envelope.message.author == from
      && matches(envelope.message)
    {
      guard let reason = whyMACRejected(envelope.message, from: envelope.from, to: to) else {
        let isAltered: Bool = message.map { $0 != envelope.message } ?? false
        return (isAltered ? byzantineCause : nil) ?? waitingForDelivery(envelope)
      }
      firstMACFailure = firstMACFailure ?? reason
    }
    if let firstMACFailure { return firstMACFailure }
    if case .replica(let sender) = from, world.isCrashed(sender) { return blockedByCrash(sender) }
    guard isSent else { return unsent(&self) }
    if let byzantineCause { return byzantineCause }
    if let reason = blockedByLinkFault(kind, from, to, message, for: n) { return reason }
    if let message, let reason = whyMACRejected(message, from: from, to: to) { return reason }
    if let message, let result = rejection(of: message, from, to) {
      return Reason(
        .message(kind, from: from, to: to, .copy(.judged(result), id: nil)),
        [whyNotResent(to, from)])
    }
    return Reason(
      absence(of: kind, for: n ?? message?.sequence, from: from, to: to), [whyNotResent(to, from)])
  }

  /// Describes a message that is neither in flight nor stored, and calls it lost only if one was.
  ///
  /// The recipient may also have ignored it, or have forgotten it in a restart.
  func absence(of kind: Message.Kind, for n: SequenceNumber? = nil, from: Principal, to: Principal)
    -> Reason.Fact
  {
    let pattern: LinkPattern = LinkPattern(
      from: from, to: to, only: MessageFilter(kind, numbers: n.map { $0...$0 }))
    return .message(
      kind, from: from, to: to, .copy(world.mayHaveLost(pattern) ? .gone : .unknown, id: nil))
  }

  /// Returns an in-flight REQUEST that carries `request` to a replica, ignoring those with an
  /// invalid MAC.
  func inFlightMessage(of request: Request, to id: ReplicaID) -> Envelope? {
    inFlight.first {
      guard $0.to == .replica(id), case .request(let sentRequest) = $0.message else { return false }
      return isSameRequest(sentRequest, request)
        && (sentRequest.isAuthentic(for: id) || !world.settings.requestsUseMACs)
    }
  }

  /// Returns a `Reason` that says a message is in flight or held back, with the command that gets
  /// it delivered.
  func waitingForDelivery(_ envelope: Envelope) -> Reason {
    let link = LinkPattern(from: envelope.from, to: envelope.to)
    // A forwarded vote is still its author's, but a relayed request takes another way than the client's.
    let sender: Principal =
      envelope.message.kind == .request ? envelope.from : envelope.message.author
    func makeReason(_ status: DeliveryStatus, _ remedy: Command) -> Reason {
      Reason(
        .message(
          envelope.message.kind, from: sender, to: envelope.to,
          .copy(status, id: envelope.id)),
        remedy: remedy)
    }
    if let due = envelope.due {
      return makeReason(.onItsWay(arrives: due), commandToRun(until: due))
    }
    return envelope.isHeldByLinkFault
      ? Reason(
        .message(
          envelope.message.kind, from: envelope.from, to: envelope.to, .heldOnLink(id: envelope.id)),
        remedy: .heal(link))
      : makeReason(.held, .release(.number(envelope.id)))
  }

  /// Explains how the network blocks a message: the nodes are not connected, or their link is cut
  /// or lossy.
  ///
  /// Returns nil if none of these applies. If `message` is nil, the link's faults are matched by
  /// `kind`, `n` and the sender's view.
  func blockedByLinkFault(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ message: Message? = nil,
    for n: SequenceNumber? = nil
  ) -> Reason? {
    var view: View?
    if case .replica(let id) = from, kind != .checkpoint,
      [.propose, .vote, .elect, .tell].contains(kind.role(in: world.settings.protocol))
    {
      view = world.viewStatus(of: id)?.view
    }
    let faultEffects =
      message.map { world.links.faultEffects(for: $0, on: Link(from, to)) }
      ?? world.links.faultEffects(for: kind, view, n, on: Link(from, to))
    if let disconnectionReason = whyDisconnected(from, to) { return disconnectionReason }
    let linkState = world.links.state(of: Link(from, to))
    guard faultEffects.isCut || faultEffects.lossPercent > 0 else { return nil }
    let problem: Reason.DeliveryProblem
    if !world.mayHaveLost(LinkPattern(from: from, to: to, only: MessageFilter(kind))) {
      problem = .faultyLink(isCut: faultEffects.isCut)
    } else if faultEffects.isCut {
      problem = .cut(ofSome: !linkState.isCut)
    } else {
      problem = .lossy(
        percent: faultEffects.lossPercent,
        ofSome: linkState.lossPercent != faultEffects.lossPercent)
    }
    return Reason(
      .message(kind, from: from, to: to, problem), remedy: .heal(LinkPattern(from: from, to: to)))
  }

  /// Explains why two nodes are not connected; nil if they are.
  ///
  /// A Byzantine replica can run as two copies, each with its own peers. Only connections to the
  /// examined copy count here.
  func whyDisconnected(_ first: Principal, _ second: Principal) -> Reason? {
    for (endpoint, peer) in [(first, second), (second, first)] {
      guard case .replica(let replica) = endpoint,
        !world.isConnected(peer, to: replica, isTwin: secondCopies.contains(replica))
      else {
        continue
      }
      return Reason(.apart(replica, peer), remedy: .twin(replica, []))
    }
    return nil
  }

  /// Returns the recipient's reason for rejecting `message`, found by delivering the message to a
  /// scratch copy of the recipient.
  ///
  /// Returns nil if the message is not rejected or the recipient is not a PBFT replica.
  private func rejection(of message: Message, _ from: Principal, _ to: Principal) -> RuleResult? {
    guard case .replica(let recipient) = to, var scratchReplica = world.pbftReplica(recipient)
    else {
      return nil
    }
    var effects: [Effect] = []
    let result = scratchReplica.receive(message, over: from, into: &effects)
    return result.verdict == .refused ? result : nil
  }

  /// Explains why a lost message has not been resent yet.
  ///
  /// `responder` resends only when `requester` asks. A replica asks by sending STATUS, and a client
  /// asks by retrying its request.
  func whyNotResent(_ requester: Principal, _ responder: Principal) -> Reason {
    let timerName: TimerName = if case .client = requester { .retry } else { .resend }
    let kind: Message.Kind = if case .client = requester { .request } else { .status }
    if case .replica(let replica) = requester, world.isCrashed(replica) {
      return blockedByCrash(replica)
    }
    if case .replica(let id) = requester, world.supports(.certificates),
      let reason = blockedByFault(of: id, .status, to: responder)
    {
      return reason
    }
    // A link fault may block the client's retry or the replica's STATUS. Only PBFT has STATUS
    // messages.
    if kind == .request || world.supports(.certificates),
      let reason = blockedByLinkFault(kind, requester, responder)
    {
      return reason
    }
    if let envelope = inFlight.first(where: {
      $0.from == requester && $0.to == responder && $0.message.kind == kind
    }) {
      return waitingForDelivery(envelope)
    }
    if timerName == .resend, world.rulesOff.contains(.resend) {
      return blockedByDisabledRule(.resend)
    }
    return waitingForTimer(requester, timerName)
      ?? Reason(.noTimer(requester, timerName, .unaware), remedy: .fire(requester, timerName))
  }

  /// Explains why a replica lacks a request: it is in flight, blocked by a fault, or not yet
  /// broadcast by the client (§4.1).
  func whyNotReceived(_ request: Request, at id: ReplicaID) -> [Reason] {
    let client: Principal = .client(request.client)
    if let envelope = inFlightMessage(of: request, to: id) { return [waitingForDelivery(envelope)] }
    let waitingForRetry =
      canReachAnyMember(client) ? waitingForTimer(client, .retry).map { [$0] } ?? [] : []
    return whyLost(request, to: id) + waitingForRetry
  }

  /// Explains why a request that is not in flight has not come straight from its client.
  ///
  /// The result is empty if the client has not sent it to this replica, and nothing would stop it.
  func whyLost(_ request: Request, to id: ReplicaID) -> [Reason] {
    let client: Client = world.clients[request.client.index]
    let (from, to): (Principal, Principal) = (.client(client.id), .replica(id))
    let faults: [Reason] =
      (blockedByLinkFault(.request, from, to).map { [$0] } ?? [])
      + invalidMACCauses(of: request, at: [id])
    // The first copy goes only to the replica that the client believes to be the primary (§4.1).
    guard faults.isEmpty, client.retryCount == 0, !world.isFaulty(client.id),
      client.view == world.summary(of: id).view,
      client.settings.primary(of: client.view) == id,
      world.nonPBFTWaitingRequests(at: id).allSatisfy({ $0 != request })
    else { return faults }
    return [Reason(absence(of: .request, from: from, to: to))]
  }
}
