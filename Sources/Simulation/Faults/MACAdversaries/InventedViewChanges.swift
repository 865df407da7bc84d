internal import PBFT

/// The fault `invent-view-changes`: the primary's NEW-VIEW contains forged VIEW-CHANGEs.
///
/// Each forgery claims that nothing has prepared, which justifies an empty set *O*. The primary
/// lacks the other replicas' keys, so it computes the MACs with its own.
struct InventedViewChanges: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownNewView(in: message) else { return nil }
    let forgedViewChanges: [ViewChange] = original.viewChanges.map {
      $0.withoutPreparedCertificates(by: replica.signer)
    }
    return .newView(replica.newView(original.view, from: forgedViewChanges) ?? original)
  }
}
