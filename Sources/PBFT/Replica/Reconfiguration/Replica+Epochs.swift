/// The hand-over from one membership epoch to the next (not in the paper).
extension Replica {
  /// Builds the next epoch's proof and begins that epoch, once the current epoch's last checkpoint
  /// is stable.
  ///
  /// Until then, this replica remains a full member of the current epoch.
  mutating func handOver(_ effects: inout [Effect]) {
    if let next = pendingMembers {
      let skipsStableCheckpoint = isOff(.stableHandOver) || isOff(.changeAtCheckpoint)
      let values = Values(.n, next.since.number, .executed, lastExecuted.number)
      // The proof needs the state of the checkpoint, which may still be on its way.
      if next.since <= lastExecuted,
        skipsStableCheckpoint || (next.since <= low && holdsState(at: next.since))
      {
        effects.report(.accepted(.stableHandOver, values))
        // Write the proof to disk before sending any message in the new epoch.
        buildEpochProof(next, &effects)
        beginEpoch(next, from: nil, &effects)
        announceEpoch(&effects)
      } else if lastExecuted >= next.since {
        reportDetail(.notYet(.stableHandOver, values), &effects)
      } else {
        reportDetail(.notYet(.changeAtCheckpoint, Values(.n, next.since.number)), &effects)
      }
    }
    // With the hand-over rules disabled, the epoch began before its proof existed, so try to build
    // the proof here.
    if epochProofs.count < view.epoch, buildEpochProof(settings.members, &effects) {
      announceEpoch(&effects)
    }
    if isOff(.stayUntilTakenOver), successorsWithState != nil { stopServingState() }
  }

  /// Begins an epoch in view 0, whether or not this replica is a member.
  ///
  /// A member adopts `checkpoint`, the previous epoch's last checkpoint, before it proposes or
  /// votes.
  mutating func beginEpoch(
    _ next: Membership, from checkpoint: StableProof?, _ effects: inout [Effect]
  ) {
    let servesState: Bool = isMember || !successorsWithState.isNil
    let previousEpoch: EpochState = epochState
    stopTimer(&effects)
    if settings.hasOptimisations { rollBack(&effects) }
    epochState = EpochState(next, low: low, window: settings.logWindow)
    carryOver(from: previousEpoch, endingAt: next.since, &effects)
    signer = signer.advanced(toEpoch: next.epoch)
    updateMembership()
    if settings.hasOptimisations { trimOptimisations() }
    effects.report(.accepted(.oldKeysErased, Values(.view, view.number)))
    effects.report(.accepted(.sameEpoch, Values(.view, view.number)))
    effects.observe(.epoch(next))
    guard isMember else {
      for entry in waiting { relay(entry.request, &effects) }
      // A non-member assigns no sequence numbers, but this value is part of the fingerprints in
      // format 1 session files.
      lastAssigned = max(low, min(lastExecuted, next.since))
      waiting.removeAll()
      bufferedMessages.removeAll()
      // A removed replica stops voting, but serves the state until the new members hold it.
      if servesState { successorsWithState = ReplicaSet() }
      return
    }
    if settings.usesLegacy(.keepingSlotsAcrossEpochs) {
      // Release 0.2 fetched the state last. That order is safe once buffered messages for the old
      // epoch's sequence numbers are dropped.
      bufferedMessages.removeAll {
        $0.kind != .viewChange && $0.sequence ?? next.since.next <= next.since
      }
    } else if let checkpoint {
      adopt(checkpoint, &effects)
    }
    resumeRequests(&effects)
    receiveBufferedMessages(&effects)
    propose(&effects)
    if settings.usesLegacy(.keepingSlotsAcrossEpochs), let checkpoint {
      adopt(checkpoint, &effects)
    }
    // A STATUS sent in an earlier epoch is answered only with epoch proofs, so send another.
    if hasRequestedCatchUp { effects.append(.broadcast(.status(status))) }
  }

  /// Requeues the requests proposed above the end of an epoch, and discards their votes.
  ///
  /// No replica has executed those requests, because execution is in order. Their slots survive
  /// only if a rule is disabled.
  private mutating func carryOver(
    from previousEpoch: EpochState, endingAt end: SequenceNumber, _ effects: inout [Effect]
  ) {
    if isOff(.stableHandOver) || isOff(.changeAtCheckpoint)
      || settings.usesLegacy(.keepingSlotsAcrossEpochs)
    {
      // The last checkpoint may still have to become stable.
      checkpoints = previousEpoch.checkpoints.filter { $0.sequence <= end }
      log.slots = previousEpoch.log.slots.filter {
        $0.sequence <= min(end, lastExecuted) && $0.handledPhase == .committed
      }
    }
    let slotsAboveEnd: [Slot] = previousEpoch.log.slots.filter { $0.sequence > end }
    guard isOn(.oldVotesVoid), isOn(.changeAtCheckpoint) else { return log.slots += slotsAboveEnd }
    for slot in slotsAboveEnd { for request in slot.batch?.requests ?? [] { enqueue(request) } }
    effects.report(.accepted(.oldVotesVoid, Values(.n, end.number, .have, slotsAboveEnd.count)))
  }

  /// Returns whether the replica has executed up to n and is not replacing that state by a
  /// transfer.
  func holdsState(at n: SequenceNumber) -> Bool {
    lastExecuted >= n && (transfer.map { $0.sequence > n } ?? true)
  }

  /// Builds and stores an epoch's proof if the preceding checkpoint is stable at this replica, and
  /// returns whether it did.
  @discardableResult
  private mutating func buildEpochProof(_ members: Membership, _ effects: inout [Effect]) -> Bool {
    guard stable.sequence == members.since,
      let ownCheckpoint = ownCheckpoints.first(where: { $0.sequence == members.since })
    else { return false }
    storeEpochProof(
      EpochProof(
        members: members, service: ownCheckpoint.snapshot.serviceDigest,
        checkpoints: stable.checkpoints),
      &effects)
    return true
  }

  mutating func storeEpochProof(_ proof: EpochProof, _ effects: inout [Effect]) {
    epochProofs.append(proof)
    if reporting.contains(.writes) { effects.append(.write(.epoch(proof))) }
  }

  /// Whether null requests must fill the rest of the epoch, so that a reconfiguration need not wait for clients.
  @inline(__always)
  var isFillingEpoch: Bool {
    epochEnd.number < .max && isMember && lastAssigned < epochEnd && isOn(.fillToCheckpoint)
  }

  @inline(__always)
  func nullRequestToFillEpoch(_ effects: inout [Effect]) -> Batch? {
    guard isFillingEpoch else { return nil }
    reportDetail(.accepted(.fillToCheckpoint, Values(.n, nextSequence.number)), &effects)
    return .null
  }

  /// Starts the view-change timer for a pending reconfiguration, as for a waiting request (not in
  /// the paper).
  ///
  /// The timer restarts after each execution.
  mutating func startReconfigurationTimer(_ effects: inout [Effect]) {
    startTimer(
      .change,
      .accepted(
        .pendingWaits, Values(.n, epochEnd.number, .duration, timeout.microseconds)), &effects)
  }

  /// The signer for the next CHECKPOINT.
  ///
  /// An epoch's last CHECKPOINT is signed even with MACs, because it must prove the next epoch to
  /// third parties.
  var checkpointSigner: Signer {
    state.epochs.last?.since == lastExecuted ? signer.usingSignatures : signer
  }
}
