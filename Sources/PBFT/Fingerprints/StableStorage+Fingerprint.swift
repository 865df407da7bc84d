extension StableStorage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, viewChange, newView)
    // Sessions saved by release 0.1 include `lastExecutionView` in their fingerprints. Newer
    // sessions have `View(0)` in its place. Both kinds must still verify.
    fingerprint.combine(fingerprint.usesLegacyHashing ? lastExecutionView : View(0))
    fingerprint.combine(stableProof, checkpoints, entries)
    if !epochProofs.isEmpty { fingerprint.combine(epochProofs) }
    // Only Viewstamped Replication and Multi-Paxos replicas have this state.
    if let crashTolerant { fingerprint.combine(crashTolerant) }
  }
}

extension StableStorage.Entry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, acceptedPrePrepare, preparedProof, committedBatch, batches)
    if !replacedDigests.isEmpty || forwardedBatch != nil {
      fingerprint.combine(replacedDigests, forwardedBatch)
    }
  }
}

extension StableStorage.CommittedBatch: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(prePrepare, commits, batch)
  }
}
