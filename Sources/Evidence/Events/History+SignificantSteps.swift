package import PBFT
package import Simulation

/// Identifies housekeeping steps, which change no protocol state: for example, a needless resend or
/// a delivery to a crashed replica.
extension History {
  /// The number of earlier steps that are searched for a previous transmission of a message.
  package static let maxLookbackSteps: Int = 255

  /// How far one key press may skip ahead, in number of events and in simulated time.
  ///
  /// Routine events, such as STATUS messages, can go on for ever, so skipping them needs a limit.
  /// Skipping backwards uses only the limit on events.
  package static let eventSkippingLimit: (events: Int, time: Duration) = (600, .seconds(10))

  /// Whether the current step was housekeeping, such as a STATUS exchange that changed no protocol
  /// state.
  package var isCurrentStepHousekeeping: Bool { isHousekeeping(step, recentEvents[...]) }

  /// Returns whether a move to the next significant step goes on past the current step.
  package func skipsCurrentStep(startingAt start: (step: Int, time: Instant)) -> Bool {
    isCurrentStepHousekeeping && stoppedAt == nil && recordedAction(after: step)?.isCommand != true
      && step - start.step <= Self.eventSkippingLimit.events
      && world.now < start.time + Self.eventSkippingLimit.time
      && (step < end || world.nextEvent != nil)
  }

  /// The events of a recent step that affected the protocol, or else of the last phase, view change or fault.
  package var lastSignificantEvents: [TraceEvent]? {
    // Recognising housekeeping is slow, so older steps are judged by their flags.
    let recent: Int? = recentEvents.indices.suffix(24).last {
      !recentEvents[$0].isEmpty && !Self.isHousekeeping(recentEvents[...$0])
    }
    if let recent { return recentEvents[recent] }
    return lastStep(with: [.phase, .view, .timeout, .fault, .checkpoint]).map {
      traceEvents(of: $0)
    }
  }

  /// Searches `steps` backwards and returns the latest step that affected the protocol.
  ///
  /// The search also ends at a step for which `isStop` returns true, and at the start of the range.
  package func lastSignificantStep(in steps: ClosedRange<Int>, isStop: (Int) -> Bool) -> Int {
    var events: ArraySlice<[TraceEvent]> = traceEvents(
      in: (steps.lowerBound - Self.maxLookbackSteps)...steps.upperBound)[...]
    var step: Int = steps.upperBound
    while step > steps.lowerBound, !isStop(step), isHousekeeping(step, events) {
      events.removeLast()
      step -= 1
    }
    return step
  }

  /// Returns whether `step` had no effect on the protocol.
  ///
  /// `events` holds one array of trace events per step, and ends with the array for `step`.
  private func isHousekeeping(_ step: Int, _ events: ArraySlice<[TraceEvent]>) -> Bool {
    events.last?.isEmpty == true ? skippedCommand(at: step) == nil : Self.isHousekeeping(events)
  }

  /// Returns whether the last step in `events` had events, but no effect on the protocol.
  static func isHousekeeping(_ events: ArraySlice<[TraceEvent]>) -> Bool {
    guard let stepEvents = events.last, let triggeringEvent = stepEvents.first else { return false }
    if stepEvents.contains(where: \.kind.changesState) { return false }
    switch triggeringEvent.kind.unwrappingTwin {
    case .drop: return true
    case .timerFired(_, .resend), .receive(_, .status, _, _, _):
      return !Self.resendsLostMessage(
        stepEvents, after: events.dropLast().suffix(Self.maxLookbackSteps))
    case .receive(_, let message, _, let recipient, let result):
      if result.verdict == .nothingNew { return true }
      return result.rule == .relayRequest
        && Self.hasReceived(message, recipient, in: events.dropLast().suffix(Self.maxLookbackSteps))
    default: return false
    }
  }

  /// Returns whether a step resends a message that was lost in `earlierSteps`.
  ///
  /// A resend is ignored if it is unlikely to help, for example because the network drops it
  /// immediately.
  private static func resendsLostMessage(
    _ stepEvents: [TraceEvent], after earlierSteps: ArraySlice<[TraceEvent]>
  )
    -> Bool
  {
    var resentMessages: Set<TransmissionKey> = []
    for traceEvent in stepEvents {
      guard let messageKey = TransmissionKey(traceEvent.kind) else { continue }
      if traceEvent.kind.isResend(after: stepEvents[0].kind) {
        resentMessages.insert(messageKey)
      } else {
        resentMessages.remove(messageKey)
      }
    }
    for traceEvent in earlierSteps.reversed().lazy.flatMap({ $0.reversed() }) {
      if resentMessages.isEmpty { break }
      guard let messageKey = TransmissionKey(traceEvent.kind),
        resentMessages.remove(messageKey) != nil
      else {
        continue
      }
      // If the message was lost because its recipient had crashed, the recipient may still be down.
      // Ignore the resend unless the recipient asked for it.
      if case .drop(_, _, _, _, let dropReason) = traceEvent.kind,
        dropReason != .crashed
          || stepEvents[0].kind.messageWithID?.message.author == messageKey.recipient
      {
        return true
      }
    }
    return false
  }

  private static func hasReceived(
    _ message: Message, _ node: Principal, in events: ArraySlice<[TraceEvent]>
  ) -> Bool {
    for event in events.reversed() {
      switch event.first?.kind {
      case .receive(_, message, _, node, let result): return result.verdict != .refused
      // A command such as a restart may have made the node forget the message, so ignore deliveries
      // before the command.
      case .command where event.contains { $0.kind.participant == node }: return false
      default: continue
      }
    }
    return false
  }
}

extension TraceEvent.Kind {
  fileprivate var changesState: Bool {
    switch unwrappingTwin {
    // Count it as a state change when a Paxos leader steps down, although that causes no disk write
    // and no new ballot.
    case .observed(_, .held(let result)): result.rule == .stepDown && result.verdict == .accepted
    case .observed(_, .judged): false
    case .observed, .write, .violation, .timerSet(_, .viewChange, _): true
    case .send(_, let message, _, _, _): message.kind == .fetch
    default: false
    }
  }
}

/// Identifies a message and its recipient, so that a resend can be matched with earlier
/// transmissions.
///
/// It ignores who forwarded the message and how the message was authenticated.
private struct TransmissionKey: Hashable {
  let kind: Message.Kind
  let author: Principal
  let view: View?
  let sequence: SequenceNumber?
  let recipient: Principal

  init?(_ event: TraceEvent.Kind) {
    guard let message = event.messageWithID?.message, let to = event.recipient else { return nil }
    (kind, author, view, sequence) = (message.kind, message.author, message.view, message.sequence)
    recipient = to
  }
}
