internal import CrashTolerant
internal import PBFT

/// An adversary that acknowledges the next sequence number without having received it, at most once
/// per resend period.
struct FalseVotes: Adversary {
  private var last: Instant?

  mutating func ownMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    if let last, now < last + nodeContext.settings.resendPeriod { return [] }
    let leader = nodeContext.settings.primary(of: nodeContext.view)
    guard leader != nodeContext.id else { return [] }
    last = now
    let n = (nodeContext.open.last?.sequence ?? nodeContext.node.executed).next
    return [
      (
        nodeContext.makeMessage(nodeContext.messages.vote(for: n), in: nodeContext.view),
        .replica(leader)
      )
    ]
  }

  func combineMemory(into fingerprint: inout Fingerprint) { fingerprint.combine(last) }
}
