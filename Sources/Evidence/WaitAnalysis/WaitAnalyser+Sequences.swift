internal import PBFT
internal import Simulation

/// Explains why a sequence number has not reached a milestone (phase) at a PBFT replica.
extension WaitAnalyser {
  /// Explains why sequence number `n` has not reached `milestone` at a replica.
  ///
  /// Returns nil if it has, or if the replica's stable checkpoint covers `n`.
  mutating func whyPBFTPhaseNotReached(
    _ milestone: Milestone, _ n: SequenceNumber, _ id: ReplicaID
  ) -> Reason? {
    let replica = pbftReplica(id)
    if n <= replica.lastExecuted || n <= replica.lowWatermark { return nil }
    let phase = replica.phase(of: n)
    if milestone == .prePrepared && phase >= .prePrepared { return nil }
    if milestone == .prepared && phase >= .prepared { return nil }
    if milestone == .committed && phase >= .committed { return nil }
    // Do not repeat an explanation that this analysis has already given.
    guard answeredInquiries.insert(.whyPhaseNotReached(milestone, n, id)).inserted else {
      return Reason(.notYet(id, milestone, n))
    }
    if world.isCrashed(id) { return blockedByCrash(id) }
    // With reconfiguration (not in the paper), `n` may belong to an epoch before this replica
    // joined or after it left.
    let members = world.settings(at: n).members
    // A replica that joined after the epoch containing `n` catches up by state transfer.
    guard
      members.contains(id) || (members.epoch < world.members.epoch && world.members.contains(id))
    else {
      return Reason(
        .decidedByOthers(id, n, epoch: members.epoch, members.replicas),
        remedy: joinCommand(for: id))
    }
    if members.epoch > world.members.epoch, members.epoch > replica.view.epoch {
      return whyEpochHasNotEnded(at: members.since, seenFrom: id)
    }
    // A replica that missed a reconfiguration may still commit `n` in its old epoch. While messages
    // for `n` are on their way to the replica, do not report the old epoch as the cause.
    let mayCommitInOwnEpoch: Bool =
      replica.isMember && members.epoch == replica.view.epoch
      && inFlight.contains {
        $0.to == .replica(id) && $0.message.sequence == n && $0.message.view == replica.view
      }
    if !mayCommitInOwnEpoch, let reason = whyInEarlierEpoch(replica) { return reason }
    guard replica.isMember else {
      return Reason(.hasLeft(id, epoch: replica.view.epoch), remedy: joinCommand(for: id))
    }
    if let transfer = replica.transfer, milestone == .executed || n <= transfer.sequence {
      return whyStateTransferIncomplete(replica)
    }
    if phase == .committed {
      // A committed sequence number waits until every lower one has been executed (§4.2).
      let nextToExecute = replica.lastExecuted.next
      return Reason(
        .waitsForLower(id, n, lower: nextToExecute),
        whyNotReached(.executed, nextToExecute, id).map { [$0] } ?? [])
    }
    if let reason = whyBehind(n, replica) { return reason }
    // If a quorum has moved on to a later view, the replica must enter that view to make progress.
    let newerViewWithQuorum = highestViewWithQuorum.flatMap {
      $0 > replica.view && $0.epoch == replica.view.epoch ? $0 : nil
    }
    guard replica.isActive, newerViewWithQuorum == nil else {
      if let reason = whyLeftWithOtherProposal(n, replica) { return reason }
      let wrongViewReason = whyInOtherView(replica, from: newerViewWithQuorum)
      // If no client has sent a request, report that too, because entering the right view would not
      // be enough.
      return hasRequestToOrder(at: n)
        ? wrongViewReason
        : Reason(
          wrongViewReason.fact, remedy: wrongViewReason.remedy,
          [noClientRequestReason] + wrongViewReason.causes)
    }
    switch phase {
    case .empty: return whyNotPrePrepared(n, replica)
    case .prePrepared: return whyTooFewVotes(.prepare, n, replica)
    default: return whyTooFewVotes(.commit, n, replica)
    }
  }

  /// Returns the command that would add a replica to the cluster; nil if it is a member or no
  /// membership change can be requested yet.
  private func joinCommand(for id: ReplicaID) -> Command? {
    guard world.pendingMembers == nil, !world.members.contains(id),
      let administrator = world.administrator,
      world.clients[administrator.index].outstandingRequest == nil
    else { return nil }
    return .request(administrator, .members(world.membershipChange(toggling: id)))
  }

  // MARK: The PRE-PREPARE

  private mutating func whyNotPrePrepared(_ n: SequenceNumber, _ replica: Replica) -> Reason {
    if n > replica.highWatermark, !world.settings.ignoresHighWatermark {
      return Reason(
        .windowFull(replica.id, n, high: replica.highWatermark), whyNotStable(replica, forRoomAt: n)
      )
    }
    if let slot = replica.log[n], slot.prePrepare != nil {
      return whyOnlyDigestKnown(slot, at: replica)
    }
    if let reason = whyUnverified(n, replica) { return reason }
    let (reason, view): (Reason, View) = (whyNoPrePrepare(n, at: replica), world.clusterView.view)
    // No proposal is awaited from the primary of a view that the cluster has left.
    guard reason.fact.topic == .notProposed, view > replica.view, view.epoch == replica.view.epoch,
      hasRequestToOrder(at: n)
    else { return reason }
    return world.clusterView.isChanging
      ? Reason(.notAsked(replica.id, view), whyNotJoined(replica, view))
      : whyInOtherView(replica, from: view)
  }

