internal import PBFT

/// A primary that removes one client's requests from its proposals.
///
/// An emptied batch becomes the null request, so that other clients are still served.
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
