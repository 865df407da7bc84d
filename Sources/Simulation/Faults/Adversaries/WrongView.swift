internal import PBFT

/// A primary that labels its proposals with the next view, of which it is not the primary.
struct WrongView: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return nil }
    return message.altered(.view(prePrepare.view.next), by: replica.signer)
  }
}
