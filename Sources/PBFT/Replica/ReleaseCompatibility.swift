/// A release that the setting `compat=` accepts.
///
/// The setting emulates a release, so that sessions saved by it replay unchanged.
/// ``EarlierBehaviour`` lists the differences, which mostly concern timers and how lagging replicas
/// catch up. The emulation never restores a safety defect.
package enum Release: String, Hashable, Comparable, Sendable, CaseIterable {
  case first = "0.1"
  case second = "0.2"
  case third = "0.3"
  case fourth = "0.4"
  case fifth = "0.5"
  case sixth = "0.6"
  case seventh = "0.7"
  case eighth = "0.8"
  case ninth = "0.9"

  /// Orders releases from the oldest to the newest.
  package static func < (lhs: Release, rhs: Release) -> Bool {
    lhs != rhs && allCases.first { $0 == lhs || $0 == rhs } == lhs
  }

  /// The engine revision that the release writes in the header of a session; nil for format 1.
  package var engineRevision: Int? {
    switch self {
    case .first, .second: nil
    case .third: 2
    case .fourth: 3
    case .fifth: 4
    case .sixth, .seventh: 5
    case .eighth, .ninth: 6
    }
  }

  /// Whether `compat=` restores any behaviour of the release; a fix for starved runs is not undone.
  package var hasEmulatedBehaviour: Bool {
    EarlierBehaviour.allCases.contains { self <= $0.lastAffectedRelease }
  }

  /// The release's Git commit hash.
  ///
  /// It identifies the release in traces and state hashes, and is also a valid value for the
  /// setting `compat=`.
  package var commitHash: String {
    switch self {
    case .first: "4009fe6"
    case .second: "07f9d94"
    case .third: "93a83adb"
    case .fourth: "3de9497f"
    case .fifth: "c716de72"
    case .sixth: "e3b8bcd9"
    case .seventh: "9f4c38ae"
    case .eighth: "04df91ab"
    case .ninth: "9c0318d3"
    }
  }
}

