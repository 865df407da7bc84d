internal import PBFT

/// A primary that replaces a client's request with a forged request, which the client has not
/// signed.
struct InventedRequest: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, batch) = replica.ownProposal(in: message),
      let original = batch?.requests.first
    else { return nil }
    // A faulty replica can sign only with its own key (§2).
    let forgedRequest = Request(
      .put(key: "x", value: "INVENTED"), timestamp: original.timestamp, client: original.client,
      by: replica.requestSigner)
    return replica.proposal(Batch([forgedRequest]), at: prePrepare.sequence, in: prePrepare.view)
  }

  func replacement(for message: Message, from nodeContext: FaultyNodeContext) -> Message? {
    guard let (_, n) = nodeContext.proposal(in: message) else { return nil }
    return nodeContext.makeProposal(nodeContext.forgedBatch, at: n)
  }
}
