internal import PBFT
internal import Simulation

/// Why a client waits.
extension WaitAnalyser {
  mutating func whyWaits(_ request: Request, _ client: Client) -> Reason {
    self.request = request
    // A READ needs no agreement, so neither a view change nor the links between replicas matter.
    if client.isReading { return whyReadWaits(request, client) }
    let done = members.filter {
      !world.isFaulty($0.id)
        && $0.state.replies[request.client]?.hasExecuted(request.timestamp) == true
    }
    let reason: Reason =
      world.settings.hasOptimisations
      ? whyNoResult(request, client, done: done.map(\.id))
      : done.isEmpty ? whyNotExecuted(request) : whyNotAnswered(request, client, done.map(\.id))
    // Those that have executed it can answer, whatever keeps them apart.
    let needs: Thresholds = world.settings.needs
    let canAnswer: Bool =
      done.count >= (world.settings.needsReplyQuorum ? needs.quorum : needs.weak)
      || done.count + tentativeExecutors(of: request).count >= needs.quorum
    if !canAnswer, let blamed = blamingLinks(reason) { return blamed }
    // No view change repairs the links that a hand-over needs.
    if reason.hasLinkFault, case .epochEnds = reason.fact { return reason }
    var more: [Reason] = []
    // Without 2f + 1 that run and do as they should nothing is certain to go on.
    if running.count(where: { world.misbehaviour(of: $0.id) == nil }) < world.settings.needs.quorum
    {
      more = members.map(\.id).filter(world.isCrashed).map(down)
    }
    // While nothing is on its way a timer may go on.
    if !isMoving(reason), let timer = earliestSuspicion { more.append(timer) }
    more = more.filter { !contains($0, in: reason) }
    return completed(Reason(reason.fact, remedy: reason.remedy, reason.causes + more))
  }

  private func isMoving(_ reason: Reason) -> Bool {
    if case .timer(.replica, .viewChange, _) = reason.fact { return true }
    return isComing(reason) || reason.causes.contains(where: isMoving)
  }

  /// Whether a message that is missed is on its way.
  func isComing(_ reason: Reason) -> Bool {
    if case .message(_, _, _, .copy(.onItsWay, _)) = reason.fact { return true }
    return reason.causes.contains(where: isComing)
  }

  private func contains(_ other: Reason, in reason: Reason) -> Bool {
    reason.fact == other.fact || reason.causes.contains { contains(other, in: $0) }
  }

  /// The view-change timer that fires first.
  var earliestSuspicion: Reason? {
    // Without the rule nothing follows when it fires (§4.4).
    if world.rulesOff.contains(.timeout) { return off(.timeout) }
    return pendingTimers.first { $0.name == .viewChange && !$0.isTwin }.flatMap {
      timer($0.owner, .viewChange)
    }
  }

  // MARK: Executed somewhere

  /// It needs f + 1 equal replies (§4.1).
  private mutating func whyNotAnswered(
    _ request: Request, _ client: Client, _ done: [ReplicaID]
  ) -> Reason {
    let have = client.replies.map { reply in
      client.replies.count { $0.result == reply.result }
    }.max()
    let fact: Reason.Fact = .replies(
      client.id, have: have ?? 0, need: client.settings.needs.replies)
    if let reason = whyInEarlierEpoch(client, request) { return Reason(fact, [reason]) }
    var causes: [Reason] = []
    for id in world.members.replicas where !client.replies.contains(where: { $0.replica == id }) {
      if let reason = whyInEarlierEpoch(replica(id)) {
        causes.append(reason)
      } else if replica(id).state.replies[request.client]?.hasExecuted(request.timestamp) == true {
        causes.append(
          missing(
            .reply, from: .replica(id), to: .client(client.id), isSent: true,
            where: {
              if case .reply(let reply) = $0 { reply.timestamp == request.timestamp } else { false }
            }, unsent: { $0.down(id) }))
      } else if done.count < world.settings.needs.weak,
        let reason = whyNot(.executed, replica(id).lastExecuted.next, id)
      {
        causes.append(
          Reason(.notYet(id, .executed, replica(id).lastExecuted.next), [reason]))
      }
    }
    return Reason(fact, causes)
  }

  /// The first REPLY to this request that is on its way.
  func replyInFlight(to request: Request, where counts: (Reply) -> Bool = { _ in true })
    -> Envelope?
  {
    inFlight.first {
      guard case .reply(let reply) = $0.message else { return false }
      return $0.to == .client(request.client) && reply.timestamp == request.timestamp
        && counts(reply)
    }
  }

  // MARK: Executed nowhere

  /// The view in which a quorum works; one that is down is where it was.
  var workingView: View? {
    var best: View?
    let views: [View] = members.compactMap { $0.isActive ? $0.view : nil }
    for view in views where view.epoch == world.members.epoch {
      let count = views.count { $0 == view }
      if count >= world.settings.needs.quorum, view > best ?? View(-1) { best = view }
    }
    return best
  }

