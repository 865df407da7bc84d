internal import PBFT

/// The fault `two-faced`: a replica sends its true VIEW-CHANGE to some replicas and one with an
/// empty P to the others.
///
/// The recipients listed in the fault command get the false one. If none are listed, the
/// higher-numbered half of the replicas gets it.
struct ConflictingViewChanges: Adversary {
  /// Whether the fault command lists recipients.
  ///
  /// If so, only messages to those recipients pass through this adversary.
  let hasNamedRecipients: Bool

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let viewChange = replica.ownViewChange(in: message),
      hasNamedRecipients || replica.isInUpperHalf(recipient)
    else { return [OutgoingMessage(message)] }
    return [OutgoingMessage(.viewChange(viewChange.withoutProofs(by: replica.signer)))]
  }
}
