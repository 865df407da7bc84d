internal import PBFT
internal import Simulation

/// Explains why no correct replica has executed a request.
extension WaitAnalyser {
  /// The highest view in which a quorum of the current members is active.
  ///
  /// A crashed replica counts too, if it was active in that view when it crashed.
  var highestViewWithQuorum: View? {
    var highestView: View?
    let views: [View] = members.compactMap { $0.isActive ? $0.view : nil }
    for view in views where view.epoch == world.members.epoch {
      let count = views.count { $0 == view }
      if count >= world.settings.voteThresholds.quorum, view > highestView ?? View(-1) {
        highestView = view
      }
    }
    return highestView
  }

  mutating func whyNotExecuted(_ request: Request) -> Reason {
    let lastSequenceOfEpoch: SequenceNumber? = world.pendingMembers?.since
    // If the old membership has executed its last sequence number, the request must wait for the
    // new membership to take over.
    if let lastSequenceOfEpoch, !world.rulesOff.contains(.oldVotesVoid),
      world.correctReplicas.contains(where: { world.lastExecuted(of: $0) >= lastSequenceOfEpoch })
    {
      return whyEpochHasNotEnded(at: lastSequenceOfEpoch)
    }
    guard let view = highestViewWithQuorum else { return whyNoActiveView() }
    let primary = pbftReplica(world.settings(of: view).primary(of: view))
    let correctReplicas: [Replica] = runningMembers.filter { !world.isFaulty($0.id) }
    if let (n, id) = mostAdvancedSlot(of: request, in: view, among: correctReplicas),
      let reason = whyGapRemains(below: n, at: pbftReplica(id))
        ?? whyNotReached(.executed, awaitedSequence(n, at: pbftReplica(id)), id)
    {
      return reason
    }
    if !world.isCrashed(primary.id), let reason = whyInEarlierEpoch(primary) { return reason }
    let proposalFault: ActiveFault.Behaviour? = faultBlockingProposal(of: request, by: primary)
    if proposalFault == nil,
      let reason = whyProposalIsInFlight(of: request, in: view, to: correctReplicas)
    {
      return reason
    }
    if let problem = primaryProblem(of: primary, in: view) ?? proposalFault.map({ .misbehaves($0) })
    {
      let remedy: Command? =
        switch problem {
        case .crashed: .restart(primary.id)
        case .misbehaves: .honest(primary.id)
        case .elsewhere, .recovering, .steppedDown: nil
        }
      return Reason(
        .primary(primary.id, view, problem), remedy: remedy,
        lostProposals(of: request, by: primary, to: correctReplicas)
          + whyNoViewChangeStarts(in: view, request))
    }
    if let reason = whyPending(request, afterProposalBy: primary) { return reason }
    guard primary.waitingRequests.contains(where: { isSameRequest($0.request, request) }) else {
      let missingRequestCauses = whyPrimaryLacksRequest(request, at: primary.id)
      let isProgressing = missingRequestCauses.contains(where: awaitsMessageOrTimer)
      return Reason(
        .requestMissing(RequestName(request), primary.id, view),
        isProgressing
          ? missingRequestCauses : missingRequestCauses + whyNoViewChangeStarts(in: view, request))
    }
    return whyNotProposed(primary)
  }

  /// Returns the PRE-PREPAREs that failed before the primary crashed.
  private mutating func lostProposals(
    of request: Request, by primary: Replica, to backups: [Replica]
  ) -> [Reason] {
    guard world.isCrashed(primary.id),
      let (n, _) = mostAdvancedSlot(of: request, in: primary.view, among: [primary])
    else { return [] }
    return backups.filter {
      $0.view == primary.view && $0.phase(of: n) == .empty && $0.lastExecuted < n
    }
    .map { whyNoPrePrepare(n, at: $0) }.filter { $0.fact.topic != .down }.map {
      Reason($0.fact, remedy: $0.remedy)
    }
  }

  /// Returns the fault that keeps the primary's proposal of a request from a backup.
  private func faultBlockingProposal(of request: Request, by primary: Replica) -> ActiveFault
    .Behaviour?
  {
    guard
      let slot = primary.log.slots.last(where: { isIncluded(request, in: $0.batch) }),
      let proposal = slot.prePrepare
    else { return nil }
    return members.filter { $0.id != primary.id }.compactMap {
      world.fault(of: primary.id, blocking: .prePrepare(proposal, slot.batch), to: .replica($0.id))
    }.first
  }

