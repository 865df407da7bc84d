internal import PBFT

/// The fault `two-faced`: a replica sends a false VIEW-CHANGE to some replicas and the true one to
/// the others.
///
/// The false one has an empty prepared set P. The user can choose who receives it. By default, it
/// goes to the replicas whose ID is above n / 2.
struct ConflictingViewChanges: Adversary {
  /// Whether the user chose which replicas receive the false VIEW-CHANGE.
  ///
  /// If so, `intercept` is called only for messages to those replicas.
  let hasExplicitRecipients: Bool

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let viewChange = replica.ownViewChange(in: message),
      hasExplicitRecipients || replica.shouldDeceive(recipient)
    else { return [OutgoingMessage(message)] }
    return [
      OutgoingMessage(.viewChange(viewChange.withoutPreparedCertificates(by: replica.signer)))
    ]
  }
}
