/// Derives the results of related protocol rules from the result of one rule.
extension RuleResult {
  /// Calls `report` with a result for this rule, and then with the results that follow from it for
  /// related rules.
  ///
  /// For example, counting the second of three required COMMITs also means that the rules
  /// `committed` and `quorum` are not yet satisfied. All reported results have the same `values`.
  public func forEachConclusion(of kind: Message.Kind? = nil, _ report: (RuleResult) -> Void) {
    let isAccepted = verdict == .accepted
    let actualCount = values[.have] ?? 0
    let hasRequiredCount = actualCount >= values[.need] ?? 0
    // An unsatisfied rule is reported as `.notYet`, unless this result is `.refused` or
    // `.nothingNew`. Those two verdicts are passed on unchanged.
    let unsatisfiedVerdict = verdict == .refused || verdict == .nothingNew ? verdict : .notYet
    func reportImpliedResult(_ rule: Rule, _ isSatisfied: Bool) {
      report(RuleResult(rule, isSatisfied ? .accepted : unsatisfiedVerdict, values))
    }
    switch rule {
    // The rules that count replies or VIEW-CHANGE-ACKs are satisfied only once enough messages
    // match. The rule for STATUS messages is satisfied only if something was resent.
    case .replyQuorum, .tentativeQuorum, .readQuorum, .writeQuorum, .viewChangeAck:
      reportImpliedResult(rule, isAccepted && hasRequiredCount)
    case .statusHelps: reportImpliedResult(rule, isAccepted && actualCount > 0)
    default: report(self)
    }
    switch rule {
    case .requestAtPrimary where isAccepted: reportImpliedResult(.relayRequest, false)
    case .relayRequest: reportImpliedResult(.requestAtPrimary, false)
    case .assignNumber:
      reportImpliedResult(.flowControl, true)
      if let n = values[.n], let low = values[.low], let interval = values[.interval],
        n - interval > low
      {
        reportImpliedResult(.logSlack, true)
      }
    case .flowControl where !isAccepted:
      reportImpliedResult(.assignNumber, false)
      // Report `logSlack` only if the primary cannot propose because n is above the high watermark,
      // rather than because too many of its proposals are unexecuted.
      if let n = values[.n], let high = values[.high], n > high {
        reportImpliedResult(.logSlack, false)
      }
    case .higherViewKept: reportImpliedResult(.bufferBound, true)
    case .prepareCounts where !hasRequiredCount:
      reportImpliedResult(.prepared, false)
      reportImpliedResult(.primaryVotes, false)
    case .prepared: reportImpliedResult(.primaryVotes, isAccepted)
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
      if let n = values[.n], let high = values[.high], n <= high {
        reportImpliedResult(.stateTransfer, false)
      }
    case .stateTransfer: reportImpliedResult(.checkpointVouched, true)
    case .timerStops where isAccepted: reportImpliedResult(.timeout, false)
    case .resend, .timeout, .rebroadcast, .idleNull:
      if isAccepted { reportImpliedResult(.timerCurrent, true) }
    case .stableProof where kind == .viewChange, .preparedProofs where kind == .viewChange:
      reportImpliedResult(.viewChangeCounts, false)
    case .viewChangeCounts where !hasRequiredCount: reportImpliedResult(.newViewQuorum, false)
    case .join: reportImpliedResult(.joinWeak, isAccepted)
    case .claimsInWindow where !isAccepted: reportImpliedResult(.viewChangeCounts, false)
    // Viewstamped Replication and Multi-Paxos use majorities, since their quorums need to share
    // only one replica.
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
