// Names from earlier releases, forwarded to their replacements.

public import PBFT

@available(*, deprecated, renamed: "PendingTimer")
public typealias Alarm = PendingTimer

@available(*, deprecated, renamed: "ClientFault")
public typealias ClientMisconduct = ClientFault

@available(*, deprecated, renamed: "MirroredSimulation")
public typealias Companion = MirroredSimulation

@available(*, deprecated, renamed: "WatchHistory")
public typealias Course = WatchHistory

@available(*, deprecated, renamed: "RecordedAction")
public typealias Deed = RecordedAction

@available(*, deprecated, renamed: "WatchExpression")
public typealias Gauge = WatchExpression

@available(*, deprecated, renamed: "AnyNode")
public typealias Guest = AnyNode

@available(*, deprecated, renamed: "TraceEvent")
public typealias Happening = TraceEvent

@available(*, deprecated, renamed: "NavigationTarget")
public typealias Landmark = NavigationTarget

@available(*, deprecated, renamed: "ActiveFault")
public typealias Misbehaviour = ActiveFault

@available(*, deprecated, renamed: "FaultSpecification")
public typealias Misconduct = FaultSpecification

@available(*, deprecated, renamed: "FaultKind")
public typealias MisconductKind = FaultKind

@available(*, deprecated, renamed: "ParticipantArray")
public typealias Parties = ParticipantArray

@available(*, deprecated, renamed: "Participant")
public typealias Party = Participant

@available(*, deprecated, renamed: "NodeSummary")
public typealias Portrait = NodeSummary

@available(*, deprecated, renamed: "CommandError")
public typealias Refusal = CommandError

@available(*, deprecated, renamed: "Replay")
public typealias Retelling = Replay

@available(*, deprecated, renamed: "SearchKey")
public typealias Situation = SearchKey

@available(*, deprecated, renamed: "ViewStatus")
public typealias Stand = ViewStatus

@available(*, deprecated, renamed: "BranchSegment")
public typealias Stretch = BranchSegment

@available(*, deprecated, renamed: "FaultTarget")
public typealias Target = FaultTarget

@available(*, deprecated, renamed: "HistoryCursor")
public typealias Trail = HistoryCursor

@available(*, deprecated, renamed: "ResumableOperation")
public typealias Undertaking = ResumableOperation

@available(*, deprecated, renamed: "PendingEvent")
public typealias Upcoming = PendingEvent

extension ActiveFault {
  @available(*, deprecated, renamed: "ActiveFault.Behaviour")
  public typealias Order = Behaviour
}

extension Forgery {
  @available(*, deprecated, renamed: "Forgery.CrashTolerantFields")
  public typealias Told = CrashTolerantFields
}

extension History {
  @available(*, deprecated, renamed: "traceEvents(of:)")
  public func happenings(of step: Int) -> [TraceEvent] { traceEvents(of: step) }

  @available(*, deprecated, renamed: "traceEvents(in:)")
  public func happenings(in steps: ClosedRange<Int>) -> [[TraceEvent]] { traceEvents(in: steps) }

  @available(*, deprecated, renamed: "recordedActions(of:after:upTo:)")
  public func deeds(of branch: Int, after first: Int, upTo last: Int) -> [RecordedAction] {
    recordedActions(of: branch, after: first, upTo: last)
  }

  @available(*, deprecated, renamed: "recordedAction(after:)")
  public func deed(after step: Int) -> RecordedAction? { recordedAction(after: step) }

  @available(*, deprecated, renamed: "nextRecordedAction")
  public var nextDeed: RecordedAction? { nextRecordedAction }
}

extension MirroredSimulation {
  @available(*, deprecated, renamed: "MirroredSimulation.InapplicableCommand")
  public typealias Foreign = InapplicableCommand
}

extension NodeSummary {
  @available(*, deprecated, renamed: "NodeSummary.LogRow")
  public typealias Number = LogRow
}

extension WatchHistory {
  @available(*, deprecated, renamed: "watchExpressions")
  public var gauges: [WatchExpression] { watchExpressions }
}

extension World {
  @available(*, deprecated, renamed: "nodes")
  public var guests: [AnyNode] { nodes }

  @available(*, deprecated, renamed: "usesNonPBFTProtocol")
  public var hasGuests: Bool { usesNonPBFTProtocol }

  @available(*, deprecated, renamed: "pendingTimers")
  public var alarms: [PendingTimer] { pendingTimers }

  @available(*, deprecated, renamed: "viewStatus(of:)")
  public func stand(of replica: ReplicaID) -> ViewStatus? { viewStatus(of: replica) }

  @available(*, deprecated, renamed: "nodeSummary(of:)")
  public func portrait(of replica: ReplicaID) -> NodeSummary { nodeSummary(of: replica) }

  @available(*, deprecated, renamed: "searchKey()")
  public mutating func situation() -> SearchKey { searchKey() }

  @available(*, deprecated, renamed: "activeFaults(of:)")
  public func misbehaviours(of replica: ReplicaID) -> [ActiveFault] { activeFaults(of: replica) }
}

extension World.Records {
  @available(*, deprecated, renamed: "traceEvents")
  public static var happenings: World.Records { traceEvents }
}
