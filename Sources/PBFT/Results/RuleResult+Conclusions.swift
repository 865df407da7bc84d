/// The results that one rule result implies for related rules.
extension RuleResult {
  /// Calls `report` with this result and then with each result that it implies, all with the same
  /// values.
  ///
  /// For example, counting the second of three required COMMITs implies "not yet" for the rules
  /// `committed` and `quorum`. A vote or reply that falls short of its threshold is reported under
  /// the rule that is still waiting.
  public func conclusions(of kind: Message.Kind? = nil, _ tell: (RuleResult) -> Void) {
    let holds = verdict == .accepted
    let have = values[.have] ?? 0
    let isEnough = have >= values[.need] ?? 0
    // An unsatisfied implied rule inherits a rejected or ignored verdict, and otherwise gets "not
    // yet".
    let lack = verdict == .refused || verdict == .nothingNew ? verdict : .notYet
    func follows(_ rule: Rule, _ holds: Bool) {
      tell(RuleResult(rule, holds ? .accepted : lack, values))
    }
    switch rule {
    // A reply counts as accepted only once its quorum is complete, and a STATUS only if it caused
    // messages to be resent.
    case .replyQuorum, .tentativeQuorum, .readQuorum, .writeQuorum, .viewChangeAck:
      follows(rule, holds && isEnough)
    case .statusHelps: follows(rule, holds && have > 0)
    default: tell(self)
    }
    switch rule {
    case .requestAtPrimary where holds: follows(.relayRequest, false)
    case .relayRequest: follows(.requestAtPrimary, false)
    case .assignNumber:
      follows(.flowControl, true)
      if let n = values[.n], let low = values[.low], let interval = values[.interval],
        n - interval > low
      {
        follows(.logSlack, true)
      }
    case .flowControl where !holds:
      follows(.assignNumber, false)
      // The request is blocked by the high watermark, not by the primary's limit W on unexecuted
      // proposals.
      if let n = values[.n], let high = values[.high], n > high { follows(.logSlack, false) }
    case .higherViewKept: follows(.bufferBound, true)
    case .prepareCounts where !isEnough:
      follows(.prepared, false)
      follows(.primaryVotes, false)
    case .prepared: follows(.primaryVotes, holds)
    case .commitCounts where !isEnough:
      follows(.committed, false)
      follows(.quorum, false)
    case .committed, .newViewQuorum: follows(.quorum, holds)
    case .voteForOtherDigest:
      if kind == .prepare { follows(.prepareCounts, false) }
      if kind == .commit { follows(.commitCounts, false) }
    case .oneVote where kind == .checkpoint: follows(.checkpointCounts, false)
    case .stableCheckpoint:
      follows(.quorum, holds)
      follows(.garbageCollection, holds)
      if holds { follows(.ownCheckpoint, true) }
    case .ownCheckpoint where !holds:
      // Within the watermarks the replica can still catch up from its log, without a state
      // transfer.
      if let n = values[.n], let high = values[.high], n <= high { follows(.stateTransfer, false) }
    case .stateTransfer: follows(.checkpointVouched, true)
    case .timerStops where holds: follows(.timeout, false)
    case .resend, .timeout, .rebroadcast, .idleNull:
      if holds { follows(.timerCurrent, true) }
    case .stableProof where kind == .viewChange, .preparedProofs where kind == .viewChange:
      follows(.viewChangeCounts, false)
    case .viewChangeCounts where !isEnough: follows(.newViewQuorum, false)
    case .join: follows(.joinWeak, holds)
    case .claimsInWindow where !holds: follows(.viewChangeCounts, false)
    // Viewstamped Replication and Multi-Paxos use majorities, since their quorums need to share
    // only one replica.
    case .prepareOkCounts where !isEnough:
      follows(.committedByMajority, false)
      follows(.majority, false)
    case .committedByMajority, .doViewChangeQuorum, .acceptedByMajority, .majorityPromises:
      follows(.majority, holds && isEnough)
    case .logInOrder: follows(.viewChangingSilent, true)
    case .recoveryQuorum:
      follows(.recoveryNonce, true)
      if holds { follows(.recoveringSilent, true) }
    // A sequence number with a prepared certificate needs no null request.
    case .highestView where holds: follows(.nullRequest, false)
    case .changeAtCheckpoint where holds:
      for rule in [Rule.administratorAsks, .changeForEpoch, .oneChange, .leastMembers] {
        follows(rule, true)
      }
    default: break
    }
  }
}
