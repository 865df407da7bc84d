internal import PBFT

/// A Byzantine primary that sends a NEW-VIEW with no PRE-PREPAREs, even if there are prepared
/// requests to re-propose.
struct NewViewWithoutPrePrepares: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownNewView(in: message) else { return nil }
    return .newView(
      NewView(
        view: original.view, viewChanges: original.viewChanges, prePrepares: [],
        replica: replica.id,
        by: replica.signer))
  }
}
