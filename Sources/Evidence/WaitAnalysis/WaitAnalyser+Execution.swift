internal import PBFT
internal import Simulation

/// Explains why a replica has not executed a sequence number.
///
/// These methods account for two optimisations: tentative execution and the forwarding of committed
/// batches.
extension WaitAnalyser {
  /// Explains why sequence number `n` has not reached the given phase at a replica.
  ///
  /// Returns nil if `n` has reached the phase, has executed, or is covered by the replica's stable
  /// checkpoint.
  mutating func whyNotReached(_ milestone: Milestone, _ n: SequenceNumber, _ id: ReplicaID)
    -> Reason?
  {
    guard let basicProtocolReason = whyPBFTPhaseNotReached(milestone, n, id) else { return nil }
    guard world.settings.hasOptimisations, milestone == .executed, !world.isCrashed(id) else {
      return basicProtocolReason
    }
    // If this wait has already been explained, `basicProtocolReason` is only a placeholder with no
    // `causes`. Leave it as it is, to avoid repeating the explanation.
    if case .notYet(id, .executed, n) = basicProtocolReason.fact, basicProtocolReason.causes.isEmpty
    {
      return basicProtocolReason
    }
    let replica: Replica = pbftReplica(id)
    let reason: Reason = addingMissingDecidedMessages(to: basicProtocolReason, n, replica)
    if replica.tentativeExecution?.sequence == n { return Reason(.tentative(id, n), [reason]) }
    guard let rollback = replica.rolledBack, rollback.sequence == n else { return reason }
    return Reason(.rolledBack(id, n, rollback.view), [reason])
  }

  /// Extends an explanation to say which DECIDED messages the replica still needs in order to
  /// execute `n`.
  ///
  /// A DECIDED message tells a lagging replica which batch was committed. The replica can execute
  /// the batch once f + 1 senders agree. Nothing is added if DECIDED messages cannot help, or if
  /// the replica is just waiting for an ordinary message in flight.
  private mutating func addingMissingDecidedMessages(
    to basicProtocolReason: Reason, _ n: SequenceNumber, _ replica: Replica
  )
    -> Reason
  {
    guard world.settings.forwardsDecisions, n == replica.lastExecuted.next,
      n <= replica.highWatermark,
      replica.transfer == nil, replica.isMember, replica.view.epoch == world.members.epoch
    else { return basicProtocolReason }
    let replicasAhead: [Replica] = runningMembers.filter {
      !world.isFaulty($0.id) && $0.lastExecuted >= n && $0.lowWatermark < n
    }
    let requiredCount: Int = replica.settings.voteThresholds.weakQuorum
    guard replicasAhead.count >= requiredCount else { return basicProtocolReason }
    let canReceiveVotes: Bool =
      replica.isActive && replicasAhead.contains { $0.view == replica.view }
    let decisions: [Decided] = replica.forwardedDecisions.filter { $0.sequence == n }
    if canReceiveVotes, decisions.isEmpty, hasMessageInFlight(basicProtocolReason) {
      return basicProtocolReason
    }
    let matchingCount: Int =
      decisions.map { decision in decisions.count { $0.digest == decision.digest } }.max() ?? 0
    let causes: [Reason] =
      world.rulesOff.contains(.decisionVouched)
      ? [blockedByDisabledRule(.decisionVouched)]
      : replicasAhead.filter { holder in !decisions.contains { $0.replica == holder.id } }
        .map { whyDecidedMessageIsMissing(n, from: $0.id, at: replica) }.uniqued()
    let fact: Reason.Fact = .decisions(replica.id, n, have: matchingCount, need: requiredCount)
    // If the replica cannot get PREPAREs and COMMITs in its current view, the missing DECIDED
    // messages are the main reason for the wait.
    return canReceiveVotes
      ? Reason(
        basicProtocolReason.fact, remedy: basicProtocolReason.remedy,
        basicProtocolReason.causes + [Reason(fact, causes)])
      : Reason(fact, causes + [basicProtocolReason])
  }

  /// Explains why `replica` has no DECIDED message for `n` from `holder`, which has executed `n`.
  ///
  /// A DECIDED message carries a committed batch. A correct replica sends it only in answer to a
  /// retransmission request (a STATUS message).
  private func whyDecidedMessageIsMissing(
    _ n: SequenceNumber, from holder: ReplicaID, at replica: Replica
  )
    -> Reason
  {
    let (from, to): (Principal, Principal) = (.replica(holder), .replica(replica.id))
    let envelope: Envelope? = inFlight.first {
      $0.from == from && $0.to == to && $0.message.kind == .decided && $0.message.sequence == n
    }
    return envelope.map(waitingForDelivery) ?? blockedByLinkFault(.decided, from, to)
      ?? whyNotResent(to, from)
  }
}
