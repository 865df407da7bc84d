// Members under their names from earlier releases, forwarded to their replacements.

public import CrashTolerant
public import PBFT

extension ActiveFault {
  @available(*, deprecated, renamed: "behaviour")
  public var order: Behaviour { behaviour }

  @available(*, deprecated, renamed: "label")
  public var word: String { label }
}

extension Alteration {
  @available(*, deprecated, renamed: "keywords")
  public static var words: [String] { keywords }

  @available(*, deprecated, renamed: "entryKeywords")
  public static var entryWords: [String] { entryKeywords }
}

extension Branch {
  @available(*, deprecated, renamed: "eventFlagsByStep")
  public var marks: [StepMarks] { eventFlagsByStep }

  @available(*, deprecated, renamed: "forkStep")
  public var fork: Int { forkStep }

  @available(*, deprecated, renamed: "overheadInSteps")
  public static var weight: Int { overheadInSteps }

  @available(*, deprecated, renamed: "maxNameLength")
  public static var longestName: Int { maxNameLength }

  @available(*, deprecated, renamed: "isValidName(_:)")
  public static func isName(_ text: String) -> Bool { isValidName(text) }
}

extension ClientFault {
  @available(*, deprecated, renamed: "validationError(under:)")
  public func obstacle(under settings: Settings) -> CommandError? {
    validationError(under: settings)
  }

  @available(*, deprecated, renamed: "keywords")
  public static var words: [String] { keywords }

  @available(*, deprecated, renamed: "keyword")
  public var word: String { keyword }
}

extension Comparison {
  @available(*, deprecated, renamed: "pointsToCompare(_:branches:_:after:)")
  public static func moments(
    _ history: History, branches left: Int, _ right: Int, after steps: Int?
  ) -> (left: Moment, right: Moment) {
    pointsToCompare(history, branches: left, right, after: steps)
  }

  @available(*, deprecated, renamed: "lastCommonStep")
  public var parting: Int { lastCommonStep }

  @available(*, deprecated, renamed: "requestLabels")
  public var letters: Pair<DigestList> { requestLabels }

  @available(*, deprecated, renamed: "Pair")
  public typealias Side = Pair
}

extension Configuration {
  @available(*, deprecated, renamed: "maxPrepareDelay")
  public var voteWait: Duration {
    get { maxPrepareDelay }
    set { maxPrepareDelay = newValue }
  }

  @available(*, deprecated, renamed: "timerJitterPercent")
  public var timerSpread: Int {
    get { timerJitterPercent }
    set { timerJitterPercent = newValue }
  }

  @available(*, deprecated, renamed: "adapted(to:)")
  public func playing(_ protocol: ReplicationProtocol) -> Configuration { adapted(to: `protocol`) }
}

extension FaultKind {
  @available(*, deprecated, renamed: "keyword")
  public var word: String { keyword }

  @available(*, deprecated, renamed: "applies(to:)")
  public func isOf(_ protocol: ReplicationProtocol) -> Bool { applies(to: `protocol`) }

  @available(*, deprecated, renamed: "parameterForm")
  public var form: ParameterForm { parameterForm }

  @available(*, deprecated, renamed: "repeatCountRange")
  public static var counts: ClosedRange<Int> { repeatCountRange }

  @available(*, deprecated, renamed: "validationError(for:in:)")
  public func obstacle(for replica: ReplicaID, in world: World) -> CommandError? {
    validationError(for: replica, in: world)
  }

  @available(*, deprecated, renamed: "deferralReason(for:in:)")
  public func delay(for replica: ReplicaID, in world: World) -> String? {
    deferralReason(for: replica, in: world)
  }

  @available(*, deprecated, renamed: "explanation")
  public var sentence: String { explanation }

  @available(*, deprecated, renamed: "explanation(under:)")
  public func sentence(under settings: Settings) -> String { explanation(under: settings) }
}

extension Forgery {
  @available(*, deprecated, renamed: "claimableIDCount")
  public static var nameCount: Int { claimableIDCount }
}

