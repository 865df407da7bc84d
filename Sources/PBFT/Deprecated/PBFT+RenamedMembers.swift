// Members under their names from earlier releases, forwarded to their replacements.

extension ClaimDecision {
  @available(*, deprecated, renamed: "checkpointCandidates")
  public var checkpoints: [CheckpointCandidate] { checkpointCandidates }

  @available(*, deprecated, renamed: "chosenCheckpoint")
  public var checkpoint: CheckpointCandidate? { chosenCheckpoint }

  @available(*, deprecated, renamed: "weakQuorum")
  public var weak: Int { weakQuorum }
}

extension ClaimDecision.Candidate {
  @available(*, deprecated, renamed: "prePreparedReplicas")
  public var vouchers: [ReplicaID] { prePreparedReplicas }

  @available(*, deprecated, renamed: "nonConflictingReplicas")
  public var unopposed: [ReplicaID] { nonConflictingReplicas }
}

extension ClaimDecision.CheckpointCandidate {
  @available(*, deprecated, renamed: "replicasNotPastCheckpoint")
  public var notAhead: [ReplicaID] { replicasNotPastCheckpoint }
}

extension Client {
  @available(*, deprecated, renamed: "PipelinedRequest")
  public typealias Outstanding = PipelinedRequest

  @available(*, deprecated, renamed: "outstandingRequest")
  public var outstanding: Request? { outstandingRequest }

  @available(*, deprecated, renamed: "lastAcceptedReply")
  public var accepted: ReplyTable.Entry? { lastAcceptedReply }

  @available(*, deprecated, renamed: "retryCount")
  public var retries: Int { retryCount }

  @available(*, deprecated, renamed: "memberships")
  public var epochs: [Membership] { memberships }

  @available(*, deprecated, renamed: "replyGroup(of:among:)")
  public func group(of reply: Reply, among receivedReplies: [Reply]) -> ReplyGroup {
    replyGroup(of: reply, among: receivedReplies)
  }

  @available(*, deprecated, renamed: "pipelinedRequests")
  public var others: [PipelinedRequest] { pipelinedRequests }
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
  @available(*, deprecated, renamed: "alterableFields")
  public var fields: [Message.Field] { alterableFields }

  @available(*, deprecated, renamed: "abbreviation")
  public var short: String { abbreviation }

  @available(*, deprecated, renamed: "roleDiffersFromPBFT(in:)")
  public func isFalseFriend(in protocol: ReplicationProtocol) -> Bool {
    roleDiffersFromPBFT(in: `protocol`)
  }
}

extension Replica {
  @available(*, deprecated, renamed: "tentativeExecution")
  public var tentative: TentativeExecution? { tentativeExecution }

  @available(*, deprecated, renamed: "forwardedDecisions")
  public var decisions: [Decided] { forwardedDecisions }

  @available(*, deprecated, renamed: "waitingRequests")
  public var waiting: [WaitingRequest] { waitingRequests }

  @available(*, deprecated, renamed: "stableProof")
  public var stable: StableProof { stableProof }

  @available(*, deprecated, renamed: "lowWatermark")
  public var low: SequenceNumber { lowWatermark }

  @available(*, deprecated, renamed: "highWatermark")
  public var high: SequenceNumber { highWatermark }

  @available(*, deprecated, renamed: "unconfirmedViewChanges(in:)")
  public func unconfirmed(in newView: NewView) -> [ViewChange] {
    unconfirmedViewChanges(in: newView)
  }

  @available(*, deprecated, renamed: "consecutiveTimeouts")
  public var timeoutsInVain: Int { consecutiveTimeouts }

  @available(*, deprecated, renamed: "newMembersWithState")
  public var successors: ReplicaSet? { newMembersWithState }

  @available(*, deprecated, renamed: "missingBatches(of:)")
  public func missingBodies(of selection: Selection) -> [Selection.Row] {
    missingBatches(of: selection)
  }

  @available(*, deprecated, renamed: "reasonToDeferReads")
  public var readObstacle: RuleResult? { reasonToDeferReads }

  @available(*, deprecated, renamed: "reporting")
  public var tells: ReportingOptions {
    get { reporting }
    set { reporting = newValue }
  }

  @available(*, deprecated, renamed: "bufferedMessages")
  public var future: [Message] { bufferedMessages }

  @available(*, deprecated, renamed: "WaitingRequest")
  public typealias Waiting = WaitingRequest

  @available(*, deprecated, renamed: "fetchableCheckpoint")
  public var fetchable: SequenceNumber? { fetchableCheckpoint }
}

extension Rule {
  @available(*, deprecated, renamed: "orderedChecks(for:)")
  public static func path(for kind: Message.Kind) -> [Rule] { orderedChecks(for: kind) }

  @available(*, deprecated, renamed: "protectedProperty")
  public var protects: ProtectedProperty { protectedProperty }

  @available(*, deprecated, renamed: "ProtectedProperty")
  public typealias Protects = ProtectedProperty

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
  @available(*, deprecated, renamed: "stableProof")
  public var stable: StableProof { stableProof }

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
  @available(*, deprecated, renamed: "executesInTimestampOrder")
  public var keepsOrder: Bool {
    get { executesInTimestampOrder }
    set { executesInTimestampOrder = newValue }
  }

