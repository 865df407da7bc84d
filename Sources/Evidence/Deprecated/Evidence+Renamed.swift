// Names from earlier releases, forwarded to their replacements.

public import Simulation

@available(*, deprecated, renamed: "DeliveryStatus")
public typealias CopyFate = DeliveryStatus

@available(*, deprecated, renamed: "VoteStatus")
public typealias Lamp = VoteStatus

@available(*, deprecated, renamed: "EventArchive")
public typealias Recollection = EventArchive

@available(*, deprecated, renamed: "SentMessage")
public typealias Sending = SentMessage

@available(*, deprecated, renamed: "MessageCostTracker")
public typealias Spending = MessageCostTracker

@available(*, deprecated, renamed: "WaitingRequest")
public typealias Waiting = WaitingRequest

extension EventArchive {
  @available(*, deprecated, renamed: "traceEvents")
  public var happenings: [TraceEvent] { traceEvents }
}

extension History {
  @available(*, deprecated, renamed: "sentMessage(of:)")
  public func sending(of id: Int) -> SentMessage? { sentMessage(of: id) }
}

extension QuorumBlock.Row {
  @available(*, deprecated, renamed: "statuses")
  public var lamps: [VoteStatus] { statuses }
}

extension Reason {
  @available(*, deprecated, renamed: "Reason.PrimaryProblem")
  public typealias Trouble = PrimaryProblem

  @available(*, deprecated, renamed: "Reason.DeliveryProblem")
  public typealias Trace = DeliveryProblem

  @available(*, deprecated, renamed: "Reason.TimerIdleReason")
  public typealias Idleness = TimerIdleReason
}

extension ReplyRow {
  @available(*, deprecated, renamed: "statuses")
  public var lamps: [VoteStatus] { statuses }
}

extension SentCopy {
  @available(*, deprecated, renamed: "traceEvents")
  public var happenings: [TraceEvent] { traceEvents }
}

extension VoteStatus {
  @available(*, deprecated, renamed: "VoteStatus.ConflictingVote")
  public typealias Second = ConflictingVote
}
