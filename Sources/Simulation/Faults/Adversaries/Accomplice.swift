internal import PBFT

/// A backup that colludes with an equivocating primary.
///
/// To each replica, it sends votes for whichever request the primary proposed to that replica.
/// Otherwise it follows the protocol.
struct Accomplice: Adversary {
  /// The primary's conflicting proposals, once it has sent them.
  private(set) var proposals: Equivocator.SentProposals?
  private var hasVoted: Bool = false

  mutating func recordProposals(_ sentProposals: Equivocator.SentProposals) {
    if proposals != sentProposals { (proposals, hasVoted) = (sentProposals, false) }
  }

  /// Suppresses the replica's normal PREPARE and COMMIT for the conflicting proposals, and lets
  /// other messages through.
  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let proposals, message.kind == .prepare || message.kind == .commit,
      message.view == proposals.view, message.sequence == proposals.sequence
    else { return [OutgoingMessage(message)] }
    return []
  }

  /// Returns the conflicting PREPAREs and COMMITs to send, once the primary has equivocated.
  ///
  /// The votes are returned only once for each set of proposals.
  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    guard let proposals, !hasVoted else { return [] }
    hasVoted = true
    return proposals.prepares(from: replica) + proposals.commits(from: replica)
  }

  /// Adds this adversary's state to a hash.
  func hashState(into fingerprint: inout Fingerprint) {
    fingerprint.combine(hasVoted)
    guard let proposals else { return }
    fingerprint.combine(proposals.view, proposals.sequence, proposals.digests)
  }
}
