internal import CrashTolerant
internal import PBFT

/// An adversary that requests a needless view change to `view`.
///
/// Until the replica reaches that view, the request is repeated at most once per resend period.
struct NeedlessViewChange: Adversary {
  let view: View
  private var lastSentAt: Instant?

  init(view: View) { self.view = view }

  mutating func unpromptedMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    guard view > replica.view else { return [] }
    if let lastSentAt, now < lastSentAt + replica.settings.resendPeriod { return [] }
    lastSentAt = now
    let message = Message.viewChange(
      replica.settings.usesMACs
        ? ViewChange(view: view, claims: replica.claims, replica: replica.id, by: replica.signer)
        : ViewChange(
          view: view, stable: replica.stableProof,
          prepared: replica.log.slots.compactMap(\.certificate),
          replica: replica.id, by: replica.signer))
    return replica.otherMembers.map { (message, .replica($0)) }
  }

  func hashState(into fingerprint: inout Fingerprint) { fingerprint.combine(lastSentAt) }

  mutating func unpromptedMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    let (content, targetView): (CrashTolerantMessage.Content, View) = nodeContext.messageBuilder
      .viewChange(
        to: view, by: nodeContext.id, executed: nodeContext.node.executed)
    guard targetView > nodeContext.view else { return [] }
    if let lastSentAt, now < lastSentAt + nodeContext.settings.resendPeriod { return [] }
    lastSentAt = now
    return nodeContext.otherReplicas.map {
      (nodeContext.makeMessage(content, in: targetView), .replica($0))
    }
  }
}