extension History {
  @available(*, deprecated, renamed: "indexOfBranch(storing:)")
  public func owner(of step: Int) -> Int { indexOfBranch(storing: step) }

  @available(*, deprecated, renamed: "indexOfBranch(storing:)")
  public func owner(of moment: Moment) -> Int { indexOfBranch(storing: moment) }

  @available(*, deprecated, renamed: "eventFlags(of:)")
  public func marks(of step: Int) -> StepMarks { eventFlags(of: step) }

  @available(*, deprecated, renamed: "eventFlags(in:along:)")
  public func marks(in steps: ClosedRange<Int>, along path: [BranchSegment]) -> StepMarks {
    eventFlags(in: steps, along: path)
  }

  @available(*, deprecated, renamed: "eventCounts(for:)")
  public func count(_ targets: [NavigationTarget]) -> [(behind: Int, ahead: Int)] {
    eventCounts(for: targets)
  }

  @available(*, deprecated, renamed: "path(of:)")
  public func line(of branch: Int) -> [BranchSegment] { path(of: branch) }

  @available(*, deprecated, renamed: "recentEvents")
  public var recent: [[TraceEvent]] { recentEvents }

  @available(*, deprecated, renamed: "watchExpressions")
  public var watched: [WatchExpression] { watchExpressions }

  @available(*, deprecated, renamed: "maxWatchExpressions")
  public static var mostWatched: Int { maxWatchExpressions }

  @available(*, deprecated, renamed: "snapshotInterval")
  public static var stride: Int { snapshotInterval }

  @available(*, deprecated, renamed: "defaultLimit")
  public static var ordinaryLimit: Int { defaultLimit }
}

extension HistoryCursor {
  @available(*, deprecated, renamed: "markAllStepsProcessed(in:)")
  public mutating func turn(to history: History) -> Int { markAllStepsProcessed(in: history) }
}

extension Invariant {
  @available(*, deprecated, renamed: "isProtocolIndependent")
  public var isOfService: Bool { isProtocolIndependent }

  @available(*, deprecated, renamed: "applies(to:)")
  public func isOf(_ protocol: ReplicationProtocol?) -> Bool { applies(to: `protocol`) }

  @available(*, deprecated, renamed: "statement")
  public var sentence: String { statement }
}

extension Milestone {
  @available(*, deprecated, renamed: "name")
  public var word: String { name }
}

extension MirroredSimulation {
  @available(*, deprecated, renamed: "inapplicableCommands")
  public var foreign: [InapplicableCommand] { inapplicableCommands }
}

extension MirroredSimulation.InapplicableCommand {
  @available(*, deprecated, renamed: "error")
  public var refusal: CommandError { error }
}

extension NavigationTarget {
  @available(*, deprecated, renamed: "withoutArguments")
  public static var general: [NavigationTarget] { withoutArguments }

  @available(*, deprecated, renamed: "keyword")
  public var word: String { keyword }
}

extension Note {
  @available(*, deprecated, renamed: "maxTextLength")
  public static var longestText: Int { maxTextLength }
}

extension ReplicaFacts {
  @available(*, deprecated, renamed: "lastExecuted")
  public var executed: SequenceNumber { lastExecuted }

  @available(*, deprecated, renamed: "lowWatermark")
  public var low: SequenceNumber { lowWatermark }

  @available(*, deprecated, renamed: "highWatermark")
  public var high: SequenceNumber { highWatermark }

  @available(*, deprecated, renamed: "stableSequence")
  public var stable: SequenceNumber { stableSequence }

  @available(*, deprecated, renamed: "storeEntries")
  public var values: [Entry] { storeEntries }

  @available(*, deprecated, renamed: "stateDigest")
  public var state: Digest { stateDigest }

  @available(*, deprecated, renamed: "isLeader")
  public var leads: Bool { isLeader }

  @available(*, deprecated, renamed: "slots")
  public var numbers: [LogSlot] { slots }

