internal import PBFT

/// The fault `thin-new-view`: sends a NEW-VIEW whose V is not a valid quorum of VIEW-CHANGEs.
struct InsufficientNewView: Adversary {
  enum Flaw: String, Hashable, Sendable, CaseIterable {
    /// V holds 2f VIEW-CHANGEs.
    case few
    /// V holds 2f + 1 VIEW-CHANGEs, but two are from the same sender.
    case twice
    /// V holds 2f + 1 VIEW-CHANGEs, but the primary's own is for the next view.
    case other
  }

  let flaw: Flaw

  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let old = replica.ownNewView(in: message) else { return nil }
    // With MACs, V can hold more than a quorum.
    var members: [ViewChange] =
      replica.settings.usesMACs
      ? Array(old.viewChanges.prefix(replica.settings.needs.newView)) : old.viewChanges
    switch flaw {
    case .few: members.removeLast()
    case .twice: members[members.count - 1] = members[0]
    case .other:
      members = members.map {
        $0.replica != replica.id ? $0 : $0.altered(.view(old.view.next), by: replica.signer)
      }
    }
    // If the flawed V does not determine O, keep the original O.
    let thin: NewView =
      replica.newView(old.view, from: members)
      ?? NewView(
        view: old.view, viewChanges: members, prePrepares: old.prePrepares, replica: replica.id,
        by: replica.signer)
    return .newView(thin)
  }
}
