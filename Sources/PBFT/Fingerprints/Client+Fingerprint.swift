extension Client: Fingerprintable {
  /// Adds the client's state to the fingerprint.
  ///
  /// The signer is left out, because the client's ID determines it.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(id, settings, outstandingRequest, replies, queue, lastTimestamp)
    fingerprint.combine(lastAcceptedReply, view, retryCount, retryTimerToken)
    if isReading { fingerprint.combine("reading") }
    for pipelinedRequest in pipelinedRequests {
      fingerprint.combine(pipelinedRequest.request, pipelinedRequest.replies)
    }
    if !memberships.isEmpty || requestedEpoch > 0 {
      fingerprint.combine(memberships, requestedEpoch)
    }
  }
}
