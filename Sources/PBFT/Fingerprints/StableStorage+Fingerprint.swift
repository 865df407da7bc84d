extension StableStorage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, viewChange, newView)
    // Sessions of release 0.2 were hashed with a constant here.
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
