internal import PBFT
package import Simulation

/// Events that change no protocol state: STATUS messages, repeats, and deliveries to a crashed replica.
extension History {
  /// How many earlier steps are searched for the first copy of a request.
  private static let repeatWindow: Int = 255

  /// Whether the event that led to the present step was housekeeping.
  package var isAfterHousekeeping: Bool { isHousekeeping(step, recent[...]) }

  /// The last step in a range that was not housekeeping, or at which `isStop` holds; else the first of the range.
  package func lastSignificantStep(in steps: ClosedRange<Int>, isStop: (Int) -> Bool) -> Int {
    var events: ArraySlice<[TraceEvent]> = traceEvents(
      in: (steps.lowerBound - Self.repeatWindow)...steps.upperBound)[...]
    var step: Int = steps.upperBound
    while step > steps.lowerBound, !isStop(step), isHousekeeping(step, events) {
      events.removeLast()
      step -= 1
    }
    return step
  }

  /// Classifies the last of `events`, which happened at `step`.
  private func isHousekeeping(_ step: Int, _ events: ArraySlice<[TraceEvent]>) -> Bool {
    guard let event = events.last else { return false }
    guard let cause = event.first else { return skippedCommand(at: step) == nil }
    if event.contains(where: \.kind.changesState) { return false }
    switch cause.kind.ofEither {
    case .drop, .timerFired(_, .resend), .receive(_, .status, _, _, _): return true
    case .receive(_, let message, _, let recipient, let finding):
      // A view change is followed message by message, even where one is a repeat.
      if message.kind.role(in: world.settings.protocol) == .elect { return false }
      if finding.verdict == .nothingNew { return true }
      return finding.rule == .relayRequest
        && Self.hasReceived(message, recipient, in: events.dropLast().suffix(Self.repeatWindow))
    default: return false
    }
  }

  private static func hasReceived(
    _ message: Message, _ node: Principal, in events: ArraySlice<[TraceEvent]>
  ) -> Bool {
    for event in events.reversed() {
      switch event.first?.kind {
      case .receive(_, message, _, node, let finding): return finding.verdict != .refused
      // A restart forgets the waiting requests.
      case .command where event.contains { $0.kind.place == node }: return false
      default: continue
      }
    }
    return false
  }
}

extension TraceEvent.Kind {
  fileprivate var changesState: Bool {
    switch ofEither {
    // A Paxos leader that steps down writes nothing and enters no ballot.
    case .observed(_, .held(let finding)): finding.rule == .stepDown && finding.verdict == .accepted
    case .observed(_, .judged): false
    case .observed, .write, .violation, .timerSet(_, .viewChange, _): true
    case .send(_, let message, _, _, _): message.kind == .fetch
    default: false
    }
  }
}