  /// Finds a PRE-PREPARE in flight, which counts whatever has happened to its sender since.
  private func whyProposalIsInFlight(of request: Request, in view: View, to backups: [Replica])
    -> Reason?
  {
    for envelope in inFlight {
      guard case .prePrepare(let proposal, let batch?) = envelope.message, proposal.view == view,
        proposal.replica == world.settings(of: view).primary(of: view),
        batch.requests.contains(request),
        let backup = backups.first(where: { envelope.to == .replica($0.id) }), backup.view == view,
        proposal.sequence > backup.lastExecuted, backup.phase(of: proposal.sequence) == .empty
      else { continue }
      return Reason(
        .notYet(backup.id, .prePrepared, proposal.sequence), [waitingForDelivery(envelope)])
    }
    return nil
  }

  /// Explains a request that only faulty replicas have logged, such as ones with a corrupt state.
  ///
  /// Returns nil if the primary has not proposed it.
  private mutating func whyPending(_ request: Request, afterProposalBy primary: Replica) -> Reason?
  {
    let executors: [ReplicaID] = members.filter {
      hasCommittedAndExecuted(request, $0)
    }.map(\.id)
    if executors.contains(primary.id), world.isFaulty(primary.id) {
      let client: Client = world.clients[request.client.index]
      return whyNoResult(
        request, client.waiting(for: request.timestamp) ?? client, finalExecutors: executors)
    }
    guard let (n, id) = mostAdvancedSlot(of: request, in: primary.view, among: [primary]) else {
      return nil
    }
    // A primary that has lost its disk reuses sequence numbers.
    let backupsAhead: [Replica] = runningMembers.filter {
      !world.isFaulty($0.id) && $0.lastExecuted >= n
    }
    guard backupsAhead.isEmpty || primary.phase(of: n) >= .prepared else {
      return Reason(
        .notYet(id, .prepared, n),
        (world.hasAmnesia(id) ? [Reason(.lostDisk(id))] : [])
          + backupsAhead.map { Reason(.votedOtherwise($0.id, n)) })
    }
    return whyNotReached(.executed, n, id)
  }

  /// A prepared request executes tentatively once the lower sequence numbers have committed (§5.1).
  private func awaitedSequence(_ n: SequenceNumber, at replica: Replica) -> SequenceNumber {
    world.settings.executesTentatively && replica.phase(of: n) == .prepared
      ? replica.lastExecuted.next : n
  }

  /// Explains a gap below `n` that the primary has left on purpose, and that no vote for `n` fills.
  private func whyGapRemains(below n: SequenceNumber, at replica: Replica) -> Reason? {
    let gap: SequenceNumber = replica.lastExecuted.next
    guard gap < n, replica.phase(of: gap) == .empty, replica.phase(of: n) < .committed else {
      return nil
    }
    var analyser: WaitAnalyser = self
    let reason: Reason = analyser.whyNoPrePrepare(gap, at: replica)
    return reason.fact.topic == .misbehaves
      ? Reason(.notYet(replica.id, .prePrepared, gap), [reason]) : nil
  }

  func primaryProblem(of primary: Replica, in view: View) -> Reason.PrimaryProblem? {
    if world.isCrashed(primary.id) { return .crashed }
    if primary.view != view || !primary.isActive {
      return .elsewhere(primary.view, isActive: primary.isActive)
    }
    return nil
  }

  /// Finds the replica that is closest to executing the request in `view`, and the request's
  /// sequence number there.
  ///
  /// Only replicas that have logged the request but not executed it are considered.
  private func mostAdvancedSlot(
    of request: Request, in view: View, among replicas: [Replica]
  ) -> (n: SequenceNumber, replica: ReplicaID)? {
    var mostAdvanced: (phase: Phase, n: SequenceNumber, replica: ReplicaID)?
    for replica in replicas where replica.view == view && replica.isActive {
      for slot in replica.log.slots
      where isIncluded(request, in: slot.batch)
        && slot.prePrepare != nil
        && slot.sequence > replica.lastExecuted
        && world.settings(at: slot.sequence).members.epoch == view.epoch
      {
        let phase = slot.phase(in: replica.settings)
        if phase > mostAdvanced?.phase ?? .empty
          || phase == mostAdvanced?.phase && slot.sequence < mostAdvanced?.n ?? .zero
        {
          mostAdvanced = (phase, slot.sequence, replica.id)
        }
      }
    }
    return mostAdvanced.map { ($0.n, $0.replica) }
  }

