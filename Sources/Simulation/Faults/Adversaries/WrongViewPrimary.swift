internal import PBFT

/// A Byzantine primary that sends its PRE-PREPAREs with the next view's number instead of the
/// current one.
struct WrongViewPrimary: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return nil }
    return message.altered(.view(prePrepare.view.next), by: replica.signer)
  }
}
