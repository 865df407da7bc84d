internal import PBFT

/// Leaves out of its NEW-VIEW what V proves: O is empty.
struct OmittingNewView: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let old = replica.ownNewView(in: message) else { return nil }
    return .newView(
      NewView(
        view: old.view, viewChanges: old.viewChanges, prePrepares: [], replica: replica.id,
        by: replica.signer))
  }
}
