extension MACState: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(prePrepared, acknowledgements, unconfirmedNewViews, startingCheckpoint)
    fingerprint.combine(replacedViewChanges, unverifiedProposals.count)
    for proposal in unverifiedProposals { fingerprint.combine(proposal.prePrepare, proposal.batch) }
  }
}

extension OptimisationState: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(
      tentativeExecution, tentativeState, rolledBackExecution, minSequenceForReads, pendingReads,
      forwardedDecisions)
    fingerprint.combine(executedBatches.count)
    for entry in executedBatches {
      fingerprint.combine(entry.sequence, entry.batch, entry.wasForwarded)
    }
  }
}

extension TentativeExecution: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, view, batch)
    for outcome in outcomes { fingerprint.combine(outcome.result, outcome.isSkipped) }
  }
}
