internal import Benign
internal import PBFT

/// Acknowledges the number after its last one without having it, and again after each resend period in which it does
/// anything.
struct FalseVotes: Adversary {
  private var last: Instant?

  mutating func ownMessages(of insider: Insider, at now: Instant) -> [Letter] {
    if let last, now < last + insider.settings.resendPeriod { return [] }
    let leader = insider.settings.primary(of: insider.view)
    guard leader != insider.id else { return [] }
    last = now
    let n = (insider.open.last?.sequence ?? insider.node.executed).next
    return [(insider.say(insider.messages.vote(for: n), in: insider.view), .replica(leader))]
  }

  func combineMemory(into fingerprint: inout Fingerprint) { fingerprint.combine(last) }
}