  @available(*, deprecated, renamed: "LogSlot")
  public typealias Number = LogSlot
}

extension ReplicaSummary {
  @available(*, deprecated, renamed: "isLeader")
  public var leads: Bool { isLeader }

  @available(*, deprecated, renamed: "lastLoggedSequence")
  public var lastUsed: SequenceNumber { lastLoggedSequence }
}

extension TimeCommand {
  @available(*, deprecated, renamed: "forwardSearchLimit")
  public static var farthest: Int { forwardSearchLimit }
}

extension TraceEvent.Kind {
  @available(*, deprecated, renamed: "ruleOutcome")
  public var decision: (result: RuleResult, kind: Message.Kind?)? { ruleOutcome }

  @available(*, deprecated, renamed: "unwrappingTwin")
  public var ofEither: TraceEvent.Kind { unwrappingTwin }

  @available(*, deprecated, renamed: "messageWithID")
  public var copy: (id: Int, message: Message)? { messageWithID }

  @available(*, deprecated, renamed: "participant")
  public var place: Principal? { participant }
}

extension ViewChangeSet {
  @available(*, deprecated, renamed: "isKeyedBySequence")
  public var isNumbered: Bool { isKeyedBySequence }
}

extension WatchHistory {
  @available(*, deprecated, renamed: "pastValues(of:in:)")
  public func past(of watchExpression: Int, in history: History) -> [Change] {
    pastValues(of: watchExpression, in: history)
  }

  @available(*, deprecated, renamed: "lastVisitedStep(in:)")
  public func known(of history: History) -> Int { lastVisitedStep(in: history) }
}

extension World {
  @available(*, deprecated, renamed: "usesNonPBFTProtocol")
  public var usesOtherProtocol: Bool { usesNonPBFTProtocol }

  @available(*, deprecated, renamed: "hasAmnesia(_:)")
  public func hasForgotten(_ replica: ReplicaID) -> Bool { hasAmnesia(replica) }

  @available(*, deprecated, renamed: "viewstampedReplica(_:)")
  public func viewstamped(_ replica: ReplicaID) -> ViewstampedReplica? {
    viewstampedReplica(replica)
  }

  @available(*, deprecated, renamed: "pbftReplica(_:)")
  public func pbft(_ replica: ReplicaID) -> Replica? { pbftReplica(replica) }

  @available(*, deprecated, renamed: "paxosReplica(_:)")
  public func paxos(_ replica: ReplicaID) -> PaxosReplica? { paxosReplica(replica) }

  @available(*, deprecated, renamed: "correctReplicas")
  public var correct: [ReplicaID] { correctReplicas }

  @available(*, deprecated, renamed: "nextEvent")
  public var next: PendingEvent? { nextEvent }

  @available(*, deprecated, renamed: "membershipChange(toggling:)")
  public func change(of replica: ReplicaID) -> MembershipChange {
    membershipChange(toggling: replica)
  }

  @available(*, deprecated, renamed: "executedDigest(insteadOf:at:by:)")
  public func executed(insteadOf digest: Digest?, at n: SequenceNumber, by replica: ReplicaID)
    -> Digest?
  { executedDigest(insteadOf: digest, at: n, by: replica) }

  @available(*, deprecated, renamed: "executedDigest(at:by:)")
  public func executed(at n: SequenceNumber, by replica: ReplicaID) -> Digest? {
    executedDigest(at: n, by: replica)
  }

  @available(*, deprecated, renamed: "fault(of:)")
  public func misconduct(of client: ClientID) -> ClientFault? { fault(of: client) }

  @available(*, deprecated, renamed: "firstActiveFault(of:)")
  public func misbehaviour(of replica: ReplicaID) -> ActiveFault? { firstActiveFault(of: replica) }

  @available(*, deprecated, renamed: "isConnected(_:to:isTwin:)")
  public func talks(_ other: Principal, to replica: ReplicaID, isTwin: Bool) -> Bool {
    isConnected(other, to: replica, isTwin: isTwin)
  }

