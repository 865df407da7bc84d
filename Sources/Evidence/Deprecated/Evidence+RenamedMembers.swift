// Members under their names from earlier releases, forwarded to their replacements.

public import PBFT
public import Simulation

extension Cost {
  @available(*, deprecated, renamed: "batchSize")
  public var sharers: Int { batchSize }
}

extension EventArchive {
  @available(*, deprecated, renamed: "pastEvents(of:)")
  public func past(of history: History) -> ArraySlice<TraceEvent> { pastEvents(of: history) }

  @available(*, deprecated, renamed: "lastVisitedStep(of:)")
  public func known(of history: History) -> Int { lastVisitedStep(of: history) }
}

extension Guarantee {
  @available(*, deprecated, renamed: "faultyReplicaCount")
  public var count: Int { faultyReplicaCount }

  @available(*, deprecated, renamed: "exceedsTolerance")
  public var isVoid: Bool { exceedsTolerance }
}

extension Guarantee.Fault {
  @available(*, deprecated, renamed: "behaviours")
  public var misbehaviours: [ActiveFault.Behaviour] { behaviours }

  @available(*, deprecated, renamed: "wasEverByzantine")
  public var isForGood: Bool { wasEverByzantine }
}

extension MessageCostTracker {
  @available(*, deprecated, renamed: "lastVisitedStep(of:)")
  public func known(of history: History) -> Int { lastVisitedStep(of: history) }
}

extension QuorumColumn {
  @available(*, deprecated, renamed: "acceptedDigest")
  public var accepted: Digest? { acceptedDigest }
}

extension QuorumTable {
  @available(*, deprecated, renamed: "votes(ofKind:)")
  public func block(_ kind: VoteKind) -> QuorumBlock { votes(ofKind: kind) }

  @available(*, deprecated, renamed: "hasSingleView")
  public var isOfOneView: Bool { hasSingleView }

  @available(*, deprecated, renamed: "defaultSequence(in:)")
  public static func mostInteresting(in world: World) -> SequenceNumber {
    defaultSequence(in: world)
  }

  @available(*, deprecated, renamed: "sequenceNumbers(in:)")
  public static func numbers(in world: World) -> [SequenceNumber] { sequenceNumbers(in: world) }
}

extension RequestCost.Operations {
  @available(*, deprecated, renamed: "computed")
  public var made: Int { computed }

  @available(*, deprecated, renamed: "verified")
  public var checked: Int { verified }
}

extension SentCopy {
  @available(*, deprecated, renamed: "originalID")
  public var original: Int? { originalID }

  @available(*, deprecated, renamed: "deferredResult")
  public var judgedLater: (finding: RuleResult, time: Instant)? { deferredResult }

  @available(*, deprecated, renamed: "originalMessage")
  public var sent: Message { originalMessage }

  @available(*, deprecated, renamed: "finalStatusTime")
  public var decided: Instant? { finalStatusTime }
}

extension SentMessage {
  @available(*, deprecated, renamed: "lastTrackedStep")
  public var followed: Int { lastTrackedStep }
}

extension VoteStatus {
  @available(*, deprecated, renamed: "conflictingVote")
  public var second: ConflictingVote? { conflictingVote }

  @available(*, deprecated, renamed: "messageID")
  public var copy: Int? { messageID }
}

extension VoteStatus.ConflictingVote {
  @available(*, deprecated, renamed: "result")
  public var finding: RuleResult { result }
}

extension VoteStatus.State {
  @available(*, deprecated, renamed: "deliveryStatus")
  public var fate: DeliveryStatus? { deliveryStatus }
}

extension VoteKind {
  @available(*, deprecated, renamed: "messageKind")
  public var message: Message.Kind { messageKind }
}

extension World {
  @available(*, deprecated, renamed: "waitingRequests()")
  public func progress() -> [WaitingRequest] { waitingRequests() }
}
