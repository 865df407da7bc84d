internal import PBFT

/// The fault `thin-new-view`: the primary sends a NEW-VIEW whose set V is not a valid quorum of
/// VIEW-CHANGEs.
struct InsufficientNewView: Adversary {
  enum Flaw: String, Hashable, Sendable, CaseIterable {
    /// The NEW-VIEW holds one VIEW-CHANGE too few: 2f instead of 2f + 1.
    case few
    /// The NEW-VIEW holds 2f + 1 VIEW-CHANGEs, but one of them appears twice.
    case twice
    /// The NEW-VIEW holds 2f + 1 VIEW-CHANGEs, but the primary's own VIEW-CHANGE is for the wrong
    /// view (one too high).
    case other
  }

  let flaw: Flaw

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownNewView(in: message) else { return nil }
    // With MACs, the set V can hold more than a quorum of VIEW-CHANGEs. Trim V to a quorum before
    // introducing the flaw.
    var viewChanges: [ViewChange] =
      replica.settings.usesMACs
      ? Array(original.viewChanges.prefix(replica.settings.voteThresholds.newView))
      : original.viewChanges
    switch flaw {
    case .few: viewChanges.removeLast()
    case .twice: viewChanges[viewChanges.count - 1] = viewChanges[0]
    case .other:
      viewChanges = viewChanges.map {
        $0.replica != replica.id ? $0 : $0.altered(.view(original.view.next), by: replica.signer)
      }
    }
    // If the set O cannot be computed from the flawed set V, keep the O of the original NEW-VIEW.
    let flawedNewView: NewView =
      replica.newView(original.view, from: viewChanges)
      ?? NewView(
        view: original.view, viewChanges: viewChanges, prePrepares: original.prePrepares,
        replica: replica.id,
        by: replica.signer)
    return .newView(flawedNewView)
  }
}
