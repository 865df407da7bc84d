extension Replica: Fingerprintable {
  /// Hashes the replica's state into the fingerprint.
  ///
  /// The private key is omitted, because the replica's ID determines it.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, settings, Int(reporting.rawValue))
    fingerprint.combine(view, isActive, enteredView)
    fingerprint.combine(
      fingerprint.usesLegacyHashing ? lastExecutionView.number : consecutiveTimeouts)
    fingerprint.combine(log, lastExecuted, lastAssigned, state, waitingRequests)
    fingerprint.combine(stableProof, proofAwaitingGarbageCollection, ownCheckpoints, checkpoints)
    fingerprint.combine(viewChanges, newView, bufferedMessages, transfer)
    fingerprint.combine(viewChangeTimer, resendTimerToken, idleTimerToken, lastTimerToken)
    fingerprint.combine(progressAtResendTimerStart, isBehind, resendTimeoutsWithoutProgress)
    if epochState.votersAboveHighWatermark != 0, !fingerprint.usesLegacyHashing {
      fingerprint.combine(Int(epochState.votersAboveHighWatermark))
    }
    if hasRequestedCatchUp { fingerprint.combine("asked", epochState.replicasAskedForProofs) }
    if !epochState.pendingMembershipProofs.isEmpty {
      fingerprint.combine(epochState.pendingMembershipProofs)
    }
    if !arrivalState.isEmpty { fingerprint.combine(arrivals) }
    if !rotation.isEmpty {
      fingerprint.combine(
        rotation.value.view, rotation.value.earlierReplies, rotation.value.timerToken)
    }
    if clock != 0 { fingerprint.combine(clock) }
    if !epochProofs.isEmpty { fingerprint.combine(epochProofs, newMembersWithState) }
    if settings.usesMACs {
      fingerprint.combine(macState, signer.authenticator, keyCounter)
      fingerprint.combine(
        keyRefreshState.value.timerToken, keyRefreshState.value.newKeyCounters,
        keyRefreshState.value.lastExecutedAtKeyRefresh,
        keyRefreshState.value.pendingStatusRecipients)
      let answered: ReplicaSet = keyRefreshState.value.repeatedNewKeysAnswered
      if answered.mask != 0 { fingerprint.combine(answered) }
    }
    if settings.hasOptimisations { fingerprint.combine(optimisationState.value) }
  }
}

extension Arrivals: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(lastIncomplete, earlyMessages.count, proposalTimes.count)
    for copy in earlyMessages { fingerprint.combine(copy.message, copy.link) }
    for time in proposalTimes { fingerprint.combine(time.prePrepare, time.clock) }
  }
}

extension Replica.WaitingRequest: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(request, isAssigned)
  }
}

extension Replica.OwnCheckpoint: Fingerprintable {
  /// Hashes both the CHECKPOINT message and the checkpointed state.
  ///
  /// The digest in the message is not enough, because after memory corruption or a Byzantine fault
  /// it may not match the state.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(message, snapshot)
  }
}

extension Replica.Transfer: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, digest, sources, attempt)
    if isUrgent { fingerprint.combine(isUrgent) }
    for state in earlierStates { fingerprint.combine(state.sequence, state.digest) }
  }
}

extension Replica.RunningTimer: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch purpose {
    case .request(let request): fingerprint.combine(token, request)
    case .newView: fingerprint.combine(token, -1)
    case .change: fingerprint.combine(token, -2)
    case .checkpoint: fingerprint.combine(token, -3)
    }
  }
}

extension Replica.ProgressMarker: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, lastExecuted, lowWatermark)
  }
}

extension Log: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(lowWatermark, windowSize, slots.count)
    for slot in slots { slot.combine(into: &fingerprint) }
  }
}

extension Slot: Fingerprintable {
  /// Hashes the slot's contents into the fingerprint, omitting the vote counts, which are derived
  /// from those contents.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, prePrepare, batches, batchIndex)
    fingerprint.combine(prepareVotes, commitVotes, certificate)
    fingerprint.combine(Int(handledPhase.rawValue), isExecutedEarly)
    // Saved hashes were made without this flag.
    if isPrepareSkipped { fingerprint.combine(isPrepareSkipped) }
  }
}

extension VoteSet: Fingerprintable {
  /// Hashes the number of votes and then each vote.
  ///
  /// Saved sessions contain the resulting hashes, so this format must stay the same.
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for vote in self { vote.combine(into: &fingerprint) }
  }
}

extension Vote: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, sequence, digest, replica, signature)
  }
}
