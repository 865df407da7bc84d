public import PBFT

extension PaxosReplica: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(attendant, promised, entries, role.rawValue, round)
    fingerprint.combine(promises, votes, next, announced, reminders, electionsInVain)
    fingerprint.combine(question, bells)
  }
}

extension PaxosReplica.Promise: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(replica, accepted)
  }
}

extension PaxosReplica.Votes: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(sequence, senders) }
}

extension PaxosReplica.Question: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) { fingerprint.combine(end, replica) }
}
