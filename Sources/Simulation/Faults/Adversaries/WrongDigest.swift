internal import PBFT

/// Proposes each request under a digest that is not its own: d is not D(m).
struct WrongDigest: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard replica.ownProposal(in: message) != nil else { return nil }
    return message.altered(.digest(.bogus, nil), by: replica.signer)
  }
}
