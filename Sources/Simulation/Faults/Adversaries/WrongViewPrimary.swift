internal import PBFT

/// A Byzantine primary that puts view v + 1 in the PRE-PREPAREs that it sends in view v.
struct WrongViewPrimary: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let (prePrepare, _) = replica.ownProposal(in: message) else { return nil }
    return message.altered(.view(prePrepare.view.next), by: replica.signer)
  }
}
