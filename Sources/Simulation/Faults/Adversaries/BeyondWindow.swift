internal import PBFT

/// Proposes each request at H + 1, one number beyond the window.
struct BeyondWindow: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard replica.ownProposal(in: message) != nil else { return nil }
    return message.altered(.sequence(replica.high.next), by: replica.signer)
  }
}
