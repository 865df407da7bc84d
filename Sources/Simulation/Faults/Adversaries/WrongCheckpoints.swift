internal import PBFT

/// Gives in its CHECKPOINTs a digest of no state at all.
struct WrongCheckpoints: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard case .checkpoint(let checkpoint) = message, checkpoint.replica == replica.id else {
      return nil
    }
    return message.altered(.digest(.bogus, nil), by: replica.signer.matching(message))
  }
}
