extension StableStorage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, viewChange, newView)
    // Fingerprints in saved sessions must still match. Release 0.1 hashed `lastExecutionView` here,
    // and later releases hash the constant `View(0)` in its place.
    fingerprint.combine(fingerprint.usesLegacyHashing ? lastExecutionView : View(0))
    fingerprint.combine(stableProof, checkpoints, entries)
    if !epochProofs.isEmpty { fingerprint.combine(epochProofs) }
    // Include the stored state of a VR or Multi-Paxos replica.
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
