/// Catching up by fetching the state of a checkpoint (§4.3, §4.4).
extension Replica {
  /// The sequence number of the highest checkpoint that this replica could fetch to catch up, or
  /// nil if there is none.
  public var fetchableCheckpoint: SequenceNumber? { stateTransferCandidate?.0 }

  /// The highest checkpoint ahead of this replica's state that has enough matching CHECKPOINTs, or
  /// nil.
  ///
  /// Normally 2f + 1 are required. f + 1 suffice if the checkpoint is above the high watermark, if
  /// `settings.forwardsDecisions` is true, or if the replica has missed votes.
  @inline(__always)
  var stateTransferCandidate: (SequenceNumber, Digest)? {
    var highestCheckpoint: (SequenceNumber, Digest)?
    // A replica with a corrupt state may be fetching a checkpoint below `lastExecuted`. Its
    // executions after that checkpoint cannot be trusted.
    let lastTrustedSequence = min(lastExecuted, transfer?.sequence ?? lastExecuted)
    for checkpoint in checkpoints
    where checkpoint.sequence > lastTrustedSequence
      && checkpoint.sequence > highestCheckpoint?.0 ?? .zero
    {
      // The 1999 paper requires 2f + 1 matching CHECKPOINTs. Fetching with f + 1 is also safe,
      // because at least one is from a correct replica (TOCS 2002, §4.4).
      let checkpointThresholds = thresholds(at: checkpoint.sequence)
      // With `forwardsDecisions`, peers forward executed batches to a lagging replica. However, a
      // peer that caught up by state transfer has no batches to forward. If it uses MACs, it cannot
      // prove that its checkpoint is stable either. So f + 1 CHECKPOINTs must suffice in this mode
      // too.
      let requiredCount =
        exceedsHighWatermark(checkpoint.sequence) || settings.forwardsDecisions || hasMissedVotes
        ? checkpointThresholds.stateTransfer : checkpointThresholds.stableCheckpoint
      if checkpointVoteCount(for: checkpoint.sequence, checkpoint.digest) >= requiredCount {
        highestCheckpoint = (checkpoint.sequence, checkpoint.digest)
      }
    }
    return highestCheckpoint
  }

  /// Returns whether n is above the high watermark H and that limit is enforced.
  @inline(__always)
  private func exceedsHighWatermark(_ n: SequenceNumber) -> Bool {
    n > highWatermark && !settings.ignoresHighWatermark
  }

  /// Starts a state transfer if this replica has fallen too far behind.
  ///
  /// Normally, f + 1 replicas must vouch for a checkpoint above the high watermark (TOCS 2002,
  /// §6.2.2). The log ends at that watermark, so this replica cannot catch up by executing
  /// requests.
  ///
  /// `checkpoint` is the message just received, and `voteCount` is the number of matching
  /// CHECKPOINTs.
  mutating func fetchStateIfBehind(
    _ checkpoint: Checkpoint, votes voteCount: Int, _ effects: inout [Effect]
  ) {
    if exceedsHighWatermark(checkpoint.sequence), voteCount < voteThresholds.stateTransfer {
      reportDetail(
        .tooFewCheckpointsToFetch(
          checkpoint.sequence, have: voteCount, need: voteThresholds.stateTransfer,
          high: highWatermark), &effects)
    }
    // With MACs, messages can be lost whenever session keys are replaced. After one resend timeout
    // without progress, therefore, also fetch a checkpoint that lies between the watermarks.
    // Waiting for a second timeout would trigger a view change.
    let isStalledWithMACs: Bool = settings.usesMACs && resendTimeoutsWithoutProgress > 0
    // The sources of a transfer discard its state when a later checkpoint becomes stable.
    let isReplacingTransfer: Bool = !transfer.isNil && !settings.emulates(.waitingForDiscardedState)
    guard let (n, digest) = stateTransferCandidate,
      exceedsHighWatermark(n) || isStalledWithMACs || isReplacingTransfer
    else {
      return
    }
    startStateTransfer(n, digest, &effects)
  }

