internal import PBFT
internal import Simulation

/// Explains why a client's request has not completed.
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
    // Replicas that have executed the request can reply even if they are partitioned from each
    // other.
    let needs: Thresholds = world.settings.needs
    let canAnswer: Bool =
      done.count >= (world.settings.needsReplyQuorum ? needs.quorum : needs.weak)
      || done.count + tentativeExecutors(of: request).count >= needs.quorum
    if !canAnswer, let blamed = blamingLinks(reason) { return blamed }
    // A view change cannot help if link faults block the hand-over to the next epoch.
    if reason.hasLinkFault, case .epochEnds = reason.fact { return reason }
    var more: [Reason] = []
    // Progress is not guaranteed without 2f + 1 running, non-Byzantine replicas, so list the
    // crashed ones.
    if running.count(where: { world.misbehaviour(of: $0.id) == nil }) < world.settings.needs.quorum
    {
      more = members.map(\.id).filter(world.isCrashed).map(down)
    }
    // If no awaited message is in flight, a view-change timeout may restore progress.
    if !isMoving(reason), let timer = earliestSuspicion { more.append(timer) }
    more = more.filter { !contains($0, in: reason) }
    return completed(Reason(reason.fact, remedy: reason.remedy, reason.causes + more))
  }

  private func isMoving(_ reason: Reason) -> Bool {
    if case .timer(.replica, .viewChange, _) = reason.fact { return true }
    return isComing(reason) || reason.causes.contains(where: isMoving)
  }

  /// Whether `reason` or any of its causes refers to a message in flight.
  func isComing(_ reason: Reason) -> Bool {
    if case .message(_, _, _, .copy(.onItsWay, _)) = reason.fact { return true }
    return reason.causes.contains(where: isComing)
  }

  private func contains(_ other: Reason, in reason: Reason) -> Bool {
    reason.fact == other.fact || reason.causes.contains { contains(other, in: $0) }
  }

  /// The reason for the view-change timer that fires first, or for the disabled timeout rule.
  var earliestSuspicion: Reason? {
    // With the timeout rule disabled, an expiring timer starts no view change (§4.4).
    if world.rulesOff.contains(.timeout) { return off(.timeout) }
    return pendingTimers.first { $0.name == .viewChange && !$0.isTwin }.flatMap {
      timer($0.owner, .viewChange)
    }
  }

  // MARK: Requests that some replica has executed

  /// Explains why the client lacks f + 1 matching replies to an executed request (§4.1).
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

  /// Returns the first in-flight REPLY to `request` that satisfies the predicate.
  func replyInFlight(to request: Request, where counts: (Reply) -> Bool = { _ in true })
    -> Envelope?
  {
    inFlight.first {
      guard case .reply(let reply) = $0.message else { return false }
      return $0.to == .client(request.client) && reply.timestamp == request.timestamp
        && counts(reply)
    }
  }

  // MARK: Requests that no replica has executed

  /// The highest view of the current epoch in which a quorum is active; crashed replicas count with
  /// their last view.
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
    // Once an epoch's last sequence number is executed, no view of that epoch can order the
    // request.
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

  /// Returns the request's sequence number in `view`, and the correct replica at which it has
  /// reached the latest phase.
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

  /// Explains why the primary has not received a request, from the client or relayed by a backup.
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

  /// Returns the timer that will start a view change, or explains why no backup's timer is running
  /// (§4.4).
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

  /// Explains why a primary has not proposed a request that it has received, such as a full window
  /// or a pending fetch.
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