/// A behaviour of earlier releases that is emulated to replay their saved sessions.
///
/// The list is closed: a session that a later fix changes opens whole, and reports the difference.
package enum EarlierBehaviour: Sendable, CaseIterable {
  /// The view-change timeout doubles with each new view, until the replica executes a request.
  case doublingTimeoutPerView
  /// A replica does not treat votes above its high watermark as a sign that it has fallen behind.
  case ignoringVotesAboveWindow
  /// When the user fires the resend timer, the replica sends a STATUS (a request for missed
  /// messages) only if it knows that messages are missing.
  case statusOnlyIfMessagesMissing

  /// Replicas and clients do not retry some exchanges that fail during a reconfiguration.
  ///
  /// For example, a client asks only one replica for proof of the new membership, even if that
  /// replica never answers.
  case noRecoveryAcrossEpochs
  /// After a reconfiguration, a replica keeps its last log entries from the old configuration.
  ///
  /// The replica also resumes processing messages before it has the new configuration's state.
  case keepingSlotsAcrossEpochs
  /// A new view or a restart cancels the repair of a corrupt state.
  case cancellingStateRepair
  /// A replica validates the clock value in a proposal even if the proposal has already committed.
  case recheckingClockAfterCommit
  /// The view-change timer runs even for a request that is blocked by a missing request from the
  /// same client.
  ///
  /// The primary may also re-propose the blocked request endlessly, or fail to re-propose it when
  /// needed.
  case waitingOnUnexecutableRequests
  /// When a Byzantine replica runs as two instances, the second instance is not told about repaired
  /// links, changed settings or the current time.
  case notUpdatingSecondInstance
  /// A cluster that starts with 16 replicas, the maximum, cannot be reconfigured.
  case noReconfigurationAtMaxSize

  /// A replica that joined a view change started by others does not double its timeout when its
  /// timer first expires.
  case noBackOffInJoinedViewChange
  /// A replica fetches a request that it already holds.
  case refetchingStoredRequests
  /// With MACs, a backup that rejects a NEW-VIEW waits for its timer to expire instead of starting
  /// the next view change at once.
  case waitingAfterWrongNewView
  /// A new VIEW-CHANGE or VIEW-CHANGE-ACK overwrites the previous one from the same sender, even if
  /// the previous one is still needed.
  case forgettingAcknowledgements
  /// A replica keeps refreshing its MAC keys even while it makes no progress.
  case refreshingKeysWhileStalled
  /// A lagging replica relies on its resend timer to repeat its catch-up requests.
  ///
  /// For example, it does not ask for missed messages as soon as a state transfer ends.
  case recoveringOnlyByTimer
  /// Each attempt of a state transfer asks only one replica, no matter how many attempts have
  /// failed.
  case fetchingStateFromOneReplica
  /// A scenario may test an impossible condition, such as one about a disabled feature, without
  /// causing an error.
  case acceptingImpossibleConditions

  /// A replica forgets a proposal or vote above its high watermark.
  case discardingMessagesAboveWindow
  /// A replica forgets a message that it cannot use until the next epoch, unless it is a vote or
  /// view-change message between two current members.
  case discardingMessagesOfLaterEpoch
  /// A replica forgets a request that is ahead of its client's window.
  case discardingRequestsAboveWindow
  /// A backup compares the time in a proposal with its clock when it processes the proposal.
  case checkingClockWhenProcessed
  /// A buffered message is rejected if the MAC keys have changed since it arrived.
  case recheckingKeysWhenProcessed
  /// A replica resends nothing when a repeated NEW-KEY shows that its message was rejected.
  case ignoringRepeatedNewKey
  /// A DATA message is rejected if its MAC has an old key.
  case rejectingDataWithOldKey
  /// A replica that has discarded messages waits for its resend timer before it fetches a
  /// checkpoint within its watermarks.
  case forgettingDiscardedVotes
  /// A replica keeps waiting for the votes of one that has reached a checkpoint without them.
  case waitingForSkippedVotes
  /// A replica first asks only one other for a state, even if its votes may be needed.
  case fetchingFromOneUnderLoad
  /// A replica whose buffer was full does not ask for the rejected messages when it enters the view.
  case notAskingAfterFullBuffer
  /// A state transfer does not move on to a later checkpoint within the watermarks.
  case waitingForDiscardedState
  /// A backup runs its timer for a request that another replica sent, but does not relay it.
  case relayingOnlyFromClients
  /// A PRE-PREPARE with an unverified request stays buffered when a valid copy of the request arrives.
  case waitingDespiteValidRequest
  /// A replica keeps waiting for a state from a former member, which may have discarded it.
  case waitingForFormerMember
  /// A member that needs a state transfer anyway still postpones the proof of a new epoch.
  case postponingProofDuringTransfer

  /// Replicas and clients keep waiting for particular replicas, which may have crashed.
  ///
  /// They cannot tell a crash from a long loss of messages, so the remedies also change runs that
  /// would have recovered.
  case waitingForCrashedReplicas
  /// A state transfer makes use of only the checkpoint that the replica asked for last.
  case transferringOnlyExactState

  /// The last release that had this behaviour.
  fileprivate var lastAffectedRelease: Release {
    switch self {
    case .doublingTimeoutPerView, .ignoringVotesAboveWindow, .statusOnlyIfMessagesMissing: .first
    case .noRecoveryAcrossEpochs, .keepingSlotsAcrossEpochs, .cancellingStateRepair,
      .recheckingClockAfterCommit, .waitingOnUnexecutableRequests, .notUpdatingSecondInstance,
      .noReconfigurationAtMaxSize:
      .second
    case .noBackOffInJoinedViewChange, .refetchingStoredRequests, .waitingAfterWrongNewView,
      .forgettingAcknowledgements, .refreshingKeysWhileStalled, .recoveringOnlyByTimer,
      .fetchingStateFromOneReplica, .acceptingImpossibleConditions:
      .third
    case .discardingMessagesAboveWindow, .discardingMessagesOfLaterEpoch,
      .discardingRequestsAboveWindow, .checkingClockWhenProcessed, .recheckingKeysWhenProcessed,
      .ignoringRepeatedNewKey, .rejectingDataWithOldKey, .forgettingDiscardedVotes,
      .waitingForSkippedVotes, .fetchingFromOneUnderLoad, .notAskingAfterFullBuffer,
      .waitingForDiscardedState, .relayingOnlyFromClients, .waitingDespiteValidRequest,
      .waitingForFormerMember, .postponingProofDuringTransfer:
      .fourth
    case .waitingForCrashedReplicas, .transferringOnlyExactState: .fifth
    }
  }
}

extension Settings {
  /// Returns whether the settings emulate an earlier release that had this behaviour.
  @inline(__always)
  package func emulates(_ behaviour: EarlierBehaviour) -> Bool {
    guard let emulatedRelease else { return false }
    return emulatedRelease <= behaviour.lastAffectedRelease
  }

  /// Whether release 0.1 had all the features that these settings use.
  package var isSupportedByFirstRelease: Bool {
    `protocol` == .pbft && spare == 0 && maxOutstanding == 1 && maxClockDifference == nil
      && !hasOptimisations
  }
}
