internal import PBFT

/// The fault `two-faced`: sends its true VIEW-CHANGE to some replicas and one with an empty P to
/// the others.
///
/// The named recipients get the false one; if none are named, the upper half of the replicas does.
struct ConflictingViewChanges: Adversary {
  /// Whether the fault names its recipients, in which case the adversary sees only messages to
  /// them.
  let hasNamedRecipients: Bool

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard let viewChange = replica.ownViewChange(in: message),
      hasNamedRecipients || replica.isInUpperHalf(recipient)
    else { return [Outgoing(message)] }
    return [Outgoing(.viewChange(viewChange.withoutProofs(by: replica.signer)))]
  }
}
