/// Taking rules away.
extension Rule {
  /// Why this rule cannot be switched off; nil when it can.
  public var cannotBeOff: String? {
    switch self {
    case .knownSender:
      "votes are recorded per replica, so a vote from an unknown sender cannot be stored"
    case .assignNumber:
      "every PRE-PREPARE needs a sequence number (disable request-at-primary to stop "
        + "all proposals)"
    case .prepareCounts, .commitCounts:
      "its conditions are separate rules (same-view, within-watermarks and "
        + "vote-for-other-digest)"
    case .prePrepared: "a replica cannot execute requests that it does not have"
    case .dataWanted: "a replica has nowhere to store data that it did not ask for"
    case .dataHeld: "a replica cannot send data that it does not have"
    case .viewChangeCounts:
      "no view change could ever finish (new-view-quorum sets how many VIEW-CHANGEs "
        + "are needed)"
    case .administratorAsks:
      "any client could then add more than f faulty members, which no protocol tolerates"
    case .changeForEpoch:
      "a request lists the replicas that join and leave relative to the members of its epoch"
    case .oneChange: "the new membership is computed from the current one"
    case .sameEpoch:
      "view numbers restart in each epoch, so the same view number can have different members"
    case .epochProof: "any sender could then announce any membership and be believed"
    case .clientWindow: "the table of last replies has a fixed size for each client"
    case .oldKeysErased: "an erased key cannot be restored"
    case .claimsInWindow: "the decision procedure is defined only for well-formed claims"
    default: crashTolerantRequirement
    }
  }

  /// Why nothing known breaks without this rule: what else does its work; nil where something breaks.
  public var belt: String? {
    switch self {
    case .checkpointNew: "a checkpoint that is already stable cannot become stable again"
    case .timerCurrent: "a stopped timer never expires in this simulator"
    case .viewChangeCurrent:
      "a replica joins only higher views, and starts only the view that it is changing to"
    case .durableExecuted:
      "f + 1 correct replicas have the prepared batch on disk, so the batch commits again"
    case .keyCurrent:
      "old keys help an attacker only after proactive recovery, and here a Byzantine replica "
        + "counts against f for good"
    case .bodyHeld: "a correct replica holds the requests, so the primary can fetch them afterwards"
    case .twoExchanges: "the rule view-survives already stops a replica from forgetting its view"
    case .highestCommit:
      "the new view commits the remaining operations again, and no replica executes "
        + "them twice"
    case .recoveryQuorum:
      "the replica still gets a primary's log from its saved view or later, which "
        + "has everything it acknowledged"
    case .nackTells:
      "another replica waiting for the same request times out and starts a higher ballot"
    default: nil
    }
  }
}
