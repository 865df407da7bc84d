internal import PBFT
internal import Simulation

/// Explanations for a replica that has fallen behind a stable checkpoint.
///
/// The other replicas have discarded the messages that it lacks, so it needs a state transfer
/// (§4.3).
extension WaitAnalyser {
  /// Explains what a replica's state transfer is waiting for, such as its FETCH or the DATA in
  /// response.
  mutating func whyStateTransferIncomplete(_ replica: Replica) -> Reason {
    guard let transfer = replica.transfer else {
      return Reason(.notYet(replica.id, .executed, replica.lowWatermark))
    }
    let requester: Principal = .replica(replica.id)
    let inFlightData = inFlight.filter {
      $0.to == requester && $0.message.kind == .data && $0.message.sequence == transfer.sequence
    }
    let causes: [Reason] = transfer.sourcesToAsk(under: replica.settings).compactMap { id in
      let source: Principal = .replica(id)
      if world.isCrashed(id) { return blockedByCrash(id) }
      let linkFaults: [Reason] = [
        blockedByLinkFault(.fetch, requester, source), blockedByLinkFault(.data, source, requester),
      ].compactMap(\.self)
      return inFlight.first { $0.from == requester && $0.to == source && $0.message.kind == .fetch }
        .map(waitingForDelivery)
        ?? linkFaults.first { !$0.isPossibleLoss } ?? blockedByFault(
          of: id, .data, for: transfer.sequence, to: requester) ?? linkFaults.first
    }
    let retryReasons: [Reason] =
      causes.contains(where: hasMessageInFlight) ? [] : [whyNotRetried(by: replica)]
    return Reason(
      .transfer(
        replica.id, transfer.sequence, source: transfer.source, attempt: transfer.attempt + 1),
      inFlightData.isEmpty
        ? causes + retryReasons : inFlightData.prefix(members.count).map(waitingForDelivery))
  }

  /// Explains why a lagging replica has not caught up to `n` by state transfer.
  ///
  /// Returns nil if the replica may not need a transfer: for example, if votes for `n` are still in
  /// flight to it, or if no other correct, running replica has a stable checkpoint that covers `n`.
  mutating func whyBehind(_ n: SequenceNumber, _ replica: Replica) -> Reason? {
    let checkpointHolders = runningMembers.filter {
      $0.id != replica.id && !world.isFaulty($0.id) && $0.lowWatermark >= n
    }
    let hasVoteInFlight = inFlight.contains {
      $0.to == .replica(replica.id) && $0.message.sequence == n
        && [.prePrepare, .prepare, .commit].contains($0.message.kind)
    }
    guard
      let mostAdvancedReplica = checkpointHolders.max(by: { $0.lowWatermark < $1.lowWatermark }),
      !hasVoteInFlight
    else { return nil }
    if world.rulesOff.contains(.stateTransfer) {
      // The replica can do without a state transfer while a quorum can still vote on `n`.
      let possibleVoterCount = runningMembers.count { $0.lowWatermark < n }
      return possibleVoterCount >= world.settings.voteThresholds.quorum
        ? nil
        : Reason(
          .outdated(
            replica.id, n, checkpoint: mostAdvancedReplica.lowWatermark, at: mostAdvancedReplica.id,
            isKnown: true),
          [blockedByDisabledRule(.stateTransfer)])
    }
    let knowsCheckpoint = replica.fetchableCheckpoint.map { $0 >= n } ?? false
    return Reason(
      .outdated(
        replica.id, n, checkpoint: mostAdvancedReplica.lowWatermark, at: mostAdvancedReplica.id,
        isKnown: knowsCheckpoint),
      knowsCheckpoint
        ? [whyNotRetried(by: replica)]
        : whyCheckpointUnknown(covering: n, replica, checkpointHolders))
  }

  /// Explains a replica that an equivocation has left with a proposal that the others have not chosen.
  ///
  /// That it has then timed out alone is a consequence: it could not have executed `n` in the old
  /// view either, because it accepts only one proposal for `n` in a view (§4.2).
  func whyLeftWithOtherProposal(_ n: SequenceNumber, _ replica: Replica) -> Reason? {
    guard world.clusterView.replicasAhead.contains(replica.id), !world.clusterView.isChanging,
      !world.rulesOff.contains(.stateTransfer), let held = world.digest(at: n, of: replica.id),
      let other = world.correctReplicas.first(where: { world.lastExecuted(of: $0) >= n }),
      let executed = world.digest(at: n, of: other), executed != held
    else { return nil }
    let interval = world.settings.checkpointInterval
    let checkpoint = SequenceNumber((n.number + interval - 1) / interval * interval)
    return Reason(
      .holdsOtherProposal(replica.id, n, held: held, executed: executed),
      [Reason(.awaitsCheckpoint(replica.id, checkpoint))])
  }

  /// Explains why a replica has not learned that other replicas have a stable checkpoint at or
  /// above `n`.
  private func whyCheckpointUnknown(
    covering n: SequenceNumber, _ replica: Replica, _ checkpointHolders: [Replica]
  ) -> [Reason] {
    let principal = Principal.replica(replica.id)
    let envelope = inFlight.first {
      $0.due != nil
        && ($0.to == principal && $0.message.kind == .checkpoint
          && $0.message.sequence ?? .zero >= n
          || $0.from == principal && $0.message.kind == .status)
    }
    if let envelope { return [waitingForDelivery(envelope)] }
    let brokenLinkReasons = checkpointHolders.compactMap { holder in
      blockedByLinkFault(.checkpoint, .replica(holder.id), principal)
        ?? blockedByLinkFault(.status, principal, .replica(holder.id))
    }
    return brokenLinkReasons + [whyNotRetried(by: replica)]
  }
}
