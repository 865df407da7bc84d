internal import PBFT

/// The fault `two-faced`: a replica sends conflicting VIEW-CHANGEs.
///
/// The false version has an empty prepared set P. It goes to the recipients listed in the fault
/// command or, if none are listed, to the replicas whose ID is above n / 2. The others get the true
/// version.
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
