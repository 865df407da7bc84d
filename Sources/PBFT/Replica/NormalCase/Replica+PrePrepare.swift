/// The pre-prepare phase at a backup (§4.2).
extension Replica {
  /// Handles ⟨⟨PRE-PREPARE, v, n, d⟩, m⟩, in which the primary assigns n to the batch m (§4.2).
  ///
  /// The caller has already checked the signature.
  mutating func receive(
    _ prePrepare: PrePrepare, _ attachedBatch: Batch?, _ effects: inout [Effect]
  )
    -> RuleResult
  {
    let (v, n, d, i) = (prePrepare.view, prePrepare.sequence, prePrepare.digest, prePrepare.replica)
    // Check that the replica is in view v, and that h < n ≤ H.
    if let result = checkViewAndWatermarks(.prePrepare(prePrepare, attachedBatch), v, n, i) {
      return result
    }
    if settings.usesMACs, let result = rejectionIfCoveredByCheckpoint(n) { return result }
    // The primary ignores its own PRE-PREPARE when another replica sends it back.
    if i == id, log[n]?.prePrepare == prePrepare { return .ownPrePrepare(n) }
    // Only the primary of v proposes.
    guard satisfies(.fromPrimary, i == primaryOfLastEnteredView && i != id) else {
      return .notFromPrimary(i, primary: primaryOfLastEnteredView, in: view)
    }
    // If the batch is available, check that d is its digest and that its requests are authentic.
    let batch: Batch? = attachedBatch ?? localBatch(with: d)
    if let batch, let result = checkRequests(batch, of: prePrepare, &effects) { return result }
    // Check that the replica has not accepted a PRE-PREPARE for v and n with another digest.
    log.addSlotIfMissing(n)
    if let acceptedDigest = log[at: n].prePrepare?.digest {
      if acceptedDigest == d, !log[at: n].hasBatch, let batch {
        return installBatch(batch, at: n, &effects)
      }
      if acceptedDigest == d || isOn(.onePrePrepare) {
        return .secondPrePrepare(n, logged: acceptedDigest, received: d)
      }
      log[at: n].removeVotes(of: id)
    }
    let result: RuleResult = .prePrepareAccepted(
      n, in: view, low: lowWatermark, high: highWatermark)
    accept(prePrepare, batch, &effects)
    return result
  }

  private mutating func checkRequests(
    _ batch: Batch, of prePrepare: PrePrepare, _ effects: inout [Effect]
  ) -> RuleResult? {
    guard satisfies(.digestMatches, batch.digest == prePrepare.digest) else {
      return .wrongDigest(prePrepare.digest, actual: batch.digest)
    }
    for request in batch.requests where !satisfies(.requestsAuthentic, request.isAuthentic(for: id))
    {
      guard settings.requestsUseMACs else { return .forgedRequest(request) }
      if let result = checkUnverifiedRequest(request, in: batch, of: prePrepare, &effects) {
        return result
      }
    }
    return batch.clock == nil ? nil : checkClock(in: batch, of: prePrepare, &effects)
  }

  /// The backup logs the PRE-PREPARE and enters the prepare phase (§4.2).
  private mutating func accept(_ prePrepare: PrePrepare, _ batch: Batch?, _ effects: inout [Effect])
  {
    let n: SequenceNumber = prePrepare.sequence
    log[at: n].accept(prePrepare, in: settings)
    if let batch {
      log[at: n].add(batch, ignoringDigest: isOff(.digestMatches))
      for request in batch.requests { enqueue(request) }
    }
    // If the backup does not have the batch, it fetches the batch before voting (not in the paper).
    // Voting without it could produce a certificate that forces later views to re-propose a batch
    // that no replica has.
    if log[at: n].hasBatch {
      sendPrepare(for: n, &effects)
    } else {
      fetchBatch(at: n, from: [prePrepare.replica], &effects)
    }
    startViewChangeTimerIfNeeded(&effects)
    advancePhase(of: n, &effects)
  }
}
