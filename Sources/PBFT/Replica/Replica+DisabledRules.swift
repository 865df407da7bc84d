/// Deviations from the paper that occur when the user disables a protocol rule.
extension Replica {
  /// Returns whether the replica accepts a message for view `v` although it has left that view.
  ///
  /// This happens only if the user has disabled the rule `active` or `same-view`.
  @inline(__always)
  func acceptsStaleView(_ v: View) -> Bool {
    guard satisfies(.active, isActive) else { return false }
    return (v == enteredView && !isActive) || (v >= View(0) && v < enteredView && isOff(.sameView))
  }

  /// Sends the PREPAREs that were left out while the rule `prepare-round` was disabled.
  ///
  /// Without them, the requests of that time would have no prepared certificates for a view change.
  mutating func sendSkippedPrepares(_ effects: inout [Effect]) {
    for n in log.sequenceNumbers where log[at: n].isPrepareSkipped { sendPrepare(for: n, &effects) }
  }

  /// Executes the current epoch's waiting committed batches, regardless of order, and returns
  /// whether it executed any.
  ///
  /// This is used when the rule `execute-in-order` is disabled.
  mutating func executeOutOfOrder(_ effects: inout [Effect]) -> Bool {
    var executedAny: Bool = false
    for n in log.sequenceNumbers {
      guard let batch = committedBatch(at: n), !log[at: n].isExecutedEarly else { continue }
      log[at: n].isExecutedEarly = true
      executedAny = true
      execute(batch, at: n, &effects)
    }
    return executedAny
  }

  /// Moves the low watermark to a checkpoint that the replica has not reached, when the rule
  /// `own-checkpoint` is disabled.
  mutating func adoptUnreachedCheckpoint(
    at n: SequenceNumber, _ digest: Digest, _ effects: inout [Effect]
  ) {
    let proof: [Checkpoint] = checkpoints.filter { $0.sequence == n && $0.digest == digest }
    moveWatermarks(StableProof(sequence: n, digest: digest, checkpoints: proof), &effects)
    if lastExecuted < n { startStateTransfer(n, digest, from: proof.map(\.replica), &effects) }
  }

  /// Records a stable checkpoint without trimming the log or moving the watermarks.
  ///
  /// This is used when the rule `garbage-collection` is disabled.
  mutating func deferGarbageCollection(for proof: StableProof, _ effects: inout [Effect]) {
    proofAwaitingGarbageCollection = proof
    effects.appendObservation(.stable(proof, low: lowWatermark, high: highWatermark))
  }

  /// The oldest waiting request that the primary has proposed.
  ///
  /// A backup runs its view-change timer for this request if the rule `timer-on-request` (§4.4) is
  /// disabled. As a result, the backup never suspects a primary that proposes nothing.
  @inline(__always)
  var firstProposedRequest: Request? {
    waitingRequests.first { [log] entry in
      log.slots.contains { $0.batch?.requests.contains(entry.request) ?? false }
    }?.request
  }
}
