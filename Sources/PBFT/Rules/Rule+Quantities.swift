extension Rule {
  /// The quantities on which the rule's results are based, in the order in which they are stored;
  /// some results carry only a subset.
  ///
  /// A rule that is only ever reported with another has none of its own: see
  /// ``RuleResult/conclusions(of:_:)``.
  public var quantities: [Quantity] {
    switch self {
    case .authentic, .quorum, .logSlack, .primaryVotes, .garbageCollection, .joinWeak: []
    case .clusterSize, .replyQuorum: [.have, .need]
    // Requests
    case .requestFresh, .replyCurrent: [.timestamp, .lastTimestamp]
    case .requestNewest: [.timestamp, .heldTimestamp]
    case .requestAtPrimary, .nullRequest, .dataWanted: [.n]
    case .requestDuringViewChange: [.ownView]
    case .flowControl: [.n, .executed, .window, .high]
    case .assignNumber: [.n, .low, .high, .interval]
    case .idleNull, .ownCheckpoint: [.n, .executed, .high]
    case .requestsAuthentic: [.client]
    case .exactlyOnce: [.client, .timestamp, .n]
    case .rebroadcast: [.client, .timestamp, .have]
    // The three phases
    case .knownSender, .relayRequest, .oneReply, .reconnect: [.replica]
    case .active, .sameView, .higherViewKept, .viewChangeCurrent, .newViewCurrent:
      [.view, .ownView]
    case .bufferBound: [.replica, .have, .need]
    case .withinWatermarks: [.n, .low, .high]
    case .oneVote: [.replica, .n, .held, .offered]
    case .fromPrimary: [.replica, .need, .view]
    case .notFromPrimary, .newViewFromPrimary: [.replica, .view]
    case .digestMatches: [.offered, .held]
    case .onePrePrepare: [.n, .view, .low, .high, .held, .offered]
    case .voteBeforeProposal: [.n, .have]
    case .voteForOtherDigest, .dataDigest: [.n, .held, .offered]
    case .prepareCounts, .commitCounts, .prepared, .committed, .checkpointCounts,
      .stableCheckpoint, .stableProof:
      [.have, .need, .n]
    case .prePrepared: [.n, .view]
    case .executeInOrder: [.n, .executed]
    // Checkpoints and catching up
    case .checkpointInterval: [.n, .interval]
    case .checkpointNew: [.n, .low]
    case .stateTransfer: [.n, .executed, .have, .high]
    case .checkpointVouched: [.have, .need, .n, .high]
    case .dataHeld: [.n, .replica]
    case .statusHelps: [.replica, .have]
    // Timers
    case .timerOnRequest: [.client, .timestamp, .duration]
    case .timerStops: [.client, .timestamp]
    case .timerCurrent: [.replica, .client]
    case .timeout: [.ownView, .view]
    case .backOff: [.view, .duration]
    case .resend: [.executed, .low, .view]
    // View change
    case .viewChangeOnce: [.replica, .view, .heldView]
    case .preparedProofs: [.n, .view, .have, .need]
    case .viewChangeCounts, .newViewQuorum: [.have, .need, .view]
    case .join: [.have, .need, .view, .ownView]
    case .newViewTimer: [.have, .need, .view, .duration]
    case .newViewComputed: [.have, .need, .minS, .maxS]
    case .proofsInViewChange: [.have, .n, .view]
    case .highestView: [.n, .view, .need]
    // Stable storage
    case .durablePrePrepared, .durablePrepared: [.n, .view]
    case .durableView, .durableNewView: [.view, .ownView]
    case .durableCheckpoint: [.n]
    case .durableExecuted: [.n, .view, .executed]
    // Other members
    case .administratorAsks: [.client]
    case .changeForEpoch, .leastMembers: [.have, .need]
    case .oneChange, .fillToCheckpoint: [.n]
    case .changeAtCheckpoint: [.n, .interval]
    case .oldVotesVoid: [.n, .have, .high]
    case .pendingWaits: [.n, .duration]
    case .stableHandOver: [.n, .executed]
    case .sameEpoch: [.replica, .view, .ownView]
    case .epochProof: [.n, .view, .have, .need]
    case .stayUntilTakenOver: [.have, .need]
    case .oldKeysErased: [.view]
    case .repliesOfEpoch: [.view, .ownView]
    // Several requests at once, and clocks
    case .clientOrder: [.client, .timestamp, .lastTimestamp]
    case .clientWindow: [.timestamp, .lastTimestamp, .need]
    case .clockNear: [.clock, .ownClock]
    case .clockOnce: [.n]
    // MACs and the optimisations of section 5
    case .ownWords, .viewChangeAck: [.replica, .view, .have, .need]
    case .keyCurrent: [.replica, .have, .need]
    case .requestVouched: [.client, .n, .have, .need]
    case .prePreparedSet: [.have, .view]
    case .claimsInWindow: [.n, .low, .high]
    case .checkpointChoice, .nullBelow, .decisionVouched: [.n, .have, .need]
    case .noConflict, .vouchedPrepared: [.n, .view, .have, .need]
    case .bodyHeld, .preparedNullKept, .noReadsAtChange: [.n]
    case .tentativePrepared, .readCommitted: [.n, .executed]
    case .tentativeQuorum, .writeQuorum: [.have, .need]
    case .tentativeSameView: [.view]
    case .rollBack: [.n, .view]
    case .digestReply: [.timestamp, .replica]
    case .onlyReads: [.client, .timestamp]
    case .readAfterRollBack: [.n, .executed, .ownView]
    case .readQuorum: [.timestamp, .have, .need]
    default: crashTolerantEntry.quantities
    }
  }
}
