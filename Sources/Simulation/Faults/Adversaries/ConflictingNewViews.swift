internal import PBFT

/// A Byzantine primary that sends different valid NEW-VIEWs to different backups.
///
/// It builds an altered NEW-VIEW by removing the prepared requests from its own VIEW-CHANGE. If no
/// NEW-VIEW can be built that way, it sends the original.
///
/// The altered message goes to the recipients that the user listed, or by default to the replicas
/// with an ID above n / 2.
struct ConflictingNewViews: Adversary {
  /// Whether the user chose which replicas get the altered NEW-VIEW.
  ///
  /// If so, `intercept` is called only for messages to those replicas.
  let hasExplicitRecipients: Bool

  mutating func intercept(
    _ message: Message, to recipient: Principal, from replica: Replica, at now: Instant
  ) -> [OutgoingMessage] {
    guard let original = replica.ownNewView(in: message),
      hasExplicitRecipients || replica.shouldDeceive(recipient)
    else { return [OutgoingMessage(message)] }
    let viewChanges = original.viewChanges.map {
      $0.replica == replica.id ? $0.withoutPreparedCertificates(by: replica.signer) : $0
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
    let selectionOutcome: Selection.Choice = Selection.choose(
      from: viewChanges, by: settings.members, logSize: settings.logSize,
      rulesOff: settings.rulesOff)
    if case .decided(let selection) = selectionOutcome { return selection.rows }
    return nil
  }
}
