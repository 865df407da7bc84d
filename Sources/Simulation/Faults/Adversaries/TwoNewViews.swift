internal import PBFT

/// A primary that starts its view with two different valid NEW-VIEWs.
///
/// In the second NEW-VIEW, the primary's own VIEW-CHANGE reports no prepared requests. The
/// recipients listed in the fault command get the second NEW-VIEW. If none are listed, the replicas
/// whose ID is above n / 2 get it.
struct TwoNewViews: Adversary {
  /// Whether the fault command lists recipients.
  ///
  /// If so, only messages to those recipients pass through this adversary.
  let hasNamedRecipients: Bool

  mutating func outgoing(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let original = replica.ownNewView(in: message),
      hasNamedRecipients || replica.isInUpperHalf(recipient)
    else { return [OutgoingMessage(message)] }
    let viewChanges = original.viewChanges.map {
      $0.replica == replica.id ? $0.withoutProofs(by: replica.signer) : $0
    }
    return [
      OutgoingMessage(.newView(replica.newView(original.view, from: viewChanges) ?? original))
    ]
  }
}

extension Replica {
  /// Returns this replica's NEW-VIEW for the given VIEW-CHANGEs, or nil if they are not enough to
  /// decide which requests to re-propose.
  func newView(_ view: View, from viewChanges: [ViewChange]) -> NewView? {
    guard let reproposedEntries = reproposals(from: viewChanges) else { return nil }
    return NewView(
      view: view, viewChanges: viewChanges,
      prePrepares: reproposedEntries.map {
        PrePrepare(view: view, sequence: $0.sequence, digest: $0.digest, replica: id, by: signer)
      }, replica: id, by: signer)
  }

  /// Returns the requests that a new view must re-propose (the set O), or nil if the given
  /// VIEW-CHANGEs are not enough to decide them.
  func reproposals(from viewChanges: [ViewChange]) -> [Selection.Row]? {
    let choice: Selection.Choice = Selection.choose(
      from: viewChanges, by: settings.members, logSize: settings.logSize,
      rulesOff: settings.rulesOff)
    if case .decided(let selection) = choice { return selection.rows }
    return nil
  }
}
