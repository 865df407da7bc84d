/// The protocols that each rule belongs to.
extension Rule {
  /// The protocols that follow this rule.
  ///
  /// The switch is exhaustive, so a new rule does not compile until it is listed here.
  private var protocols: [ReplicationProtocol] {
    switch self {
    case .authentic, .knownSender, .requestFresh, .requestNewest, .requestAtPrimary, .relayRequest,
      .requestDuringViewChange, .sameView, .executeInOrder, .exactlyOnce, .replyCurrent,
      .rebroadcast, .statusHelps, .timerCurrent, .timeout, .backOff, .resend:
      [.pbft, .vr, .paxos]
    case .fromPrimary, .notFromPrimary:
      [.pbft, .vr]
    case .majority, .firstReply, .commitTold:
      [.vr, .paxos]
    case .clusterSize, .quorum, .flowControl, .assignNumber, .logSlack, .idleNull, .active,
      .higherViewKept, .bufferBound, .withinWatermarks, .oneVote, .digestMatches,
      .requestsAuthentic, .onePrePrepare, .prepareCounts, .commitCounts, .voteBeforeProposal,
      .voteForOtherDigest, .prePrepared, .prepared, .primaryVotes, .committed, .oneReply,
      .replyQuorum, .checkpointInterval, .checkpointNew, .checkpointCounts, .stableCheckpoint,
      .ownCheckpoint, .garbageCollection, .stateTransfer, .checkpointVouched, .dataWanted,
      .dataDigest, .dataHeld, .timerOnRequest, .timerStops, .viewChangeCurrent, .viewChangeOnce,
      .stableProof, .preparedProofs, .viewChangeCounts, .join, .joinWeak, .newViewTimer,
      .newViewFromPrimary, .newViewCurrent, .newViewQuorum, .newViewComputed, .proofsInViewChange,
      .highestView, .nullRequest, .durablePrePrepared, .durablePrepared, .durableView,
      .durableNewView, .durableCheckpoint, .durableExecuted, .reconnect, .administratorAsks,
      .changeForEpoch, .oneChange, .leastMembers, .changeAtCheckpoint, .oldVotesVoid,
      .fillToCheckpoint, .pendingWaits, .stableHandOver, .sameEpoch, .epochProof,
      .stayUntilTakenOver, .oldKeysErased, .repliesOfEpoch, .clientOrder, .clientWindow, .clockNear,
      .clockOnce, .ownWords, .keyCurrent, .requestVouched, .prePreparedSet, .claimsInWindow,
      .viewChangeAck, .checkpointChoice, .noConflict, .vouchedPrepared, .bodyHeld, .nullBelow,
      .preparedNullKept, .decisionVouched, .tentativePrepared, .tentativeQuorum, .tentativeSameView,
      .rollBack, .digestReply, .onlyReads, .readCommitted, .readAfterRollBack, .readQuorum,
      .writeQuorum, .noReadsAtChange:
      [.pbft]
    case .logInOrder, .prepareOkCounts, .committedByMajority, .viewChangingSilent, .oneVoiceCalls,
      .twoExchanges, .doViewChangeQuorum, .latestNormalView, .lastNormalOnNormal, .highestCommit,
      .startViewOnce, .recoveringSilent, .recoveryNonce, .recoveryQuorum, .viewSurvives,
      .stateFromNormal, .transferKeepsLog:
      [.vr]
    case .ballotOwner, .promiseHigher, .promiseKept, .promiseDurable, .promiseTells,
      .majorityPromises, .highestBallotValue, .noOpFills, .oneValuePerBallot, .acceptedByMajority,
      .commitOwnBallot, .stepDown, .nackTells, .duelBackOff:
      [.paxos]
    }
  }

  /// Whether the replicas and clients of a protocol follow it.
  public func isOf(_ protocol: ReplicationProtocol) -> Bool { protocols.contains(`protocol`) }

  /// Why it cannot be disabled in a cluster of this protocol; nil when it can.
  public func cannotBeOff(in protocol: ReplicationProtocol) -> String? {
    guard isOf(`protocol`) else {
      return "\(`protocol`.name) has no such rule (`rules` lists the rules that it has)"
    }
    if let cannotBeOff { return cannotBeOff }
    guard `protocol`.toleratesOnlyCrashes, isOf(.pbft) else { return nil }
    return [.authentic, .rebroadcast, .timeout, .backOff, .resend].contains(self)
      ? nil : "the simulator can disable it only for PBFT"
  }
}
