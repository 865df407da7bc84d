public import PBFT

/// The reason why a new primary cannot send its NEW-VIEW yet, although it holds enough
/// VIEW-CHANGEs.
///
/// This applies to the view change with MACs, in §4.5 of the PBFT journal paper (TOCS 2002).
public enum NewViewObstacle: Hashable, Sendable {
  /// Too few VIEW-CHANGEs have been confirmed by VIEW-CHANGE-ACKs from other replicas.
  case acknowledgements(have: Int, need: Int)
  /// No checkpoint qualifies as the start of the new view.
  ///
  /// At least `holders` replicas must have the checkpoint, and `quorum` replicas must have a low
  /// watermark at or below it.
  case checkpoint(holders: Int, quorum: Int)
  /// For one sequence number, the VIEW-CHANGEs give too little support to choose either a request
  /// or the null request.
  case undecided(ClaimDecision.Row, vouchers: Int, quorum: Int)
  /// The new primary must re-propose a batch, and knows its digest but not its requests.
  case missingBody(SequenceNumber, Digest)
}

extension Replica {
  /// The reason why this replica, as the new primary, cannot yet build a NEW-VIEW from its
  /// VIEW-CHANGEs.
  ///
  /// The value is nil unless MACs are used, this replica is the new primary, and enough
  /// VIEW-CHANGEs have arrived.
  package var newViewObstacle: NewViewObstacle? {
    let requiredCount: Int = settings.voteThresholds.newView
    guard settings.usesMACs, !isActive, isPrimary,
      viewChanges.count(where: { $0.view == view }) >= requiredCount
    else { return nil }
    let usableViewChanges: [ViewChange] = acknowledgedViewChanges
    guard usableViewChanges.count >= requiredCount else {
      return .acknowledgements(have: usableViewChanges.count, need: requiredCount)
    }
    let decision: ClaimDecision = ClaimDecision(
      usableViewChanges, members: settings.members, logSize: settings.logSize,
      rulesOff: settings.rulesOff)
    if case .decided(let newViewContents) = decision.choice {
      return missingBatches(of: newViewContents).first.map { .missingBody($0.sequence, $0.digest) }
    }
    guard let undecidedRow = decision.rows.first(where: { $0.outcome == .waits }) else {
      return .checkpoint(holders: decision.weakQuorum, quorum: decision.quorum)
    }
    return .undecided(undecidedRow, vouchers: decision.weakQuorum, quorum: decision.quorum)
  }

  /// Returns the VIEW-CHANGEs that this backup must still verify before it can accept its buffered
  /// NEW-VIEW for `view`.
  package func unconfirmedViewChanges(for view: View) -> [ViewChange] {
    unconfirmedNewViews.filter { $0.view == view }.flatMap(unconfirmedViewChanges)
  }

  /// The low watermark, or the checkpoint that the NEW-VIEW starts from if that is higher.
  ///
  /// The NEW-VIEW is considered only if the cluster uses MACs.
  package var effectiveLowWatermark: SequenceNumber {
    guard settings.usesMACs, let newView else { return lowWatermark }
    let decision: ClaimDecision = ClaimDecision(
      newView.viewChanges, members: settings.members, logSize: settings.logSize,
      rulesOff: settings.rulesOff)
    return max(lowWatermark, decision.chosenCheckpoint?.entry.sequence ?? lowWatermark)
  }
}
