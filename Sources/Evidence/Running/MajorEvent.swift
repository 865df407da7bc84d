package import PBFT
package import Simulation

/// An event that the text of a running cluster may mention.
package struct MajorEvent: Sendable {
  /// Why a replica asks for a new view.
  package enum Trigger: Sendable { case timeout, rotation, otherReplicas }

  package enum Kind: Sendable {
    /// A fault, a repair or a change of the traffic, with all events of its step.
    case command([TraceEvent])
    case viewRequest(ReplicaID, View, Trigger)
    case viewEntry(ReplicaID, View)
    case stableCheckpoint(ReplicaID, SequenceNumber, watermarks: ClosedRange<SequenceNumber>)
    case stateTransfer(ReplicaID, SequenceNumber)
    /// A replica rejects a message for another reason than that it is late.
    case rejection(ReplicaID, Message.Kind, from: Principal, Rule)
  }

  package let kind: Kind
  package let step: Int
  package let time: Instant

  /// Finds the major events among those of one step.
  static func all(in events: [TraceEvent]) -> [MajorEvent] {
    events.compactMap { event in
      kind(of: event, among: events).map {
        MajorEvent(kind: $0, step: event.step, time: event.time)
      }
    }
  }

  private static func kind(of event: TraceEvent, among events: [TraceEvent]) -> Kind? {
    switch event.kind {
    case .command(.load): .command(events)
    case .command(let command) where command.role != .neither && command.reference == nil:
      .command(events)
    case .observed(.replica(let id), .view(let view, let isActive, _)):
      isActive ? .viewEntry(id, view) : .viewRequest(id, view, trigger(at: id, among: events))
    case .observed(.replica(let id), .stable(let proof, let low, let high)):
      .stableCheckpoint(id, proof.sequence, watermarks: low...high)
    case .observed(.replica(let id), .transferred(let n, _)): .stateTransfer(id, n)
    case .receive(_, let message, let from, .replica(let id), let result)
    where isOfFalseMessage(result):
      .rejection(id, message.kind, from: from, result.rule)
    default: nil
    }
  }

  private static func isOfFalseMessage(_ result: RuleResult) -> Bool {
    if result.rule == .voteForOtherDigest { return true }
    guard result.verdict == .refused else { return false }
    return result.rule != .withinWatermarks && !FaultLog.rulesForLateMessages.contains(result.rule)
  }

  private static func trigger(at id: ReplicaID, among events: [TraceEvent]) -> Trigger {
    for case .timerFired(.replica(id), let timer) in events.lazy.map(\.kind) {
      return timer == .rotate ? .rotation : .timeout
    }
    return .otherReplicas
  }
}
