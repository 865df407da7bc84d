internal import PBFT

/// The fault `invent-view-changes`: its NEW-VIEW contains VIEW-CHANGEs that their named senders never sent.
///
/// Each claims that nothing has prepared, so the empty *O* follows from them. It can make their MACs
/// only with its own keys.
struct InventedViewChanges: Adversary {
  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard let old = replica.ownNewView(in: message) else { return [Outgoing(message)] }
    let invented: [ViewChange] = old.viewChanges.map { $0.withoutProofs(by: replica.signer) }
    return [Outgoing(.newView(replica.newView(old.view, from: invented) ?? old))]
  }
}
