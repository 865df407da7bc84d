extension StableStorage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, viewChange, newView)
    // Release 0.2 hashed the constant `View(0)` at this position, and the fingerprints in its saved
    // sessions must still match.
    fingerprint.combine(fingerprint.usesLegacyLayout ? lastExecutionView : View(0))
    fingerprint.combine(stable, checkpoints, entries)
    if !epochs.isEmpty { fingerprint.combine(epochs) }
    if let crashTolerant { fingerprint.combine(crashTolerant) }
  }
}

extension StableStorage.Entry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, accepted, prepared, committed, batches)
    if !replacedDigests.isEmpty || decided != nil { fingerprint.combine(replacedDigests, decided) }
  }
}

extension StableStorage.Committed: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(prePrepare, commits, batch)
  }
}
