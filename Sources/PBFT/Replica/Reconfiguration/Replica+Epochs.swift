/// The transition from one membership epoch to the next, which completes a reconfiguration (not in
/// the paper).
extension Replica {
  /// Completes a pending reconfiguration, normally once the current epoch's last checkpoint is
  /// stable.
  ///
  /// The replica builds a proof of the new membership and begins the next epoch. Until then, it
  /// remains a full member of the current epoch.
  mutating func completeReconfiguration(_ effects: inout [Effect]) {
    if let nextMembers = pendingMembers {
      let skipsCheckpointWait = isOff(.stableHandOver) || isOff(.changeAtCheckpoint)
      // The replica may still be fetching the checkpoint's state, which it needs to prove the new
      // membership to others.
      if nextMembers.since <= lastExecuted,
        skipsCheckpointWait
          || (nextMembers.since <= lowWatermark && holdsState(at: nextMembers.since))
      {
        effects.report(
          .epochEndReached(nextMembers.since, executed: lastExecuted, mayBeginNext: true))
        // Write the proof of the new membership to disk before sending any message in the new
        // epoch.
        buildEpochProof(nextMembers, &effects)
        beginEpoch(nextMembers, from: nil, &effects)
        announceEpoch(&effects)
      } else if lastExecuted >= nextMembers.since {
        reportDetail(
          .epochEndReached(nextMembers.since, executed: lastExecuted, mayBeginNext: false), &effects
        )
      } else {
        reportDetail(.epochEndNotReached(nextMembers.since), &effects)
      }
    }
    // If the user has disabled the wait for a stable checkpoint, an epoch can begin before the
    // replica can prove who its members are. Try to build the missing proof now.
    if epochProofs.count < view.epoch, buildEpochProof(settings.members, &effects) {
      announceEpoch(&effects)
    }
    if isOff(.stayUntilTakenOver), newMembersWithState != nil { endStateHandover() }
  }

  /// Starts a new membership epoch at its view 0, even if this replica is not one of the new
  /// members.
  ///
  /// `checkpoint`, if given, is the previous epoch's last checkpoint. A member normally records
  /// that checkpoint as stable before proposing or voting.
  mutating func beginEpoch(
    _ nextMembers: Membership, from checkpoint: StableProof?, _ effects: inout [Effect]
  ) {
    let answersStateRequests: Bool = isMember || !newMembersWithState.isNil
    let previousEpoch: EpochState = epochState
    stopViewChangeTimer(&effects)
    if settings.hasOptimisations { rollBack(&effects) }
    epochState = EpochState(nextMembers, low: lowWatermark, window: settings.logWindow)
    carryOverRequests(from: previousEpoch, endingAt: nextMembers.since, &effects)
    signer = signer.advanced(toEpoch: nextMembers.epoch)
    updateMembership()
    if settings.hasOptimisations { trimOptimisationState() }
    effects.report(.oldEpochKeyErased(entering: view))
    effects.report(.epochEntered(view))
    effects.appendObservation(.epoch(nextMembers))
    guard isMember else {
      for entry in waitingRequests { relay(entry.request, &effects) }
      // A non-member never uses `lastAssigned`. It is set only so that the state hash matches the
      // hashes in older session files (file format 1).
      lastAssigned = max(lowWatermark, min(lastExecuted, nextMembers.since))
      waitingRequests.removeAll()
      bufferedMessages.removeAll()
      // A removed replica stops voting, but answers state transfer requests until the new members
      // hold the state.
      if answersStateRequests { newMembersWithState = ReplicaSet() }
      return
    }
    if settings.emulates(.keepingSlotsAcrossEpochs) {
      // Drop the buffered messages for the old epoch's sequence numbers. Processing them would be
      // unsafe, because this compatibility mode (release 0.2) has not adopted the checkpoint yet.
      bufferedMessages.removeAll {
        $0.kind != .viewChange && $0.sequence ?? nextMembers.since.next <= nextMembers.since
      }
    } else if let checkpoint {
      adoptStableCheckpoint(checkpoint, &effects)
    }
    requeueUnexecutedRequests(&effects)
    receiveBufferedMessages(&effects)
    propose(&effects)
    if settings.emulates(.keepingSlotsAcrossEpochs), let checkpoint {
      adoptStableCheckpoint(checkpoint, &effects)
    }
    // Send a new STATUS to ask for the missing messages. The previous STATUS named the old epoch,
    // so its answers contain nothing but proof of the new membership.
    if hasRequestedCatchUp { effects.append(.broadcast(.status(statusMessage))) }
  }

