internal import PBFT

/// An adversary that, as primary, proposes each request with a digest that does not match it: d ≠
/// D(m).
struct WrongDigest: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard replica.ownProposal(in: message) != nil else { return nil }
    return message.altered(.digest(.bogus, nil), by: replica.signer)
  }
}
