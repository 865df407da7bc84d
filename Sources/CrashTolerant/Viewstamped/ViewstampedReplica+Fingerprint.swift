public import PBFT

extension ViewstampedReplica: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(executor, view, status.rawValue, lastNormalView, entries)
    fingerprint.combine(highestAcknowledged, lastAnnouncedCommit, commitResendCount)
    fingerprint.combine(
      viewChangeSenders, doViewChanges, hasIssuedDoViewChange, consecutiveViewChanges)
    fingerprint.combine(bufferedPrepares, stateRequest, recovery)
    fingerprint.combine(replicaTimers)
  }
}

extension ViewstampedReplica.DoViewChange: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, log, lastNormalView)
  }
}

extension ViewstampedReplica.BufferedPrepare: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(sequence, batch) }
}

extension ViewstampedReplica.StateRequest: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, afterSequence, replica)
  }
}

extension ViewstampedReplica.Recovery: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(nonce, minimumView, responses)
  }
}

extension ViewstampedReplica.Recovery.Response: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(replica, view, log) }
}
