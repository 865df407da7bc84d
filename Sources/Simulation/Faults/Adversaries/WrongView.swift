internal import PBFT

/// A primary of view v that puts view v + 1 in its proposals, although it is not the primary of v +
/// 1.
struct WrongView: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return nil }
    return message.altered(.view(prePrepare.view.next), by: replica.signer)
  }
}
