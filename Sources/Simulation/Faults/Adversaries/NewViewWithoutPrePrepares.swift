internal import PBFT

/// A primary whose NEW-VIEW has an empty set O of PRE-PREPAREs, although its VIEW-CHANGEs (the set
/// V) may contain prepared requests.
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
