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
    var firstMACFailure: Reason?
    for envelope in inFlight
    where envelope.to == to && envelope.message.kind == kind && envelope.message.author == from
      && matches(envelope.message)
    {
      guard let reason = whyMACRejected(envelope.message, from: envelope.from, to: to) else {
        guard isSent, let message, message != envelope.message, case .replica(let sender) = from
        else { return waitingForDelivery(envelope) }
        return blockedByFault(of: sender, kind, for: n, message, to: to)
          ?? waitingForDelivery(envelope)
      }
      firstMACFailure = firstMACFailure ?? reason
    }
    if let firstMACFailure { return firstMACFailure }
    guard isSent else { return blockedByCrash(of: from) ?? unsent(&self) }
    return whyUndelivered(kind, from, to, message, for: n, resend: { whyNotResent(to, from) })
  }

  /// Explains a message that was sent, but is neither in flight nor stored.
  func whyUndelivered(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ message: Message? = nil,
    for n: SequenceNumber? = nil, resend: () -> Reason
  ) -> Reason {
    let fact: Reason.Fact = absence(of: expected(kind, from, to, message, for: n))
    let linkFault: Reason? = blockedByLinkFault(kind, from, to, message, for: n)
    // A message that no fault has stopped was delivered, and was on the disk.
    if case .replica(let id) = to, world.hasAmnesia(id), case .replica(let sender) = from,
      world.firstActiveFault(of: sender) == nil, linkFault == nil,
      case .message(_, _, _, .copy(.unknown, _)) = fact
    {
      return Reason(.lostDisk(id), [blockedByCrash(of: from) ?? resend()])
    }
    if case .replica(let sender) = from,
      let senderFault = blockedByCrash(of: from)
        ?? blockedByFault(of: sender, kind, for: n, message, to: to)
    {
      // If something else has stopped the message, the sender's fault only prevents a resend.
      if let linkFault, linkFault.isLossOnLink {
        return Reason(linkFault.fact, remedy: linkFault.remedy, [senderFault])
      }
      return switch fact {
      case .message(_, _, _, .copy(.unknown, _)): senderFault
      case .message(_, _, _, .copy(.gone, _)): Reason(fact, [senderFault])
      default: world.isCrashed(sender) ? Reason(fact, [senderFault]) : senderFault
      }
    }
    if let linkFault, !linkFault.isPossibleLoss { return linkFault }
    if case .message(_, _, _, .copy(.judged(let result), _)) = fact, result.rule == .keyCurrent,
      let lostKey = blockedByLinkFault(.newKey, to, from), lostKey.isLossOnLink
    {
      return Reason(fact, [lostKey])
    }
    return message.flatMap { whyMACRejected($0, from: from, to: to) }
      ?? Reason(fact, [linkFault ?? resend()])
  }

  /// Explains what has stopped, or would stop, a message that may not have been sent yet.
  ///
  /// Give `view` only if the recipient is known to lack that view's message, because a single loss
  /// then counts too.
  func whyBlocked(_ kind: Message.Kind, _ from: ReplicaID, _ to: ReplicaID, in view: View? = nil)
    -> Reason?
  {
    let message: ExpectedMessage = ExpectedMessage(
      kind, from: .replica(from), to: .replica(to), view: view)
    let failure: DeliveryFailure = world.lastFailure(of: message) ?? .unknown
    if failure == .lost(.withheld), let fault = blockedByFault(of: from, kind, to: message.to) {
      return fault
    }
    let linkFault: Reason? = blockedByLinkFault(kind, message.from, message.to)
    guard linkFault?.isPossibleLoss != false, view != nil, failure != .unknown,
      !inFlight.contains(where: {
        ($0.from, $0.to, $0.message.kind) == (message.from, message.to, kind)
      })
    else { return linkFault }
    return Reason(absence(of: message), linkFault.map { [$0] } ?? [])
  }

  private func blockedByCrash(of node: Principal) -> Reason? {
    if case .replica(let id) = node, world.isCrashed(id) { blockedByCrash(id) } else { nil }
  }

  /// Identifies a message as exactly as it is known.
  func expected(
    _ kind: Message.Kind, _ from: Principal, _ to: Principal, _ message: Message? = nil,
    for n: SequenceNumber? = nil
  ) -> ExpectedMessage {
    message.map { ExpectedMessage($0, from: from, to: to) }
      // A PREPARE-OK also acknowledges all lower sequence numbers.
      ?? ExpectedMessage(
        kind, from: from, to: to, sequence: kind == .prepareOk ? nil : n,
        request: request.map(RequestName.init))
  }

  /// Returns whether a copy of the message is known to have been lost or rejected.
  func hasFailed(_ message: ExpectedMessage) -> Bool {
    world.lastFailure(of: message) ?? .unknown != .unknown
  }

  /// Describes a message that is neither in flight nor stored.
  ///
  /// If it was not lost or rejected, the recipient may have ignored it or forgotten it in a restart.
  func absence(of message: ExpectedMessage) -> Reason.Fact {
    let status: DeliveryStatus =
      switch world.lastFailure(of: message) {
      case .lost(.withheld): .lost(.withheld)
      case .lost: .gone
      case .rejected(let result): .judged(result)
      case .unknown, nil: .unknown
      }
    return .message(message.kind, from: message.from, to: message.to, .copy(status, id: nil))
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

  /// Explains why a lost message has not been resent yet.
  ///
  /// `responder` resends only when `requester` asks. A replica asks by sending STATUS, and a client
  /// asks by retrying its request.
  func whyNotResent(_ requester: Principal, _ responder: Principal) -> Reason {
    let timerName: TimerName = if case .client = requester { .retry } else { .resend }
    let kind: Message.Kind = if case .client = requester { .request } else { .status }
    if let reason = blockedByCrash(of: requester) { return reason }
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
    return whyNotFired(requester, timerName)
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
      (blockedByLinkFault(.request, from, to, .request(request)).map { [$0] } ?? [])
      + invalidMACCauses(of: request, at: [id])
    guard faults.allSatisfy(\.isPossibleLoss),
      !world.nonPBFTWaitingRequests(at: id).contains(request)
    else { return faults }
    let message: ExpectedMessage = ExpectedMessage(.request(request), from: from, to: to)
    // The first copy goes only to the replica that the client believes to be the primary (§4.1).
    let isFirstRecipient: Bool =
      client.retryCount == 0 && !world.isFaulty(client.id)
      && client.view == world.summary(of: id).view
      && client.settings.primary(of: client.view) == id
    return isFirstRecipient || hasFailed(message)
      ? [Reason(absence(of: message), faults)] : faults
  }
}
