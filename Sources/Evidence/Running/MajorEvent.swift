internal import PBFT
internal import Simulation

/// An event that the text of a running cluster may mention.
enum MajorEvent: Sendable {
  /// A fault or a repair, with all events of its step.
  case command([TraceEvent])
  case action(NodeAction)

  var step: Int { source.step }
  var time: Instant { source.time }
  var action: NodeAction? { if case .action(let action) = self { action } else { nil } }

  private var source: TraceEvent {
    switch self {
    case .command(let events): events[0]
    case .action(let action): action.source
    }
  }

  /// Finds the major events of one step.
  static func all(in events: [TraceEvent]) -> [MajorEvent] {
    let actions: [MajorEvent] = events.actions.filter(isMajor).map(MajorEvent.action)
    guard case .command(let command)? = events.first?.kind, command.role != .neither,
      command.reference == nil
    else { return actions }
    return [.command(events)] + actions
  }

  private static func isMajor(_ action: NodeAction) -> Bool {
    guard !action.isOfTwin else { return false }
    switch action.kind {
    case .resendRequests, .askForView, .enterView, .stabilise, .installState: return true
    case .decline:
      guard let result = action.source.kind.ruleOutcome?.result, action.replica != nil else {
        return false
      }
      // A replica also rejects the messages of a correct one, if they are too early or too late.
      let isUntimely: Bool =
        result.rule == .withinWatermarks || FaultLog.rulesForLateMessages.contains(result.rule)
      return result.rule == .voteForOtherDigest || result.verdict == .refused && !isUntimely
    default: return false
    }
  }
}

extension MessageDiagramLog {
  /// Returns whether a fault, a timeout or a new view has come after a step.
  package func hasUrgentEvent(after earlier: Int) -> Bool {
    let past: ArraySlice<MajorEvent> = majorEvents[..<majorEvents.partitionPoint { $0.step > step }]
    return past.reversed().prefix { $0.step > earlier }.contains { event in
      guard let kind = event.action?.kind else { return true }
      switch kind {
      case .askForView(_, .timeout): return true
      case .enterView:
        return past.first { $0.action?.kind == kind }?.step == event.step
      default: return false
      }
    }
  }
}
