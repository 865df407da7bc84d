extension Client: Fingerprintable {
  /// Combines the client's state except its signer, which is determined by its ID.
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
