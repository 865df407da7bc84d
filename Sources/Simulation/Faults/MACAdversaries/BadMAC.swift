internal import PBFT

/// The `bad-mac` fault, in which a replica's authenticators contain invalid MACs for some receivers
/// (§5.2).
///
/// All receivers of a broadcast get the same authenticator. Those whose MAC is valid accept the
/// message and cannot detect the fault.
struct BadMAC: Adversary {
  /// The receivers that get an invalid MAC; nil means every receiver.
  let receivers: [Principal]?

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard message.author == .replica(replica.id), !message.authenticator.isEmpty else {
      return [OutgoingMessage(message)]
    }
    let signer: Signer = replica.signer.withAuthenticator(message.authenticator)
    if case .client = recipient {
      return [
        OutgoingMessage(
          getsInvalidMAC(recipient)
            ? message.altered(nil, by: signer.withCorruptSignatures) : message)
      ]
    }
    let affectedReceivers: [ReplicaID] = message.authenticator.receivers.filter {
      getsInvalidMAC(.replica($0))
    }
    return [
      OutgoingMessage(
        message.altered(nil, by: signer.withInvalidSignatures(for: ReplicaSet(affectedReceivers))))
    ]
  }

  private func getsInvalidMAC(_ receiver: Principal) -> Bool {
    receivers?.contains(receiver) ?? true
  }
}
