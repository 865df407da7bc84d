/// Fetching batches and checkpoint states that the replica knows only by digest (§4.3, §4.4).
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
    transfer = Transfer(
      sequence: n, digest: digest, sources: peersWithState, attempt: attempt, isUrgent: isUrgent)
    // Stop the view-change timer during the transfer (not in the paper), unless the replica is
    // waiting for a NEW-VIEW (§4.4).
    if isActive { stopViewChangeTimer(&effects) }
    effects.report(
      .stateTransferStarted(
        to: n, executed: lastExecuted, sourceCount: peersWithState.count, high: highWatermark))
    fetchState(&effects)
  }

  /// Sends the FETCH messages for the state transfer in progress, if any.
  ///
  /// If `onlySource` is given, no other replica is asked.
  func fetchState(onlyFrom onlySource: ReplicaID? = nil, _ effects: inout [Effect]) {
    guard let transfer else { return }
    for source in transfer.sourcesToAsk(under: settings)
    where onlySource == nil || onlySource == source {
      let fetch: Fetch = Fetch(
        .state(transfer.sequence, transfer.digest), replica: id,
        by: signer.usingSingleMAC(for: source))
      effects.append(.send(.fetch(fetch), to: .replica(source)))
    }
  }

  /// Fetches the batch of every logged PRE-PREPARE for which the replica knows only the digest.
  func fetchMissingBatches(_ effects: inout [Effect]) {
    for slot in log.slots where slot.prePrepare != nil && !slot.hasBatch {
      fetchBatch(at: slot.sequence, from: batchSources(for: slot), &effects)
    }
  }

  private func batchSources(for slot: Slot) -> [ReplicaID] {
    guard let digest = slot.prePrepare?.digest else { return [] }
    // With MACs, ask all members for a re-proposed batch. VIEW-CHANGEs do not show who holds the
    // batch, and the holder's VIEW-CHANGE may be missing from the NEW-VIEW.
    if settings.usesMACs, isReproposed(slot) { return settings.members.replicas }
    var replicas: [ReplicaID] = []
    for viewChange in newView?.viewChanges ?? [] {
      for proof in viewChange.prepared
      where proof.sequence == slot.sequence && proof.digest == digest {
        replicas += [viewChange.replica, proof.prePrepare.replica]
        replicas += proof.prepares.map(\.replica)
      }
    }
    // Also ask the primary and the replicas that have voted for the batch.
    replicas += [primary]
    replicas += slot.prepares.filter { $0.digest == digest }.map(\.replica)
    replicas += slot.commits.filter { $0.digest == digest }.map(\.replica)
    return replicas.sorted().uniqued()
  }

  func fetchBatch(at n: SequenceNumber, from sources: [ReplicaID], _ effects: inout [Effect]) {
    guard let prePrepare = log[at: n].prePrepare else { return }
    // The slot is not pre-prepared until its batch m is in the log (§4.2).
    reportDetail(.batchMissing(prePrepare.sequence, in: prePrepare.view), &effects)
    let fetch = Fetch(.batch(prePrepare.sequence, prePrepare.digest), replica: id, by: signer)
    for source in sources where source != id {
      effects.append(.send(.fetch(fetch), to: .replica(source)))
    }
  }

  mutating func receive(_ fetch: Fetch, _ effects: inout [Effect]) -> RuleResult {
    let recipient = Principal.replica(fetch.replica)
    let content: DataMessage.Content?
    switch fetch.item {
    case .batch(let n, let digest):
      content = log[n]?.batches.first { $0.digest == digest }.map { .batch($0) }
    case .state(let n, let digest):
      content = ownCheckpoints.first { $0.sequence == n && $0.digest == digest }
        .map { .state($0.snapshot) }
    }
    guard let content else {
      // The data may have been garbage-collected. Send a CHECKPOINT instead, so that the requester
      // learns of a state that it can fetch (§4.4).
      if let ownCheckpoint = ownCheckpoints.first, ownCheckpoint.sequence >= fetch.item.sequence {
        resend(.checkpoint(ownCheckpoint.message), to: fetch.replica, &effects)
      }
      return .fetchReceived(fetch, hasItem: false)
    }
    let data: DataMessage = DataMessage(
      fetch.item, content, replica: id, by: signer.usingSingleMAC(for: fetch.replica))
    effects.append(.send(.data(data), to: recipient))
    return .fetchReceived(fetch, hasItem: true)
  }

  mutating func receive(_ data: DataMessage, _ effects: inout [Effect]) -> RuleResult {
    let n = data.item.sequence
    switch (data.item, data.content) {
    case (.batch(_, let digest), .batch(let batch)):
      if settings.usesMACs, storeAwaitedBatch(batch, at: n, &effects) {
        return .dataAccepted(n, batch.digest)
      }
      guard log.hasSlot(n), log[at: n].prePrepare?.digest == digest,
        !log[at: n].hasBatch
      else {
        return .unrequestedData(
          n, isRedundant: log[n]?.batches.contains(batch) ?? (n <= lowWatermark))
      }
      guard batch.digest == digest || isOff(.dataDigest) else { return .dataDigestMismatch(data) }
      // Fetched requests must be authentic, like all other requests (§4.2). With MACs, it is enough
      // that some correct replica is known to have verified the request.
      for request in batch.requests
      where !request.isAuthentic(for: id) && isOn(.requestsAuthentic)
        && !isVouchedFor(request, in: batch, at: n, &effects)
      {
        return .forgedRequest(request)
      }
      // The primary's timestamp in the batch must be close to this replica's clock. That could not
      // be checked earlier, because the PRE-PREPARE arrived without its batch.
      if isOn(.clockNear), !isReproposed(log[at: n]), !isClockAlreadyAccepted(of: batch, at: n),
        let result = checkClockSkew(in: batch, of: log[at: n].prePrepare)
      {
        return result
      }
      return installBatch(batch, at: n, &effects)
    case (.state(_, let digest), .state(let snapshot)):
      guard let transfer, transfer.sequence == n, transfer.digest == digest else {
        return .unrequestedData(n, isRedundant: n <= lastExecuted)
      }
      guard snapshot.digest == digest || isOff(.dataDigest) else {
        return .dataDigestMismatch(data)
      }
      install(snapshot, n, digest, &effects)
      return .dataAccepted(n, digest)
    default:
      return .unrequestedData(n, isRedundant: false)
    }
  }

  /// Stores a batch that arrived after its PRE-PREPARE was accepted, and resumes agreement on that
  /// slot unless a view change is in progress.
  mutating func installBatch(
    _ batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> RuleResult {
    log[at: n].add(batch, ignoringDigest: isOff(.dataDigest) || isOff(.digestMatches))
    for request in batch.requests {
      enqueue(request)
      if isPrimary, !hasExecutedPipelinedBatch(n),
        let index = waitingRequests.firstIndex(where: { $0.request == request })
      {
        waitingRequests[index].isAssigned = true
      }
    }
    // During a view change, the replica does not vote on proposals from the previous view (§4.4).
    if isActive || isOff(.active) {
      if primaryOfLastEnteredView != id { sendPrepare(for: n, &effects) }
      advancePhase(of: n, &effects)
    }
    startViewChangeTimerIfNeeded(&effects)
    propose(&effects)
    return .dataAccepted(n, batch.digest)
  }

  /// Installs a fetched checkpoint state and resumes execution, without ending any view change in
  /// progress.
  private mutating func install(
    _ snapshot: Snapshot, _ n: SequenceNumber, _ digest: Digest, _ effects: inout [Effect]
  ) {
    transfer = nil
    state = snapshot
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