  /// Requeues the requests that were proposed beyond the previous epoch's last sequence number, and
  /// discards their votes.
  ///
  /// No replica has executed those requests, because execution is in order. If the user has
  /// disabled the rule `oldVotesVoid` or `changeAtCheckpoint`, the requests and votes stay in the
  /// log instead.
  private mutating func carryOverRequests(
    from previousEpoch: EpochState, endingAt lastSequence: SequenceNumber, _ effects: inout [Effect]
  ) {
    if isOff(.stableHandOver) || isOff(.changeAtCheckpoint)
      || settings.emulates(.keepingSlotsAcrossEpochs)
    {
      // The old epoch's last checkpoint may not be stable yet, so keep that epoch's CHECKPOINTs and
      // executed log entries.
      checkpoints = previousEpoch.checkpoints.filter { $0.sequence <= lastSequence }
      log.slots = previousEpoch.log.slots.filter {
        $0.sequence <= min(lastSequence, lastExecuted) && $0.handledPhase == .committed
      }
    }
    let slotsAfterEpochEnd: [Slot] = previousEpoch.log.slots.filter { $0.sequence > lastSequence }
    guard isOn(.oldVotesVoid), isOn(.changeAtCheckpoint) else {
      return log.slots += slotsAfterEpochEnd
    }
    for slot in slotsAfterEpochEnd {
      for request in slot.batch?.requests ?? [] { enqueue(request) }
    }
    effects.report(.slotsDiscarded(slotsAfterEpochEnd.count, after: lastSequence))
  }

  /// Returns whether the replica has executed up to sequence number `n` and is not fetching a
  /// checkpoint at or below `n`.
  func holdsState(at n: SequenceNumber) -> Bool {
    lastExecuted >= n && (transfer.map { $0.sequence > n } ?? true)
  }

  /// Builds and stores a proof that the previous members agreed on the new `members`; returns false
  /// on failure.
  ///
  /// The proof uses the previous epoch's last checkpoint, which must be this replica's current
  /// stable checkpoint.
  @discardableResult
  private mutating func buildEpochProof(_ members: Membership, _ effects: inout [Effect]) -> Bool {
    guard stableProof.sequence == members.since,
      let ownCheckpoint = ownCheckpoints.first(where: { $0.sequence == members.since })
    else { return false }
    storeEpochProof(
      EpochProof(
        members: members, service: ownCheckpoint.snapshot.serviceDigest,
        checkpoints: stableProof.checkpoints),
      &effects)
    return true
  }

  mutating func storeEpochProof(_ proof: EpochProof, _ effects: inout [Effect]) {
    epochProofs.append(proof)
    if reporting.contains(.writes) { effects.append(.write(.epoch(proof))) }
  }

  /// Whether the primary must fill the epoch's remaining sequence numbers with null requests.
  ///
  /// Filling them lets a pending reconfiguration take effect without waiting for client requests.
  @inline(__always)
  var mustProposeNullRequests: Bool {
    epochEnd.number < .max && isMember && lastAssigned < epochEnd && isOn(.fillToCheckpoint)
  }

  @inline(__always)
  func nullRequestToFillEpoch(_ effects: inout [Effect]) -> Batch? {
    guard mustProposeNullRequests else { return nil }
    reportDetail(.epochFilledWithNull(nextSequence), &effects)
    return .null
  }

  /// Starts the view-change timer while a reconfiguration is pending (not in the paper).
  ///
  /// If the primary stalls the reconfiguration, the timeout replaces the primary. The timer
  /// restarts after each execution.
  mutating func startReconfigurationTimer(_ effects: inout [Effect]) {
    startViewChangeTimer(.change, .timerStarted(untilEpochEnd: epochEnd, for: timeout), &effects)
  }

  /// The signer for the next CHECKPOINT.
  ///
  /// The last CHECKPOINT before a reconfiguration is signed even if MACs are in use, because it
  /// must prove the new membership to third parties.
  var checkpointSigner: Signer {
    state.memberships.last?.since == lastExecuted ? signer.usingSignatures : signer
  }
}
