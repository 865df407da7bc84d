extension Client: Fingerprintable {
  /// Combines the client's state except its signer, which is determined by its ID.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, settings, outstanding, replies, queue, lastTimestamp)
    fingerprint.combine(accepted, view, retries, retryTimerToken)
    if isReading { fingerprint.combine("reading") }
    for other in pipelined { fingerprint.combine(other.request, other.replies) }
    if !epochs.isEmpty || requestedEpoch > 0 { fingerprint.combine(epochs, requestedEpoch) }
  }
}