  mutating func startStateTransfer(
    _ n: SequenceNumber, _ digest: Digest, from sources: [ReplicaID]? = nil,
    _ effects: inout [Effect]
  ) {
    if let transfer, transfer.sequence >= n { return }
    let replicasWithState =
      sources
      ?? checkpoints.filter { $0.sequence == n && $0.digest == digest }.map(\.replica)
    let peersWithState = replicasWithState.filter { $0 != id }
    guard !peersWithState.isEmpty, isOn(.stateTransfer) else { return }
    if settings.executesTentatively { rollBack(&effects) }
    // Keep the attempt count of any transfer that this one replaces. A first attempt asks only one
    // replica, so resetting the count could mean asking the same faulty replica forever.
    let attempt: Int =
      settings.emulates(.fetchingStateFromOneReplica) ? 0 : transfer?.attempt ?? 0
    // A replica that is only slower than the others asks all sources at once. A faulty source could
    // otherwise delay it by T / 2 just when its votes are needed.
    let isUrgent: Bool =
      (transfer?.isUrgent == true || hasMissedVotes || !arrivals.earlyMessages.isEmpty)
      && !settings.emulates(.fetchingFromOneUnderLoad)
    let earlierStates: [FetchItem] =
      settings.emulates(.transferringOnlyExactState) ? [] : transfer?.requestedStates ?? []
    transfer = Transfer(
      sequence: n, digest: digest, sources: peersWithState, attempt: attempt, isUrgent: isUrgent,
      earlierStates: earlierStates)
    // Stop the view-change timer during the transfer (not in the paper), unless the replica is
    // waiting for a NEW-VIEW (§4.4).
    if isActive { stopViewChangeTimer(&effects) }
    effects.report(
      .stateTransferStarted(
        to: n, executed: lastExecuted, sourceCount: peersWithState.count, high: highWatermark))
    fetchState(&effects)
  }

  /// Starts, repeats or gives up a state transfer when the resend timer expires.
  mutating func retryStateTransfer(_ effects: inout [Effect]) {
    // Switch to a newer checkpoint, because the others may have discarded the older one's state.
    if let (n, digest) = stateTransferCandidate, n > transfer?.sequence ?? .zero {
      if !settings.emulates(.fetchingStateFromOneReplica) { transfer?.attempt += 1 }
      return startStateTransfer(n, digest, &effects)
    }
    guard let transfer else { return }
    if mayHaveLostAllSources(transfer) { return abandon(transfer, &effects) }
    let others: [ReplicaID] = possibleHolders(ofStateAt: transfer.sequence).filter { $0 != id }
    self.transfer?.advanceSource(adding: others)
    fetchState(&effects)
  }

  /// Returns the replicas that a retry asks, because the first sources may have crashed or left.
  ///
  /// They are all members (TOCS 2002, §6.2.2), and those who were members at n.
  private func possibleHolders(ofStateAt n: SequenceNumber) -> [ReplicaID] {
    if settings.emulates(.waitingForCrashedReplicas) {
      return epochProofs.isEmpty ? [] : settings.members.replicas
    }
    return settings.members.replicas + members(at: n).replicas
  }

  /// Returns whether no member has answered, and all that hold the state may have crashed.
  ///
  /// That is possible for a checkpoint that is not stable, in a cluster that tolerates f + 1
  /// crashes, such as one of six replicas.
  private func mayHaveLostAllSources(_ transfer: Transfer) -> Bool {
    let holderCount: Int = max(
      checkpointVoteCount(for: transfer.sequence, transfer.digest), voteThresholds.weakQuorum)
    return transfer.attempt > 1 && transfer.sequence > lowWatermark
      && holderCount < settings.members.cluster.blockingSetSize
      && !settings.emulates(.waitingForCrashedReplicas)
  }

  /// Ends a transfer without its state, so that the replica executes requests again (not in the
  /// paper).
  private mutating func abandon(_ transfer: Transfer, _ effects: inout [Effect]) {
    effects.report(.stateTransferAbandoned(to: transfer.sequence))
    self.transfer = nil
    // The senders that are still running repeat their CHECKPOINTs in answer to a STATUS.
    checkpoints.removeAll { $0.sequence == transfer.sequence }
    // The log cannot replace the state at the low watermark.
    if let digest = stableProof.digest {
      repairState(at: lowWatermark, digest, from: stableProof.checkpoints.map(\.replica), &effects)
    }
    execute(&effects)
    startViewChangeTimerIfNeeded(&effects)
    propose(&effects)
  }

