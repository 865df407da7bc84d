public import PBFT

extension ViewstampedReplica: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(executor, view, status.rawValue, lastNormal, entries)
    fingerprint.combine(acknowledged, announced, reminders)
    fingerprint.combine(callers, offers, hasOffered, viewsInVain)
    fingerprint.combine(early, question, recovery)
    fingerprint.combine(replicaTimers)
  }
}

extension ViewstampedReplica.DoViewChange: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, log, lastNormal)
  }
}

extension ViewstampedReplica.BufferedPrepare: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(sequence, batch) }
}

extension ViewstampedReplica.StateRequest: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(view, start, replica) }
}

extension ViewstampedReplica.Recovery: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(nonce, least, answers) }
}

extension ViewstampedReplica.Recovery.Answer: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(replica, view, log) }
}