  /// Explains why a request has not reached the primary, either directly or through a backup.
  func whyPrimaryLacksRequest(_ request: Request, at primary: ReplicaID) -> [Reason] {
    let to = Principal.replica(primary)
    if let envelope = inFlightMessage(of: request, to: primary) {
      return [waitingForDelivery(envelope)]
    }
    var causes: [Reason] = whyLost(request, to: primary)
    for replica in runningMembers where replica.id != primary {
      guard replica.waitingRequests.contains(where: { isSameRequest($0.request, request) }) else {
        continue
      }
      if let linkFaultCause = blockedByLinkFault(
        .request, .replica(replica.id), to, .request(request))
      {
        causes.append(linkFaultCause)
      }
    }
    let client = Principal.client(request.client)
    if canReachAnyMember(client) || causes.isEmpty {
      causes.append(whyNotFired(client, .retry))
    }
    return causes
  }

  /// Explains why no view change has started yet (§4.4).
  ///
  /// For example, a timer has yet to expire, timeouts are disabled, or the backups have not
  /// received the request.
  mutating func whyNoViewChangeStarts(in view: View, _ request: Request) -> [Reason] {
    if let viewChangeTimerCause = earliestViewChangeTimerReason { return [viewChangeTimerCause] }
    let client = Principal.client(request.client)
    let backups = runningMembers.filter {
      $0.id != world.settings(of: view).primary(of: view) && $0.view == view && $0.isActive
    }
    let backupsWithoutRequest = backups.filter {
      !$0.waitingRequests.contains(where: { isSameRequest($0.request, request) })
    }
    guard !backupsWithoutRequest.isEmpty else {
      guard let firstBackup = backups.first else { return [] }
      return [whyNoViewChangeTimeout(of: firstBackup.id)]
    }
    var causes: [Reason] = backupsWithoutRequest.flatMap { whyNotReceived(request, at: $0.id) }
      .uniqued()
    if causes.isEmpty { causes = [whyNotFired(client, .retry)] }
    return [Reason(.nobodySuspects(backupsWithoutRequest.map(\.id)), causes)]
  }

  /// Explains why a primary has not proposed a request that it has received.
  ///
  /// For example, the primary may have reached the high watermark or may be fetching state.
  private mutating func whyNotProposed(_ primary: Replica) -> Reason {
    if primary.transfer != nil { return whyStateTransferIncomplete(primary) }
    if let slot = primary.log.slots.first(where: { $0.prePrepare != nil && $0.batch == nil }) {
      return whyOnlyDigestKnown(slot, at: primary)
    }
    let n = max(primary.lastAssigned, primary.lowWatermark).next
    if let lastSequenceOfEpoch = primary.pendingMembers?.since, n > lastSequenceOfEpoch {
      return whyEpochHasNotEnded(at: lastSequenceOfEpoch, seenFrom: primary.id)
    }
    if n > primary.highWatermark, !world.settings.ignoresHighWatermark {
      return Reason(
        .windowFull(primary.id, n, high: primary.highWatermark), whyNotStable(primary, forRoomAt: n)
      )
    }
    if n > primary.lastExecuted + world.settings.assignAhead,
      let reason = whyNotReached(.executed, primary.lastExecuted.next, primary.id)
    {
      return Reason(
        .flowControl(
          primary.id, n, executed: primary.lastExecuted, assignAhead: world.settings.assignAhead),
        [reason])
    }
    return Reason(
      .notProposed(primary.id, primary.view, n),
      [whyNotResent(.replica(primary.id), .replica(primary.id))])
  }

  private func isIncluded(_ request: Request, in batch: Batch?) -> Bool {
    guard let batch else { return false }
    return batch.requests.contains { isSameRequest($0, request) }
  }
}
