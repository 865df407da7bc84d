public import PBFT

extension PaxosReplica: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(executor, promisedBallot, entries, role.rawValue, highestRound)
    fingerprint.combine(
      promises, votes, nextSequence, lastAnnouncedCommit, commitResendCount,
      electionCountSinceProgress)
    fingerprint.combine(pendingCatchUp, replicaTimers)
  }
}

extension PaxosReplica.Promise: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, acceptedEntries)
  }
}

extension PaxosReplica.Votes: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(sequence, senders) }
}

extension PaxosReplica.CatchUpRequest: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(lastNeeded, replica) }
}
