/// How the primary and the backups enter a view with a valid NEW-VIEW (§4.4).
extension Replica {
  mutating func enter(_ newView: NewView, _ selection: Selection, _ effects: inout [Effect]) {
    let previousView: View = view
    resetViewState(entering: newView, &effects)
    reportViewEntered(newView, selection, &effects)
    if settings.usesMACs {
      adoptNewViewCheckpoint(of: selection, after: previousView, &effects)
    } else {
      adoptStableCheckpoint(selection.stableProof, &effects)
    }
    // Stop if the checkpoint completed a membership change, which moves the replica to another
    // view.
    guard view == newView.view else { return }
    // The replicas redo the three phases for the PRE-PREPAREs of O, from min-s to max-s. A replica
    // skips any outside its own watermarks (not in the paper).
    lastAssigned = max(selection.maxS, lowWatermark)
    for prePrepare in newView.prePrepares
    where prePrepare.view == view && isWithinWatermarks(prePrepare.sequence) {
      acceptReproposal(prePrepare, &effects)
    }
    if lowWatermark > selection.minS { announceSkippedVotes(&effects) }
    // O has only digests. A replica that lacks a batch gets it from another replica.
    fetchMissingBatches(&effects)
    // Requests that were already executed go through the phases again, but `lastExecuted` and the
    // table of last replies prevent a second execution.
    advanceAllPhases(&effects)
    requeueUnexecutedRequests(&effects)
    receiveBufferedMessages(&effects)
    propose(&effects)
  }

  /// Enters the view, and discards the old votes and VIEW-CHANGEs.
  private mutating func resetViewState(entering newView: NewView, _ effects: inout [Effect]) {
    let v: View = newView.view
    assert(v.epoch == view.epoch && satisfies(.newViewCurrent, canEnter(v)))
    // If this NEW-VIEW completes the replica's own view change, the timeout's exponential back-off
    // continues. Otherwise, the back-off is reset.
    if isActive || view != v { consecutiveTimeouts = 0 } else { saveTimeoutCount() }
    leaveView(for: v, &effects)
    // Discard the old view's votes, because later VIEW-CHANGEs need only the prepared certificates.
    // The paper keeps the votes until a stable checkpoint.
    log.discardVotes()
    viewChanges.removeAll { $0.view <= v }
    self.newView = newView
    enteredView = v
    isActive = true
    isBehind = false
    epochState.votersAboveHighWatermark = 0
  }

  /// Adopts a stable checkpoint, such as min-s of a new view, if it is later than the replica's own
  /// (§4.4).
  ///
  /// The replica discards its log up to that checkpoint, and fetches the state if needed.
  mutating func adoptStableCheckpoint(_ receivedProof: StableProof, _ effects: inout [Effect]) {
    let n: SequenceNumber = receivedProof.sequence
    guard n > lowWatermark, let digest = receivedProof.digest else { return }
    // A Byzantine sender may have added invalid CHECKPOINTs to the proof.
    let proof: StableProof =
      isOn(.stableProof)
      ? receivedProof.keepingValidCheckpoints(from: members(at: n), for: id) : receivedProof
    let sources: [ReplicaID] = proof.checkpoints.map(\.replica)
    if lastExecuted >= n { verifyState(at: n, digest, from: sources, &effects) }
    moveWatermarks(proof, &effects)
    // Fetch a missing state from a replica that has certified the checkpoint.
    if lastExecuted < n { startStateTransfer(n, digest, from: sources, &effects) }
  }

  /// Logs one PRE-PREPARE from the NEW-VIEW's set O (§4.4).
  ///
  /// A backup normally also multicasts a PREPARE for it.
  mutating func acceptReproposal(_ prePrepare: PrePrepare, _ effects: inout [Effect]) {
    let (n, d) = (prePrepare.sequence, prePrepare.digest)
    log.addSlotIfMissing(n)
    log[at: n].accept(prePrepare, in: settings)
    if d == Batch.null.digest { log[at: n].add(.null) }
    if !log[at: n].hasBatch, let batch = localBatch(with: d) { log[at: n].add(batch) }
    guard acceptsReproposedTime(at: n, &effects) else { return }
    // A backup sends its PREPARE without waiting to fetch the batch, because a re-proposed batch is
    // either null or was prepared in an earlier view.
    if !isPrimary { sendPrepare(for: n, &effects) }
    if isPrimary, settings.usesMACs { recordPrePrepared(prePrepare) }
  }

  /// Carries the unexecuted requests over to the new view (not in the paper).
  ///
  /// The primary marks a request as needing a sequence number, unless the NEW-VIEW re-proposed it.
  /// A backup relays the requests to the primary. The view-change timer is then started if needed.
  mutating func requeueUnexecutedRequests(_ effects: inout [Effect]) {
    for request in log.slots.flatMap({ $0.batch?.requests ?? [] }) { enqueue(request) }
    let reproposedRequests: [Request] = log.slots.filter { !hasExecutedPipelinedBatch($0.sequence) }
      .flatMap {
        $0.batch?.requests ?? []
      }
    for index in waitingRequests.indices {
      waitingRequests[index].isAssigned =
        isPrimary && reproposedRequests.contains(waitingRequests[index].request)
    }
    if !isPrimary { for entry in waitingRequests { relay(entry.request, &effects) } }
    startViewChangeTimerIfNeeded(&effects)
  }
}
