internal import PBFT
internal import Simulation

/// Which commands are faults, and which trace events show their acts.
extension Command {
  /// A restart belongs to its crash, and a link fault of size zero is a repair.
  var beginsFault: Bool {
    switch self {
    case .restartEmpty, .delay(_, .seconds(0)), .jitter(_, .seconds(0)), .lose(_, 0),
      .duplicateLink(_, 0):
      false
    default: isFault
    }
  }

  var deliversByHand: Bool {
    switch self {
    case .deliver, .each(.deliver, _): true
    default: false
    }
  }

  /// Returns what the command does to a message in an event of its own step.
  func act(in event: TraceEvent.Kind) -> RunFault.Act? {
    if deliversByHand {
      return if case .receive = event.unwrappingTwin { .deliveredByHand } else { nil }
    }
    if case .forge = self, case .send = event { return .added }
    guard reference != nil else { return nil }
    return switch event {
    case .drop: .lost
    case .hold: .held
    case .duplicate: .repeated
    case .alter: .altered
    default: nil
    }
  }

  /// Returns what a link fault does to a matching message, if the event shows it.
  func act(onLinkIn event: TraceEvent.Kind) -> RunFault.Act? {
    switch (self, event) {
    case (.cut, .drop(_, _, _, _, .cut)), (.partition, .drop(_, _, _, _, .cut)),
      (.lose, .drop(_, _, _, _, .lossy)):
      .lost
    case (.delay, .send(_, _, _, _, .some)), (.jitter, .send(_, _, _, _, .some)): .delayed
    case (.holdLink, .hold): .held
    case (.duplicateLink, .duplicate): .repeated
    default: nil
    }
  }
}
