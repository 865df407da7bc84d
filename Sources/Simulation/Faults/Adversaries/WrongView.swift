internal import PBFT

/// Proposes in the name of the next view, which it does not lead.
struct WrongView: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return nil }
    return message.altered(.view(prePrepare.view.next), by: replica.signer)
  }
}
