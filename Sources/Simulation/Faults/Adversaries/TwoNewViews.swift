internal import PBFT

/// A primary that starts its view with two different valid NEW-VIEWs.
///
/// In the second, the primary's own VIEW-CHANGE in V has an empty P. The named recipients get the
/// second NEW-VIEW; if none are named, the upper half of the replicas does.
struct TwoNewViews: Adversary {
  /// Whether the fault names its recipients, in which case the adversary sees only messages to
  /// them.
  let isDirected: Bool

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [Outgoing] {
    guard let old = replica.ownNewView(in: message),
      isDirected || replica.isInUpperHalf(recipient)
    else { return [Outgoing(message)] }
    let members = old.viewChanges.map {
      $0.replica == replica.id ? $0.withoutProofs(by: replica.signer) : $0
    }
    return [Outgoing(.newView(replica.newView(old.view, from: members) ?? old))]
  }
}

extension Replica {
  /// Returns a NEW-VIEW from this replica with the given V and the O computed from it; nil if V
  /// does not determine O.
  func newView(_ view: View, from members: [ViewChange]) -> NewView? {
    guard let rows = rows(from: members) else { return nil }
    return NewView(
      view: view, viewChanges: members,
      prePrepares: rows.map {
        PrePrepare(view: view, sequence: $0.sequence, digest: $0.digest, replica: id, by: signer)
      }, replica: id, by: signer)
  }

  /// Returns the entries of O computed from the given VIEW-CHANGEs; nil if they do not determine O.
  func rows(from members: [ViewChange]) -> [Selection.Row]? {
    let choice: Selection.Choice = Selection.choose(
      from: members, by: settings.members, logSize: settings.logSize, rulesOff: settings.rulesOff)
    if case .decided(let selection) = choice { return selection.rows }
    return nil
  }
}
