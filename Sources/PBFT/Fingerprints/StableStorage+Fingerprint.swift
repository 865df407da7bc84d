extension StableStorage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, isActive, viewChange, newView)
    // Sessions of release 0.2 were hashed with a constant here.
    fingerprint.combine(fingerprint.usesFirstLayout ? lastExecutionView : View(0))
    fingerprint.combine(stable, checkpoints, entries)
    if !epochs.isEmpty { fingerprint.combine(epochs) }
    if let benign { fingerprint.combine(benign) }
  }
}

extension StableStorage.Entry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, accepted, prepared, committed, batches)
    if !replaced.isEmpty || decided != nil { fingerprint.combine(replaced, decided) }
  }
}

extension StableStorage.Committed: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(prePrepare, commits, batch)
  }
}
