internal import PBFT

/// A primary that proposes each request at H + 1, just above the high watermark.
struct AboveWatermarkProposer: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard replica.ownProposal(in: message) != nil else { return nil }
    return message.altered(.sequence(replica.highWatermark.next), by: replica.signer)
  }
}
