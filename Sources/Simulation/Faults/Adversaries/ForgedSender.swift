internal import PBFT

/// An adversary that also sends each of its messages in the name of another replica, signed with
/// the faulty replica's own key.
struct ForgedSender: Adversary {
  let claimedSender: ReplicaID

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard message.author == .replica(replica.id) else { return [Outgoing(message)] }
    return [
      Outgoing(message),
      Outgoing(message.altered(.sender(claimedSender), by: replica.signer.matching(message))),
    ]
  }

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from nodeContext: FaultyNodeContext
  ) -> [Outgoing] {
    guard message.author == .replica(nodeContext.id) else { return [Outgoing(message)] }
    return [
      Outgoing(message), Outgoing(message.altered(.sender(claimedSender), by: nodeContext.signer)),
    ]
  }
}
