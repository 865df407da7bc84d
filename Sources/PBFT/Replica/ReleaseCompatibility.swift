/// An earlier release whose behaviour `compat=` restores, so that its sessions replay as saved.
///
/// It affects timers and catching up. It never restores a safety defect.
package enum Release: String, Hashable, Sendable, CaseIterable {
  case first = "0.1"
  case second = "0.2"
  case third = "0.3"

  /// The release's commit, which names it in traces and hashes, and which `compat=` also accepts.
  package var commit: String {
    switch self {
    case .first: "4009fe6"
    case .second: "07f9d94"
    case .third: "93a83adb"
    }
  }
}

/// A behaviour that releases up to ``lastRelease`` had.
package enum EarlierBehaviour: Sendable {
  /// The timeout doubles with each view since the last execution.
  case backOffByViews
  /// Votes above the high watermark do not show a replica that it is behind.
  case ignoringVotesAboveWindow
  /// A resend timer that the user fires sends nothing if nothing is missing.
  case noStatusOnForcedResend

  /// No further STATUS or EPOCH helps a replica or client to catch up across a reconfiguration.
  case noRecoveryAcrossEpochs
  /// A new epoch keeps the last slots of the old one, and fetches its state last.
  case keepingSlotsAcrossEpochs
  /// A new view or a restart cancels the repair of a corrupt state.
  case cancellingStateRepair
  /// The clock of a committed proposal is checked again.
  case recheckingCommittedClocks
  /// A request that cannot execute yet runs the timer, and may be proposed for ever or never.
  case waitingOnUnexecutableRequests
  /// The second copy of a twin (a Byzantine replica that runs twice) ignores healed links, changed
  /// settings and the clock.
  case secondCopyIgnoringChanges
  /// A cluster of 16 has no administrator.
  case fixedClusterOfSixteen

  /// A replica that joined a view change does not double its timeout after the first expiry.
  case noBackOffAfterJoining
  /// A replica fetches a request that it already holds.
  case fetchingHeldRequests
  /// With MACs, a backup that rejects a NEW-VIEW waits for its timer.
  case waitingAfterWrongNewView
  /// A later VIEW-CHANGE or VIEW-CHANGE-ACK replaces its sender's earlier one, whatever the view.
  case forgettingAcknowledgements
  /// Keys keep changing while a replica makes no progress.
  case refreshingKeysWhileStalled
  /// Each step of a recovery waits for the resend timer.
  case recoveringOnlyByTimer
  /// A replica that fetches a state asks only one other, however many have failed to answer.
  case askingOneSourceAtATime
  /// A scenario condition that can never hold under the settings evaluates to false instead of
  /// being an error.
  case acceptingImpossibleConditions

  fileprivate var lastRelease: Release {
    switch self {
    case .backOffByViews, .ignoringVotesAboveWindow, .noStatusOnForcedResend: .first
    case .noRecoveryAcrossEpochs, .keepingSlotsAcrossEpochs, .cancellingStateRepair,
      .recheckingCommittedClocks, .waitingOnUnexecutableRequests, .secondCopyIgnoringChanges,
      .fixedClusterOfSixteen:
      .second
    case .noBackOffAfterJoining, .fetchingHeldRequests, .waitingAfterWrongNewView,
      .forgettingAcknowledgements, .refreshingKeysWhileStalled, .recoveringOnlyByTimer,
      .askingOneSourceAtATime, .acceptingImpossibleConditions:
      .third
    }
  }
}

extension Settings {
  /// Whether `compat=` names a release that had this behaviour.
  @inline(__always)
  package func usesLegacy(_ behaviour: EarlierBehaviour) -> Bool {
    switch compatibility {
    case nil: false
    case .first: true
    case .second: behaviour.lastRelease != .first
    case .third: behaviour.lastRelease == .third
    }
  }

  /// Whether release 0.1 had all the features that these settings use.
  package var existedInFirstRelease: Bool {
    `protocol` == .pbft && spare == 0 && outstanding == 1 && clockBound == nil && !hasOptimisations
  }
}
