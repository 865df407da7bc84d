// Names from earlier releases, forwarded to their replacements.

public import PBFT
public import Simulation

extension Guarantee {
  @available(*, deprecated, message: "use faultsTolerated, which is nil for a custom protocol")
  public var tolerated: Int { faultsTolerated ?? 0 }
}

extension QuorumBlock {
  @available(*, deprecated, message: "use voteKind")
  public var kind: Message.Kind { voteKind.messageKind }
}

extension QuorumTable {
  /// Returns the section of the table that holds this kind of vote.
  @available(*, deprecated, message: "pass a VoteKind")
  @_disfavoredOverload
  public func block(_ kind: Message.Kind) -> QuorumBlock {
    votes(ofKind: VoteKind.allCases.first { $0.messageKind == kind } ?? VoteKind.commit)
  }
}

extension SentCopy {
  /// The delivery status of a message to one recipient.
  @available(*, deprecated, message: "use DeliveryStatus")
  public enum Fate: Hashable, Sendable {
    case onItsWay(arrives: Instant)
    case held
    case lost(TraceEvent.Loss, at: Instant)
    case arrived(RuleResult, at: Instant)
  }

  @available(*, deprecated, message: "use status and finalStatusTime")
  public var fate: Fate {
    switch status {
    case .onItsWay(let due): .onItsWay(arrives: due)
    case .lost(let loss): .lost(loss, at: finalStatusTime ?? .start)
    case .judged(let result): .arrived(result, at: finalStatusTime ?? .start)
    default: .held
    }
  }

  @available(*, deprecated, message: "use status.isPending")
  public var isOnItsWay: Bool { status.isPending }
}

extension Reason {
  @available(*, deprecated, renamed: "Reason.DeliveryProblem")
  public typealias Fate = DeliveryProblem
}

extension Reason.Fact {
  @available(*, deprecated, renamed: "flowControl(_:_:executed:assignAhead:)")
  public static func flowControl(
    _ replica: ReplicaID, _ sequence: SequenceNumber, executed: SequenceNumber, window: Int
  ) -> Self {
    .flowControl(replica, sequence, executed: executed, assignAhead: window)
  }
}

extension Reason.Topic {
  /// A sequence number cannot execute until a lower one has.
  @available(*, deprecated, renamed: "waitsForLower")
  public static var isNext: Self { .waitsForLower }
}

extension Reason.DeliveryProblem {
  /// The network link is cut.
  @available(*, deprecated, message: "use .cut(ofSome:)")
  public static var cut: Self { .cut(ofSome: false) }

  @available(*, deprecated, message: "use .lossy(percent:ofSome:)")
  public static func lossy(percent: Int) -> Self { .lossy(percent: percent, ofSome: false) }

  @available(*, deprecated, message: "use .copy(.onItsWay, id:)")
  public static func inFlight(id: Int, arrives: Instant) -> Self {
    .copy(.onItsWay(arrives: arrives), id: id)
  }

  @available(*, deprecated, message: "use .copy(.held, id:)")
  public static func held(id: Int) -> Self { .copy(.held, id: id) }

  @available(*, deprecated, message: "use .copy(.gone, id:)")
  public static var lost: Self { .copy(.gone, id: nil) }

  @available(*, deprecated, message: "use .copy(.judged, id:)")
  public static func refused(_ result: RuleResult) -> Self { .copy(.judged(result), id: nil) }
}

extension Reason.TimerIdleReason {
  @available(*, deprecated, message: "use .rests(.leads)")
  public static var isPrimary: Self { .rests(.leads) }

  /// No request is waiting to execute.
  @available(*, deprecated, message: "use .rests(.nothingWaits)")
  public static var nothingWaits: Self { .rests(.nothingWaits) }

  /// The replica is fetching state from other replicas.
  @available(*, deprecated, message: "use .rests(.transfers)")
  public static var transfers: Self { .rests(.transfers) }
}