  @available(*, deprecated, renamed: "maxClockDifference")
  public var clockBound: Duration? {
    get { maxClockDifference }
    set { maxClockDifference = newValue }
  }

  @available(*, deprecated, renamed: "maxOutstanding")
  public var outstanding: Int {
    get { maxOutstanding }
    set { maxOutstanding = newValue }
  }

  @available(*, deprecated, renamed: "voteThresholds")
  public var needs: Thresholds { voteThresholds }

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
  @available(*, deprecated, renamed: "hasDigitalSignature")
  public var isSigned: Bool { hasDigitalSignature }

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
  @available(*, deprecated, renamed: "CommittedBatch")
  public typealias Committed = CommittedBatch

  @available(*, deprecated, renamed: "stableProof")
  public var stable: StableProof { stableProof }

  @available(*, deprecated, renamed: "epochProofs")
  public var epochs: [EpochProof] { epochProofs }

  @available(*, deprecated, renamed: "crashTolerant")
  public var benign: CrashTolerantDisk? { crashTolerant }

  @available(*, deprecated, renamed: "durabilityViolations(of:)")
  public func forgotten(by replica: Replica) -> [RuleResult] { durabilityViolations(of: replica) }
}

extension StableStorage.Entry {
  @available(*, deprecated, renamed: "acceptedPrePrepare")
  public var accepted: PrePrepare? { acceptedPrePrepare }

  @available(*, deprecated, renamed: "preparedProof")
  public var prepared: PreparedProof? { preparedProof }

  @available(*, deprecated, renamed: "committedBatch")
  public var committed: StableStorage.CommittedBatch? { committedBatch }

  @available(*, deprecated, renamed: "forwardedBatch")
  public var decided: Batch? { forwardedBatch }

  @available(*, deprecated, renamed: "executedBatch")
  public var executed: Batch? { executedBatch }

  @available(*, deprecated, renamed: "replacedDigests")
  public var replaced: [Claims.Entry] { replacedDigests }
}

extension Status {
  @available(*, deprecated, renamed: "missing")
  public var lacks: [MissingMessages] { missing }

  @available(*, deprecated, renamed: "timeoutsWithoutProgress")
  public var periods: Int { timeoutsWithoutProgress }
}

extension Thresholds {
  @available(*, deprecated, renamed: "stableCheckpoint")
  public var stable: Int { stableCheckpoint }

  @available(*, deprecated, renamed: "joinViewChange")
  public var join: Int { joinViewChange }

  @available(*, deprecated, renamed: "weakQuorum")
  public var weak: Int { weakQuorum }

  @available(*, deprecated, renamed: "stateTransfer")
  public var vouching: Int { stateTransfer }
}

extension VoteRequirement {
  @available(*, deprecated, renamed: "thresholdText")
  public var threshold: String { thresholdText }

  @available(*, deprecated, renamed: "standardCount")
  public var paper: Int { standardCount }

  @available(*, deprecated, renamed: "effectiveCount")
  public var now: Int { effectiveCount }

  @available(*, deprecated, renamed: "isStandard")
  public var isOfPaper: Bool { isStandard }

  @available(*, deprecated, renamed: "compactFormula")
  public var short: String? { compactFormula }
}

extension ClaimDecision.Row {
  @available(*, deprecated, renamed: "unpreparedReplicas")
  public var unprepared: [ReplicaID] { unpreparedReplicas }
}

extension Log {
  @available(*, deprecated, renamed: "lowWatermark")
  public var low: SequenceNumber { lowWatermark }

  @available(*, deprecated, renamed: "highWatermark")
  public var high: SequenceNumber { highWatermark }
}

extension Phase {
  @available(*, deprecated, renamed: "name")
  public var word: String { name }
}

extension RuleResult {
  @available(*, deprecated, renamed: "forEachConclusion(of:_:)")
  public func conclusions(of kind: Message.Kind? = nil, _ report: (RuleResult) -> Void) {
    forEachConclusion(of: kind, report)
  }
}

extension Selection.Shortage {
  @available(*, deprecated, renamed: "actualCount")
  public var have: Int { actualCount }

  @available(*, deprecated, renamed: "requiredCount")
  public var need: Int { requiredCount }
}

extension StableProof {
  @available(*, deprecated, renamed: "initial")
  public static var start: StableProof { initial }
}

extension TimerName {
  @available(*, deprecated, renamed: "keyword")
  public var word: String { keyword }
}

extension Values {
  @available(*, deprecated, renamed: "namedNumbers")
  public var all: [(name: Quantity, number: Int)] { namedNumbers }
}

extension Verdict {
  @available(*, deprecated, renamed: "keyword")
  public var word: String { keyword }
}

extension ViewChange {
  @available(*, deprecated, renamed: "stableProof")
  public var stable: StableProof { stableProof }

  @available(*, deprecated, renamed: "lowWatermark")
  public var low: SequenceNumber { lowWatermark }
}

extension Slot {
  @available(*, deprecated, renamed: "matchingPrepareCount(in:)")
  public func matchingPrepares(in settings: Settings) -> Int { matchingPrepareCount(in: settings) }

  @available(*, deprecated, renamed: "matchingCommitCount()")
  public func matchingCommits() -> Int { matchingCommitCount() }
}
