internal import PBFT

/// The fault `invent-view-changes`: the primary's NEW-VIEW contains VIEW-CHANGEs that their named
/// senders never sent.
///
/// Each claims that nothing has prepared, which justifies an empty *O*. The primary can compute
/// their MACs only with its own keys.
struct InventedViewChanges: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownNewView(in: message) else { return nil }
    let forgedViewChanges: [ViewChange] = original.viewChanges.map {
      $0.withoutProofs(by: replica.signer)
    }
    return .newView(replica.newView(original.view, from: forgedViewChanges) ?? original)
  }
}
