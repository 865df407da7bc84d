internal import PBFT

/// A primary that proposes each request twice, at sequence numbers n and n + 1.
///
/// The primary's protocol code does not know about the duplicate, so it assigns n + 1 to the next
/// request. The backups reject that proposal, but accept its duplicate at n + 2.
struct RepeatedRequest: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let (prePrepare, batch) = replica.ownProposal(in: message), let batch else {
      return [OutgoingMessage(message)]
    }
    return [
      OutgoingMessage(message),
      OutgoingMessage(replica.proposal(batch, at: prePrepare.sequence.next, in: prePrepare.view)),
    ]
  }
}