  @available(*, deprecated, renamed: "copy(of:connectedTo:)")
  public func copy(of replica: ReplicaID, heardBy other: Principal) -> Replica {
    instance(of: replica, connectedTo: other)
  }

  @available(*, deprecated, renamed: "pbftOnlyMessage")
  public var refusalForGuests: String { pbftOnlyMessage }

  @available(*, deprecated, renamed: "currentTimeout(of:)")
  public func wait(of replica: ReplicaID) -> Duration { currentTimeout(of: replica) }

  @available(*, deprecated, renamed: "requestLabels")
  public var letters: DigestList { requestLabels }

  @available(*, deprecated, renamed: "defaultTimerGap")
  public static var ordinarySpread: Duration { defaultTimerGap }

  @available(*, deprecated, renamed: "validate(_:)")
  public func resolve(_ condition: Condition) throws(CommandError) { try validate(condition) }

  @available(*, deprecated, renamed: "defaultRunTimeLimit")
  public static var patience: Duration { defaultRunTimeLimit }

  @available(*, deprecated, renamed: "defaultRunEventLimit")
  public static var patienceInEvents: Int { defaultRunEventLimit }

  @available(*, deprecated, renamed: "validationError(for:)")
  public func obstacle(to command: Command) -> CommandError? { validationError(for: command) }
}

extension BranchSegment {
  @available(*, deprecated, renamed: "firstStep")
  public var first: Int { firstStep }

  @available(*, deprecated, renamed: "lastStep")
  public var last: Int { lastStep }
}

extension BranchSummary {
  @available(*, deprecated, renamed: "lastExecuted")
  public var executed: SequenceNumber { lastExecuted }

  @available(*, deprecated, renamed: "violationCount")
  public var violations: Int { violationCount }
}

extension ClientFacts {
  @available(*, deprecated, renamed: "outstandingRequest")
  public var outstanding: Request? { outstandingRequest }

  @available(*, deprecated, renamed: "retryCount")
  public var retries: Int { retryCount }

  @available(*, deprecated, renamed: "acceptedTimestamp")
  public var accepted: Timestamp? { acceptedTimestamp }

  @available(*, deprecated, renamed: "acceptedResult")
  public var result: String? { acceptedResult }

  @available(*, deprecated, renamed: "queuedCount")
  public var queued: Int { queuedCount }
}

extension Equivocation {
  @available(*, deprecated, renamed: "GroupProposal")
  public typealias Share = GroupProposal
}

extension FaultTarget {
  @available(*, deprecated, renamed: "sequences")
  public var numbers: ClosedRange<SequenceNumber>? { sequences }
}

extension LinearizabilityBacklog {
  @available(*, deprecated, renamed: "uncheckedResultCount")
  public var deferredResults: Int { uncheckedResultCount }
}

extension LinkPattern {
  @available(*, deprecated, renamed: "filter")
  public var only: MessageFilter { filter }
}

extension MessageFilter {
  @available(*, deprecated, renamed: "sequences")
  public var numbers: ClosedRange<SequenceNumber>? { sequences }
}

extension NodeSummary {
  @available(*, deprecated, renamed: "isLeader")
  public var leads: Bool { isLeader }

  @available(*, deprecated, renamed: "logRows")
  public var numbers: [LogRow] { logRows }
}

extension Replay {
  @available(*, deprecated, renamed: "stepCount")
  public var steps: Int { stepCount }
}

extension Violation {
  @available(*, deprecated, renamed: "acceptedResult")
  public var accepted: String? { acceptedResult }

  @available(*, deprecated, renamed: "contradictingMessageKind")
  public var statement: Message.Kind? { contradictingMessageKind }
}

extension Forgery.CrashTolerantFields {
  @available(*, deprecated, renamed: "logView")
  public var origin: View? { logView }
}

extension World.Records {
  @available(*, deprecated, renamed: "fullHistory")
  public static var memory: Self { fullHistory }
}
