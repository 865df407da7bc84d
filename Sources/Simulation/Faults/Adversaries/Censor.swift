internal import PBFT

/// A primary that removes one client's requests from its proposals.
///
/// If that leaves a batch empty, the primary proposes the null request, so that later requests from
/// other clients can still execute.
struct Censor: Adversary {
  let client: ClientID

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, batch) = replica.ownProposal(in: message), let batch,
      batch.requests.contains(where: { $0.client == client })
    else { return nil }
    let remainingBatch = Batch(batch.requests.filter { $0.client != client })
    return replica.proposal(remainingBatch, at: prePrepare.sequence, in: prePrepare.view)
  }
}