  /// Explains why a replica has no PRE-PREPARE for `n` from its primary.
  mutating func whyNoPrePrepare(_ n: SequenceNumber, at replica: Replica) -> Reason {
    let primary = pbftReplica(replica.primary)
    if primary.id == replica.id { return whyNothingProposed(n, primary) }
    let proposal = primary.view == replica.view ? primary.log[n]?.prePrepare : nil
    let message = proposal.map { Message.prePrepare($0, primary.log[n]?.batch) }
    let reason = whyMissing(
      .prePrepare, from: .replica(primary.id), to: .replica(replica.id), isSent: proposal != nil,
      message, where: { $0.sequence == n && $0.view == replica.view },
      unsent: { analyser in
        primary.view == replica.view && primary.isActive
          ? analyser.whyNothingProposed(n, primary)
          : analyser.whyInEarlierEpoch(primary)
            ?? Reason(
              .elsewhere(primary.id, primary.view, isActive: primary.isActive),
              [analyser.whyNotResent(.replica(replica.id), .replica(primary.id))])
      })
    // If the cause is a crash or a Byzantine fault, look for a view-change timer to report too,
    // because a view change would end the wait.
    switch reason.fact {
    case .down, .misbehaves:
      return Reason(
        reason.fact, remedy: reason.remedy,
        reason.causes + (earliestViewChangeTimerReason.map { [$0] } ?? []))
    default: return reason
    }
  }

  /// Explains why the primary has not assigned sequence number `n` to any request.
  private mutating func whyNothingProposed(_ n: SequenceNumber, _ primary: Replica) -> Reason {
    if n <= primary.lowWatermark {
      return Reason(
        .waitsForLower(primary.id, n, lower: primary.lowWatermark), [whyNotRetried(by: primary)]
      )
    }
    var causes: [Reason] = []
    if n > primary.lastExecuted + world.settings.assignAhead {
      if let reason = whyNotReached(.executed, primary.lastExecuted.next, primary.id) {
        causes.append(
          Reason(
            .flowControl(
              primary.id, n, executed: primary.lastExecuted, assignAhead: world.settings.assignAhead
            ),
            [reason]))
      }
    } else if n > primary.highWatermark, !world.settings.ignoresHighWatermark {
      causes = whyNotStable(primary, forRoomAt: n)
    }
    if causes.isEmpty, primary.transfer != nil { causes = [whyStateTransferIncomplete(primary)] }
    if causes.isEmpty, let missedRequest = request(missedBy: primary) {
      causes = whyPrimaryLacksRequest(missedRequest, at: primary.id)
    }
    return Reason(
      .notProposed(primary.id, primary.view, n), causes.isEmpty ? [noClientRequestReason] : causes)
  }

  var noClientRequestReason: Reason {
    // Suggest a request from an idle client. If all are busy, suggest waiting for a reply, because
    // a client normally sends one request at a time (§4.1).
    let idleClient = world.clients.first { $0.outstandingRequest == nil }?.id
    let waitForReplyCommand = world.clients.first?.outstandingRequest.map {
      Command.runUntil(.accepted(RequestName($0), result: nil), within: nil)
    }
    return Reason(
      .nothingRequested,
      remedy: idleClient.map { .request($0, .append(key: "x", value: "1")) } ?? waitForReplyCommand)
  }

  /// Whether any client is waiting for a reply, or `n` has already been assigned.
  private func hasRequestToOrder(at n: SequenceNumber) -> Bool {
    world.clients.contains { $0.outstandingRequest != nil }
      || world.pbftReplicas.contains { n <= $0.lastExecuted || $0.log[n]?.prePrepare != nil }
  }

  /// Returns an unanswered client request that has not reached the primary, ignoring read-only
  /// requests.
  private func request(missedBy primary: Replica) -> Request? {
    world.clients.lazy.filter { !$0.isReading }.flatMap(\.unansweredRequests).first { request in
      !primary.state.replies.hasExecuted(request)
        && !primary.waitingRequests.contains { isSameRequest($0.request, request) }
    }
  }

  /// Explains why the replica has not yet asked again for the messages that it is missing.
  ///
  /// Either its resend timer has yet to expire, the timer is not running, or the replica is
  /// Byzantine.
  func whyNotRetried(by replica: Replica) -> Reason {
    if world.rulesOff.contains(.resend) { return blockedByDisabledRule(.resend) }
    // A Byzantine replica may never send its STATUS or FETCH.
    return blockedByFault(of: replica.id, replica.transfer == nil ? .status : .fetch)
      ?? whyNotFired(.replica(replica.id), .resend)
  }

  /// Explains why a replica has a PRE-PREPARE but still lacks the requests that its digest refers
  /// to (§4.4).
  mutating func whyOnlyDigestKnown(_ slot: Slot, at replica: Replica) -> Reason {
    Reason(
      .requestsUnknown(replica.id, slot.sequence), [whyBatchMissing(slot.sequence, for: replica)])
  }

  /// Explains why a replica lacks a batch: its FETCH or the DATA response is in flight, or it has
  /// yet to ask again.
  func whyBatchMissing(_ n: SequenceNumber, for replica: Replica) -> Reason {
    let requester = Principal.replica(replica.id)
    let inFlightData = inFlight.first {
      $0.to == requester && $0.message.kind == .data && $0.message.sequence == n
    }
    let inFlightFetches: [Envelope] = inFlight.filter {
      $0.from == requester && $0.message.kind == .fetch
    }
    let inFlightFetch: Envelope? =
      inFlightFetches.first { envelope in runningMembers.contains { envelope.to == .replica($0.id) }
      }
      ?? inFlightFetches.first
    return (inFlightData ?? inFlightFetch).map(waitingForDelivery) ?? whyNotRetried(by: replica)
  }
}