  mutating func whyNotExecuted(_ request: Request) -> Reason {
    let end: SequenceNumber? = world.pendingMembers?.since
    // Once the last number of an epoch is executed, no view of it can order the request.
    if let end, !world.rulesOff.contains(.oldVotesVoid),
      world.correct.contains(where: { world.lastExecuted(of: $0) >= end })
    {
      return whyEpochHasNotEnded(at: end)
    }
    guard let view = workingView else { return whyNoView() }
    let primary = replica(world.settings(of: view).primary(of: view))
    if let (n, id) = place(of: request, in: view), let reason = whyNot(.executed, n, id) {
      return reason
    }
    if !world.isCrashed(primary.id), let reason = whyInEarlierEpoch(primary) { return reason }
    if let trouble = trouble(of: primary, in: view) {
      let remedy: Command? =
        switch trouble {
        case .crashed: .restart(primary.id)
        case .misbehaves: .honest(primary.id)
        case .elsewhere, .recovering, .steppedDown: nil
        }
      return Reason(
        .primary(primary.id, view, trouble), remedy: remedy, suspicion(in: view, request))
    }
    guard primary.waiting.contains(where: { isSame($0.request, request) }) else {
      let fates = fates(of: request, at: primary.id)
      let isComing = fates.contains(where: isMoving)
      return Reason(
        .requestMissing(RequestName(request), primary.id, view),
        isComing ? fates : fates + suspicion(in: view, request))
    }
    return whyNotProposed(primary)
  }

  func trouble(of primary: Replica, in view: View) -> Reason.PrimaryProblem? {
    if world.isCrashed(primary.id) { return .crashed }
    if let misbehaviour = behaviour(of: primary.id, affecting: .prePrepare, .newView) {
      return .misbehaves(misbehaviour)
    }
    if primary.view != view || !primary.isActive {
      return .elsewhere(primary.view, isActive: primary.isActive)
    }
    return nil
  }

  /// The number that the request has in the view, and the replica that has come farthest with it.
  private func place(
    of request: Request, in view: View
  ) -> (n: SequenceNumber, replica: ReplicaID)? {
    var best: (phase: Phase, n: SequenceNumber, replica: ReplicaID)?
    for own in running where own.view == view && own.isActive && !world.isFaulty(own.id) {
      for slot in own.log.slots
      where slot.batch?.requests.contains(where: { isSame($0, request) }) == true
        && slot.prePrepare != nil
        && slot.sequence > own.lastExecuted
        && world.settings(at: slot.sequence).members.epoch == view.epoch
      {
        let phase = slot.phase(in: own.settings)
        if phase > best?.phase ?? .empty { best = (phase, slot.sequence, own.id) }
      }
    }
    return best.map { ($0.n, $0.replica) }
  }

  /// Where a request is that the primary should have.
  func fates(of request: Request, at primary: ReplicaID) -> [Reason] {
    let to = Principal.replica(primary)
    if let copy = copy(of: request, to: primary) { return [travelling(copy)] }
    var found: [Reason] = invalidMACs(of: request, at: [primary])
    if let fault = fault(.request, .client(request.client), to) { found.append(fault) }
    for own in running where own.id != primary {
      guard own.waiting.contains(where: { isSame($0.request, request) }) else { continue }
      if let fault = fault(.request, .replica(own.id), to) { found.append(fault) }
    }
    let client = Principal.client(request.client)
    if isHeard(client) || found.isEmpty {
      found.append(
        timer(client, .retry)
          ?? Reason(.noTimer(client, .retry, .unaware), remedy: .fire(client, .retry)))
    }
    return found
  }

  /// What leads to another primary: a backup's timer, or what keeps all of them from running (§4.4).
  mutating func suspicion(in view: View, _ request: Request) -> [Reason] {
    if let timer = earliestSuspicion { return [timer] }
    let client = Principal.client(request.client)
    let backups = running.filter {
      $0.id != world.settings(of: view).primary(of: view) && $0.view == view && $0.isActive
    }
    let without = backups.filter { !$0.waiting.contains(where: { isSame($0.request, request) }) }
    guard !without.isEmpty else {
      guard let first = backups.first else { return [] }
      return [suspicion(of: first.id)]
    }
    var causes: [Reason] = without.flatMap { arrival(of: request, at: $0.id) }.uniqued()
    if causes.isEmpty {
      causes = [Reason(.noTimer(client, .retry, .unaware), remedy: .fire(client, .retry))]
    }
    return [Reason(.nobodySuspects(without.map(\.id)), causes)]
  }

  /// A primary that has the request and has given it no number: flow control, or something to fetch.
  private mutating func whyNotProposed(_ primary: Replica) -> Reason {
    if primary.transfer != nil { return transferring(primary) }
    if let slot = primary.log.slots.first(where: { $0.prePrepare != nil && $0.batch == nil }) {
      return unknownRequests(slot, at: primary)
    }
    let n = max(primary.lastAssigned, primary.low).next
    if let end = primary.pendingMembers?.since, n > end {
      return whyEpochHasNotEnded(at: end, seenFrom: primary.id)
    }
    if n > primary.high {
      return Reason(
        .windowFull(primary.id, n, high: primary.high), whyNotStable(primary))
    }
    if n > primary.lastExecuted + world.settings.assignAhead,
      let reason = whyNot(.executed, primary.lastExecuted.next, primary.id)
    {
      return Reason(
        .flowControl(
          primary.id, n, executed: primary.lastExecuted, assignAhead: world.settings.assignAhead),
        [reason])
    }
    return Reason(
      .notProposed(primary.id, primary.view, n),
      [repair(.replica(primary.id), .replica(primary.id))])
  }
}
