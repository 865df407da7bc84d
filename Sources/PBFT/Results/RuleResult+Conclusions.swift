extension RuleResult {
  /// Reports which protocol rules this result shows to be satisfied or unsatisfied.
  ///
  /// For example, accepting the second of three required COMMITs shows that the rule `committed` is
  /// not satisfied yet. Each reported result carries this result's `values`.
  public func forEachConclusion(of kind: Message.Kind? = nil, _ report: (RuleResult) -> Void) {
    let isAccepted = verdict == .accepted
    let actualCount = values[.have] ?? 0
    let hasRequiredCount = actualCount >= values[.need] ?? 0
    // Report an unsatisfied rule as `.notYet`, unless the message was rejected (`.refused`) or
    // ignored (`.nothingNew`).
    let unsatisfiedVerdict = verdict == .refused || verdict == .nothingNew ? verdict : .notYet
    func reportImpliedResult(_ rule: Rule, _ isSatisfied: Bool) {
      report(RuleResult(rule, isSatisfied ? .accepted : unsatisfiedVerdict, values))
    }
    switch rule {
    // Accepting one message does not satisfy these rules: they need enough matching messages.
    case .replyQuorum, .tentativeQuorum, .readQuorum, .writeQuorum, .viewChangeAck:
      reportImpliedResult(rule, isAccepted && hasRequiredCount)
    // This rule is satisfied only if the replica resent something in response to the STATUS
    // message.
    case .statusHelps: reportImpliedResult(rule, isAccepted && actualCount > 0)
    default: report(self)
    }
    switch rule {
    case .requestAtPrimary where isAccepted: reportImpliedResult(.relayRequest, false)
    case .relayRequest: reportImpliedResult(.requestAtPrimary, false)
    case .assignNumber:
      reportImpliedResult(.flowControl, true)
      if let n = values[.n], let lowWatermark = values[.low],
        let checkpointInterval = values[.interval],
        n - checkpointInterval > lowWatermark
      {
        reportImpliedResult(.logSlack, true)
      }
    case .flowControl where !isAccepted:
      reportImpliedResult(.assignNumber, false)
      // The log has run out of room only if n is above the high watermark. Otherwise the primary is
      // just waiting for its earlier proposals to execute.
      if let n = values[.n], let highWatermark = values[.high], n > highWatermark {
        reportImpliedResult(.logSlack, false)
      }
    case .higherViewKept: reportImpliedResult(.bufferBound, true)
    case .prepareCounts where !hasRequiredCount:
      reportImpliedResult(.prepared, false)
      reportImpliedResult(.primaryVotes, false)
      reportImpliedResult(.prepareRound, false)
    case .prepared:
      reportImpliedResult(.primaryVotes, isAccepted)
      reportImpliedResult(.prepareRound, isAccepted)
    case .commitCounts where !hasRequiredCount:
      reportImpliedResult(.committed, false)
      reportImpliedResult(.quorum, false)
    case .committed, .newViewQuorum: reportImpliedResult(.quorum, isAccepted)
    case .voteForOtherDigest:
      if kind == .prepare { reportImpliedResult(.prepareCounts, false) }
      if kind == .commit { reportImpliedResult(.commitCounts, false) }
    case .oneVote where kind == .checkpoint: reportImpliedResult(.checkpointCounts, false)
    case .stableCheckpoint:
      reportImpliedResult(.quorum, isAccepted)
      reportImpliedResult(.garbageCollection, isAccepted)
      if isAccepted { reportImpliedResult(.ownCheckpoint, true) }
    case .ownCheckpoint where !isAccepted:
      // If the checkpoint is not above the high watermark, the replica can still reach it by
      // executing requests, so no state transfer is needed yet.
      if let n = values[.n], let highWatermark = values[.high], n <= highWatermark {
        reportImpliedResult(.stateTransfer, false)
      }
    case .stateTransfer where verdict != .notYet: reportImpliedResult(.checkpointVouched, true)
    case .timerStops where isAccepted: reportImpliedResult(.timeout, false)
    case .resend, .timeout, .rebroadcast, .idleNull, .regularViewChange:
      if isAccepted { reportImpliedResult(.timerCurrent, true) }
    case .stableProof where kind == .viewChange, .preparedProofs where kind == .viewChange:
      reportImpliedResult(.viewChangeCounts, false)
    case .viewChangeCounts where !hasRequiredCount: reportImpliedResult(.newViewQuorum, false)
    case .join: reportImpliedResult(.joinWeak, isAccepted)
    case .claimsInWindow where !isAccepted: reportImpliedResult(.viewChangeCounts, false)
    // The next four cases are rules of Viewstamped Replication and Multi-Paxos. In those protocols
    // a quorum is a majority, because two quorums need only one replica in common.
    case .prepareOkCounts where !hasRequiredCount:
      reportImpliedResult(.committedByMajority, false)
      reportImpliedResult(.majority, false)
    case .committedByMajority, .doViewChangeQuorum, .acceptedByMajority, .majorityPromises:
      reportImpliedResult(.majority, isAccepted && hasRequiredCount)
    case .logInOrder: reportImpliedResult(.viewChangingSilent, true)
    case .recoveryQuorum:
      reportImpliedResult(.recoveryNonce, true)
      if isAccepted { reportImpliedResult(.recoveringSilent, true) }
    // In a view change, a sequence number that has a prepared certificate is not filled with a null
    // request.
    case .highestView where isAccepted: reportImpliedResult(.nullRequest, false)
    case .changeAtCheckpoint where isAccepted:
      for rule in [Rule.administratorAsks, .changeForEpoch, .oneChange, .leastMembers] {
        reportImpliedResult(rule, true)
      }
    default: break
    }
  }
}
