/// Handles client requests whose MACs are valid at some replicas but invalid at others (TOCS 2002,
/// §4.3).
extension Replica {
  /// Decides what to do with a PRE-PREPARE whose request this replica cannot authenticate.
  ///
  /// If a correct replica is known to have authenticated the request, the result is nil and
  /// processing can continue. Otherwise the PRE-PREPARE is buffered (at most one per sequence
  /// number) or rejected.
  mutating func checkUnverifiedRequest(
    _ request: Request, in batch: Batch, of prePrepare: PrePrepare, _ effects: inout [Effect]
  ) -> RuleResult? {
    let n: SequenceNumber = prePrepare.sequence
    if isVouchedFor(request, in: batch, at: n, &effects) { return nil }
    guard isOn(.requestVouched), log[n]?.prePrepare == nil else {
      return .forgedRequest(request)
    }
    if !unverifiedProposals.contains(where: { $0.prePrepare.sequence == n }) {
      macState.unverifiedProposals.append(UnverifiedProposal(prePrepare: prePrepare, batch: batch))
    }
    // Add a log slot for n, because an uncommitted slot makes this replica ask the others for the
    // missing votes.
    log.addSlotIfMissing(n)
    return vouchingResult(for: request, in: batch, at: n)
  }

  /// Returns whether some correct replica is known to have verified a request that this replica
  /// cannot authenticate.
  func isVouchedFor(
    _ request: Request, in batch: Batch, at n: SequenceNumber, _ effects: inout [Effect]
  ) -> Bool {
    guard settings.requestsUseMACs else { return false }
    if holdsValidCopy(of: request) { return true }
    // Trust a batch that a NEW-VIEW re-proposes: f + 1 replicas pre-prepared it, so at least one
    // correct replica accepted its requests.
    if let slot = log[n], slot.prePrepare?.digest == batch.digest, isReproposed(slot) {
      return true
    }
    guard isOn(.requestVouched),
      vouchingReplicaCount(for: batch, at: n) >= voteThresholds.weakQuorum
    else {
      return false
    }
    reportDetail(vouchingResult(for: request, in: batch, at: n), &effects)
    return true
  }

  /// Counts the replicas that vouch for this batch: the primary, plus each backup whose PREPARE for
  /// it is in the log.
  ///
  /// Any f + 1 of them include a correct replica.
  package func vouchingReplicaCount(for batch: Batch, at n: SequenceNumber) -> Int {
    1 + (log[n]?.prepareVotes.count { $0.digest == batch.digest && $0.replica != primary } ?? 0)
  }

  private func vouchingResult(for request: Request, in batch: Batch, at n: SequenceNumber)
    -> RuleResult
  {
    .unverifiedRequest(
      request, at: n, have: vouchingReplicaCount(for: batch, at: n), need: voteThresholds.weakQuorum
    )
  }

  /// Processes each buffered PRE-PREPARE whose requests are now vouched for, and drops obsolete
  /// PRE-PREPAREs.
  mutating func retryUnverifiedProposals(_ effects: inout [Effect]) {
    for proposal in unverifiedProposals {
      let n: SequenceNumber = proposal.prePrepare.sequence
      let isObsolete: Bool = n <= lowWatermark || log[n]?.prePrepare != nil
      guard isObsolete || canVerify(proposal) else { continue }
      macState.unverifiedProposals.removeAll { $0 == proposal }
      guard !isObsolete else { continue }
      processDeferred(.prePrepare(proposal.prePrepare, proposal.batch), &effects) {
        replica, effects in
        replica.receive(proposal.prePrepare, proposal.batch, &effects)
      }
    }
  }

  private func canVerify(_ proposal: UnverifiedProposal) -> Bool {
    let vouchingCount: Int = vouchingReplicaCount(
      for: proposal.batch, at: proposal.prePrepare.sequence)
    if vouchingCount >= voteThresholds.weakQuorum { return true }
    return !settings.emulates(.waitingDespiteValidRequest)
      && proposal.batch.requests.allSatisfy { $0.isAuthentic(for: id) || holdsValidCopy(of: $0) }
  }

  private func holdsValidCopy(of request: Request) -> Bool {
    waitingRequests.contains { $0.request.digest == request.digest }
  }

  /// Discards the buffered, unverified PRE-PREPAREs when this replica leaves a view.
  mutating func dropUnverifiedRequests() {
    macState.unverifiedProposals.removeAll()
    // The primary also drops the requests that it proposed but could not prepare, because their
    // MACs may be invalid at every other replica. Waiting for those requests would make this
    // replica time out in every later view. A correct client will resend its request.
    guard settings.requestsUseMACs, isActive, isPrimary else { return }
    let unpreparedRequests: [Request] = log.slots.filter { $0.handledPhase < .prepared }
      .flatMap { $0.batch?.requests ?? [] }
    waitingRequests.removeAll { unpreparedRequests.contains($0.request) }
  }
}
