internal import PBFT

/// A primary that proposes each request a second time, at the next sequence number.
///
/// The honest replica code is unaware of this, and assigns that sequence number to the next
/// request. The backups reject that proposal, but accept its repetition one sequence number later.
struct RepeatedRequest: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard let (prePrepare, batch) = replica.ownProposal(in: message), let batch else {
      return [Outgoing(message)]
    }
    return [
      Outgoing(message),
      Outgoing(replica.proposal(batch, at: prePrepare.sequence.next, in: prePrepare.view)),
    ]
  }
}
