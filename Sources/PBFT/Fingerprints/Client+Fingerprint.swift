extension Client: Fingerprintable {
  /// All that it holds but its key, which is that of its name.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, settings, outstanding, replies, queue, lastTimestamp)
    fingerprint.combine(accepted, view, retries, token)
    if isReading { fingerprint.combine("reading") }
    for other in others { fingerprint.combine(other.request, other.replies) }
    if !epochs.isEmpty || wantedEpoch > 0 { fingerprint.combine(epochs, wantedEpoch) }
  }
}
