// Members under their names from earlier releases, forwarded to their replacements.

extension ClaimDecision {
  @available(*, deprecated, renamed: "weakQuorum")
  public var weak: Int { weakQuorum }
}

extension ClaimDecision.Candidate {
  @available(*, deprecated, renamed: "nonConflictingReplicas")
  public var unopposed: [ReplicaID] { nonConflictingReplicas }
}

extension ClaimDecision.CheckpointCandidate {
  @available(*, deprecated, renamed: "replicasAtOrBelow")
  public var notAhead: [ReplicaID] { replicasAtOrBelow }
}

extension Client {
  @available(*, deprecated, renamed: "pipelined")
  public var others: [Outstanding] { pipelined }
}

extension Cluster {
  @available(*, deprecated, renamed: "replacingFormulas(in:)")
  public func counted(_ sentence: String) -> String { replacingFormulas(in: sentence) }
}

extension Digest {
  @available(*, deprecated, renamed: "integerPrefix")
  public var number: Int { integerPrefix }
}

extension Message {
  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isOfAuthor: Bool { isFromClaimedSender }

  @available(*, deprecated, renamed: "searchKey")
  public var situation: UInt64 { searchKey }
}

extension Message.Kind {
  @available(*, deprecated, renamed: "abbreviation")
  public var short: String { abbreviation }

  @available(*, deprecated, renamed: "roleDiffersFromPBFT(in:)")
  public func isFalseFriend(in protocol: ReplicationProtocol) -> Bool {
    roleDiffersFromPBFT(in: `protocol`)
  }
}

extension Replica {
  @available(*, deprecated, renamed: "consecutiveTimeouts")
  public var timeoutsInVain: Int { consecutiveTimeouts }

  @available(*, deprecated, renamed: "successorsWithState")
  public var successors: ReplicaSet? { successorsWithState }

  @available(*, deprecated, renamed: "missingBatches(of:)")
  public func missingBodies(of selection: Selection) -> [Selection.Row] {
    missingBatches(of: selection)
  }

  @available(*, deprecated, renamed: "reasonToDeferReads")
  public var readObstacle: RuleResult? { reasonToDeferReads }

  @available(*, deprecated, renamed: "reporting")
  public var tells: ReportingOptions { reporting }

  @available(*, deprecated, renamed: "bufferedMessages")
  public var future: [Message] { bufferedMessages }

  @available(*, deprecated, renamed: "WaitingRequest")
  public typealias Waiting = WaitingRequest

  @available(*, deprecated, renamed: "fetchableCheckpoint")
  public var fetchable: SequenceNumber? { fetchableCheckpoint }
}

extension Rule {
  @available(*, deprecated, renamed: "applies(to:)")
  public func isOf(_ protocol: ReplicationProtocol) -> Bool { applies(to: `protocol`) }

  @available(*, deprecated, renamed: "redundancyReason")
  public var belt: String? { redundancyReason }

  @available(*, deprecated, renamed: "reasonCannotBeDisabled")
  public var cannotBeOff: String? { reasonCannotBeDisabled }

  @available(*, deprecated, renamed: "reasonCannotBeDisabled(in:)")
  public func cannotBeOff(in protocol: ReplicationProtocol) -> String? {
    reasonCannotBeDisabled(in: `protocol`)
  }
}

extension Selection {
  @available(*, deprecated, renamed: "omittedRowCount")
  public var omitted: Int { omittedRowCount }

  @available(*, deprecated, renamed: "unverifiedPrePrepares")
  public var believed: [PrePrepare]? { unverifiedPrePrepares }

  @available(*, deprecated, renamed: "reproposals")
  public var taken: [(sequence: SequenceNumber, digest: Digest)] { reproposals }

  @available(*, deprecated, renamed: "maxRows")
  public static var mostRows: Int { maxRows }
}

extension Settings {
  @available(*, deprecated, renamed: "rulesDisabledByUser")
  public var takenAway: [Rule] { rulesDisabledByUser }

  @available(*, deprecated, renamed: "initialMembers")
  public var founders: Membership { initialMembers }

  @available(*, deprecated, renamed: "ignoresHighWatermark")
  public var isWindowOpen: Bool { ignoresHighWatermark }

  @available(*, deprecated, renamed: "clusterSizeResult")
  public var size: RuleResult { clusterSizeResult }

  @available(*, deprecated, renamed: "voteRequirement(for:)")
  public func need(_ step: VoteRequirement.Step) -> VoteRequirement { voteRequirement(for: step) }
}

extension Signed {
  @available(*, deprecated, renamed: "isFromClaimedSender")
  public var isOfAuthor: Bool { isFromClaimedSender }
}

extension StableRecord {
  @available(*, deprecated, renamed: "ruleResult")
  public var finding: RuleResult? { ruleResult }

  @available(*, deprecated, renamed: "kindName")
  public var word: String { kindName }
}

extension StableStorage {
  @available(*, deprecated, renamed: "crashTolerant")
  public var benign: CrashTolerantDisk? { crashTolerant }

  @available(*, deprecated, renamed: "durabilityViolations(of:)")
  public func forgotten(by replica: Replica) -> [RuleResult] { durabilityViolations(of: replica) }
}

extension StableStorage.Entry {
  @available(*, deprecated, renamed: "replacedDigests")
  public var replaced: [Claims.Entry] { replacedDigests }
}

extension Status {
  @available(*, deprecated, renamed: "missing")
  public var lacks: [MissingMessages] { missing }

  @available(*, deprecated, renamed: "periodsWithoutProgress")
  public var periods: Int { periodsWithoutProgress }
}

extension Thresholds {
  @available(*, deprecated, renamed: "weakQuorum")
  public var weak: Int { weakQuorum }

  @available(*, deprecated, renamed: "stateTransfer")
  public var vouching: Int { stateTransfer }
}

extension VoteRequirement {
  @available(*, deprecated, renamed: "standardCount")
  public var paper: Int { standardCount }

  @available(*, deprecated, renamed: "effectiveCount")
  public var now: Int { effectiveCount }

  @available(*, deprecated, renamed: "isStandard")
  public var isOfPaper: Bool { isStandard }

  @available(*, deprecated, renamed: "compactFormula")
  public var short: String? { compactFormula }
}
