internal import PBFT

/// The one classification of commands as faults and repairs.
extension Command {
  package enum Role: Sendable {
    /// Breaks something, or interferes with a message or a timer.
    case fault
    /// Ends a fault.
    case repair
    /// Lets time pass, or makes clients send requests.
    case neither
  }

  package var role: Role {
    switch self {
    case .step, .run, .runUntil, .request, .load: .neither
    case .restart, .heal, .release, .each(.release, _), .honest, .honestClient,
      .rule(_, isOn: true):
      .repair
    // A link's fault of size zero replaces the earlier one.
    case .delay(_, .seconds(0)), .jitter(_, .seconds(0)), .lose(_, 0), .duplicateLink(_, 0): .repair
    case .delay, .jitter, .lose, .duplicateLink, .holdLink, .cut, .partition, .deliver, .drop,
      .duplicate, .hold, .alter, .each, .advance, .endView, .crash, .restartEmpty, .corruptState,
      .fire, .spreadTimers, .timeout, .rule(_, isOn: false), .silence, .equivocate, .misbehave,
      .twin, .misbehaveClient, .forge:
      .fault
    case .ifAny(let command), .among(_, let command): command.role
    }
  }

  package var isFault: Bool { role == .fault }

  /// The command that ends this fault; nil if it acts only once, or cannot be ended.
  package var repair: Command? {
    switch self {
    case .crash(let id): .restart(id)
    case .silence(let id), .equivocate(let id, _), .misbehave(let id, _): .honest(id)
    case .misbehaveClient(let id, _): .honestClient(id)
    case .rule(let rule, isOn: false): .rule(rule, isOn: true)
    case .partition: .heal(nil)
    default: isFault ? linkPattern.map(Command.heal) : nil
    }
  }
}
