internal import PBFT

/// A primary that sends its NEW-VIEW with an empty O, omitting the requests that V proves prepared.
struct OmittingNewView: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownNewView(in: message) else { return nil }
    return .newView(
      NewView(
        view: original.view, viewChanges: original.viewChanges, prePrepares: [],
        replica: replica.id,
        by: replica.signer))
  }
}
