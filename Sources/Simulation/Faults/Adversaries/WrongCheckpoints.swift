internal import PBFT

/// An adversary whose CHECKPOINTs carry a digest that matches no state.
struct WrongCheckpoints: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard case .checkpoint(let checkpoint) = message, checkpoint.replica == replica.id else {
      return nil
    }
    return message.altered(
      .digest(.bogus, nil), by: replica.signer.usingSameAuthentication(as: message))
  }
}
