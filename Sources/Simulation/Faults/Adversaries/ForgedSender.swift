internal import PBFT

/// An adversary that sends an extra copy of each message in the name of another replica.
///
/// The copy is signed with the faulty replica's own key.
struct ForgedSender: Adversary {
  let claimedSender: ReplicaID

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard message.author == .replica(replica.id) else { return [OutgoingMessage(message)] }
    return [
      OutgoingMessage(message),
      OutgoingMessage(
        message.altered(.sender(claimedSender), by: replica.signer.usingAuthentication(of: message))
      ),
    ]
  }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [OutgoingMessage] {
    guard message.author == .replica(nodeContext.id) else { return [OutgoingMessage(message)] }
    return [
      OutgoingMessage(message),
      OutgoingMessage(message.altered(.sender(claimedSender), by: nodeContext.signer)),
    ]
  }
}
