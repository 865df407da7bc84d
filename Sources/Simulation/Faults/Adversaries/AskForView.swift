internal import CrashTolerant
internal import PBFT

/// An adversary that requests a needless view change, and repeats the request at most once per
/// resend period.
struct AskForView: Adversary {
  let view: View
  private var last: Instant?

  init(view: View) { self.view = view }

  mutating func ownMessages(of replica: Replica, at now: Instant) -> [AddressedMessage] {
    guard view > replica.view else { return [] }
    if let last, now < last + replica.settings.resendPeriod { return [] }
    last = now
    let message = Message.viewChange(
      replica.settings.usesMACs
        ? ViewChange(view: view, claims: replica.claims, replica: replica.id, by: replica.signer)
        : ViewChange(
          view: view, stable: replica.stable, prepared: replica.log.slots.compactMap(\.certificate),
          replica: replica.id, by: replica.signer))
    return replica.otherMembers.map { (message, .replica($0)) }
  }

  func combineMemory(into fingerprint: inout Fingerprint) { fingerprint.combine(last) }

  mutating func ownMessages(of nodeContext: FaultyNodeContext, at now: Instant)
    -> [AddressedMessage]
  {
    let (call, wanted): (CrashTolerantMessage.Content, View) = nodeContext.messages.viewChange(
      to: view, by: nodeContext.id, executed: nodeContext.node.executed)
    guard wanted > nodeContext.view else { return [] }
    if let last, now < last + nodeContext.settings.resendPeriod { return [] }
    last = now
    return nodeContext.others.map { (nodeContext.makeMessage(call, in: wanted), .replica($0)) }
  }
}
