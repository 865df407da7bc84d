internal import PBFT

/// A Byzantine primary that proposes each request twice, at consecutive sequence numbers.
///
/// The duplicate does not advance the primary's sequence counter. For example, request A is
/// proposed at 1 and 2, and then request B at 2 and 3. The backups reject B at 2, but accept it at
/// 3.
struct DuplicatingPrimary: Adversary {
  mutating func intercept(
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
