internal import PBFT

/// A Byzantine replica that sends each of its own messages twice: once normally, and once in the
/// name of another replica.
///
/// The forged copy is authenticated with the Byzantine replica's own key.
struct ForgedSender: Adversary {
  let claimedSender: ReplicaID

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard message.author == .replica(replica.id) else { return [OutgoingMessage(message)] }
    return [
      OutgoingMessage(message),
      OutgoingMessage(
        message.altered(
          .sender(claimedSender), by: replica.signer.usingSameAuthentication(as: message))
      ),
    ]
  }

  mutating func intercept(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage] {
    guard message.author == .replica(nodeContext.id) else { return [OutgoingMessage(message)] }
    return [
      OutgoingMessage(message),
      OutgoingMessage(message.altered(.sender(claimedSender), by: nodeContext.signer)),
    ]
  }
}