  /// Sends the FETCH messages for the state transfer in progress, if any.
  ///
  /// If `onlySource` is given, no other replica is asked.
  func fetchState(onlyFrom onlySource: ReplicaID? = nil, _ effects: inout [Effect]) {
    guard let transfer else { return }
    for source in transfer.sourcesToAsk(under: settings)
    where onlySource == nil || onlySource == source {
      let fetch: Fetch = Fetch(transfer.item, replica: id, by: signer.usingSingleMAC(for: source))
      effects.append(.send(.fetch(fetch), to: .replica(source)))
    }
  }

  /// Handles the state of a checkpoint, which came in `data`.
  mutating func receive(_ snapshot: Snapshot, in data: DataMessage, _ effects: inout [Effect])
    -> RuleResult
  {
    let (n, digest) = (data.item.sequence, data.item.digest)
    // Under load, the transfer can move on faster than states arrive. An earlier one still helps.
    let isToBeInstalled: Bool =
      transfer.map {
        $0.item == data.item || (n > lastExecuted && $0.earlierStates.contains(data.item))
      }
      ?? false
    guard isToBeInstalled || skippedCheckpoints.contains(data.item) else {
      return .unrequestedData(n, isRedundant: n <= lastExecuted)
    }
    guard satisfies(.dataDigest, snapshot.digest == digest) else {
      return .dataDigestMismatch(data)
    }
    if isToBeInstalled {
      install(snapshot, n, digest, &effects)
    } else {
      publishSkippedCheckpoint(snapshot, n, digest, &effects)
    }
    return .dataAccepted(n, digest)
  }

  /// Installs a fetched checkpoint state, and resumes execution unless a later state is awaited.
  ///
  /// A view change in progress continues.
  private mutating func install(
    _ snapshot: Snapshot, _ n: SequenceNumber, _ digest: Digest, _ effects: inout [Effect]
  ) {
    if transfer?.sequence == n { transfer = nil }
    state = snapshot
    excludeFetchedRequestsFromRotation()
    updateMembership()
    lastExecuted = n
    trimMissedVotes()
    if settings.hasOptimisations { trimOptimisationState() }
    // A state transfer counts as progress, so reset the timeout back-off.
    consecutiveTimeouts = 0
    effects.appendObservation(.transferred(n, digest))
    for entry in snapshot.replies.entriesByClient { dropAnsweredRequests(entry.client) }
    let checkpoint = Checkpoint(
      sequence: n, digest: digest, replica: id, in: members(at: n).epoch, by: checkpointSigner)
    publishCheckpoint(checkpoint, snapshot, &effects)
    if !epochProofs.isEmpty { announceEpoch(&effects) }
    // A reconfiguration may have been waiting for this state. It can complete once the last
    // checkpoint of the old membership is stable.
    if epochEnd <= lowWatermark { completeReconfiguration(&effects) }
    execute(&effects)
    updateViewChangeTimer(&effects)
    propose(&effects)
    // Ask for the messages after the checkpoint, and tell the others which votes not to wait for.
    if isMember, !settings.emulates(.recoveringOnlyByTimer) {
      let skipped: SequenceNumber? = settings.emulates(.waitingForSkippedVotes) ? nil : n
      effects.append(.broadcast(.status(statusMessage(skippedUpTo: skipped))))
    }
  }

  /// Fetches the state at checkpoint n if the replica's own copy is missing or does not match
  /// `digest` (not in the paper).
  mutating func repairState(
    at n: SequenceNumber, _ digest: Digest, from sources: [ReplicaID]?, _ effects: inout [Effect]
  ) {
    guard
      !holdsState(at: n)
        || ownCheckpoints.contains(where: { $0.sequence == n && $0.digest != digest })
    else { return }
    ownCheckpoints.removeAll { $0.sequence >= n }
    checkpoints.removeAll { [id] in $0.replica == id && $0.sequence >= n }
    startStateTransfer(n, digest, from: sources, &effects)
  }

  /// Fetches the state at stable checkpoint n if the replica's own copy is missing or wrong.
  mutating func verifyState(
    at n: SequenceNumber, _ digest: Digest, from sources: [ReplicaID], _ effects: inout [Effect]
  ) {
    guard settings.emulates(.cancellingStateRepair) else {
      return repairState(at: n, digest, from: sources, &effects)
    }
    // Reproduce the behaviour of older versions of this program: cancel the state transfer instead
    // of repairing the state.
    if let transfer, transfer.sequence <= n { self.transfer = nil }
  }
}
