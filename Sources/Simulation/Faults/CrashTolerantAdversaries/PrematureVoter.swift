internal import CrashTolerant
internal import PBFT

/// An adversary that acknowledges the next sequence number without having received its proposal.
///
/// It sends at most one such vote per resend period.
struct PrematureVoter: Adversary {
  private var lastSentAt: Instant?

  /// Returns a vote for the next sequence number, addressed to the leader.
  ///
  /// Returns no message if this replica is the leader, or if it sent such a vote within the last
  /// resend period.
  mutating func unpromptedMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    if let lastSentAt, now < lastSentAt + nodeContext.settings.resendPeriod { return [] }
    let leader = nodeContext.settings.primary(of: nodeContext.view)
    guard leader != nodeContext.id else { return [] }
    lastSentAt = now
    let n = (nodeContext.unexecutedEntries.last?.sequence ?? nodeContext.node.executed).next
    return [
      (
        nodeContext.makeMessage(nodeContext.messageBuilder.vote(for: n), in: nodeContext.view),
        .replica(leader)
      )
    ]
  }

  /// Adds the adversary's mutable state to a hash of the simulation's state.
  func hashState(into fingerprint: inout Fingerprint) { fingerprint.combine(lastSentAt) }
}
