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
    func reportImplied(_ rule: Rule, _ isSatisfied: Bool) {
      report(RuleResult(rule, isSatisfied ? .accepted : unsatisfiedVerdict, values))
    }
    switch rule {
    // The rules that count replies or VIEW-CHANGE-ACKs are satisfied only once enough messages
    // match. The rule for STATUS messages is satisfied only if something was resent.
    case .replyQuorum, .tentativeQuorum, .readQuorum, .writeQuorum, .viewChangeAck:
      reportImplied(rule, isAccepted && hasRequiredCount)
    case .statusHelps: reportImplied(rule, isAccepted && actualCount > 0)
    default: report(self)
    }
    switch rule {
    case .requestAtPrimary where isAccepted: reportImplied(.relayRequest, false)
    case .relayRequest: reportImplied(.requestAtPrimary, false)
    case .assignNumber:
      reportImplied(.flowControl, true)
      if let n = values[.n], let low = values[.low], let interval = values[.interval],
        n - interval > low
      {
        reportImplied(.logSlack, true)
      }
    case .flowControl where !isAccepted:
      reportImplied(.assignNumber, false)
      // Report `logSlack` only if the primary cannot propose because n is above the high watermark,
      // rather than because too many of its proposals are unexecuted.
      if let n = values[.n], let high = values[.high], n > high { reportImplied(.logSlack, false) }
    case .higherViewKept: reportImplied(.bufferBound, true)
    case .prepareCounts where !hasRequiredCount:
      reportImplied(.prepared, false)
      reportImplied(.primaryVotes, false)
    case .prepared: reportImplied(.primaryVotes, isAccepted)
    case .commitCounts where !hasRequiredCount:
      reportImplied(.committed, false)
      reportImplied(.quorum, false)
    case .committed, .newViewQuorum: reportImplied(.quorum, isAccepted)
    case .voteForOtherDigest:
      if kind == .prepare { reportImplied(.prepareCounts, false) }
      if kind == .commit { reportImplied(.commitCounts, false) }
    case .oneVote where kind == .checkpoint: reportImplied(.checkpointCounts, false)
    case .stableCheckpoint:
      reportImplied(.quorum, isAccepted)
      reportImplied(.garbageCollection, isAccepted)
      if isAccepted { reportImplied(.ownCheckpoint, true) }
    case .ownCheckpoint where !isAccepted:
      // If the checkpoint is not above the high watermark, the replica can still reach it by
      // executing requests, so no state transfer is needed yet.
      if let n = values[.n], let high = values[.high], n <= high {
        reportImplied(.stateTransfer, false)
      }
    case .stateTransfer: reportImplied(.checkpointVouched, true)
    case .timerStops where isAccepted: reportImplied(.timeout, false)
    case .resend, .timeout, .rebroadcast, .idleNull:
      if isAccepted { reportImplied(.timerCurrent, true) }
    case .stableProof where kind == .viewChange, .preparedProofs where kind == .viewChange:
      reportImplied(.viewChangeCounts, false)
    case .viewChangeCounts where !hasRequiredCount: reportImplied(.newViewQuorum, false)
    case .join: reportImplied(.joinWeak, isAccepted)
    case .claimsInWindow where !isAccepted: reportImplied(.viewChangeCounts, false)
    // Viewstamped Replication and Multi-Paxos use majorities, since their quorums need to share
    // only one replica.
    case .prepareOkCounts where !hasRequiredCount:
      reportImplied(.committedByMajority, false)
      reportImplied(.majority, false)
    case .committedByMajority, .doViewChangeQuorum, .acceptedByMajority, .majorityPromises:
      reportImplied(.majority, isAccepted && hasRequiredCount)
    case .logInOrder: reportImplied(.viewChangingSilent, true)
    case .recoveryQuorum:
      reportImplied(.recoveryNonce, true)
      if isAccepted { reportImplied(.recoveringSilent, true) }
    // In a view change, a sequence number that has a prepared certificate is not filled with a null
    // request.
    case .highestView where isAccepted: reportImplied(.nullRequest, false)
    case .changeAtCheckpoint where isAccepted:
      for rule in [Rule.administratorAsks, .changeForEpoch, .oneChange, .leastMembers] {
        reportImplied(rule, true)
      }
    default: break
    }
  }
}
