extension StableStorage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, viewChange, newView)
    // Release 0.2 hashed the constant `View(0)` at this position, and the fingerprints in its saved
    // sessions must still match.
    fingerprint.combine(fingerprint.usesLegacyLayout ? lastExecutionView : View(0))
    fingerprint.combine(stableProof, checkpoints, entries)
    if !epochProofs.isEmpty { fingerprint.combine(epochProofs) }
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
