internal import PBFT

/// What can be done to one copy of a message in flight, or to all that match a pattern.
public enum CopyAction: String, Hashable, Sendable, CaseIterable {
  case deliver, drop, hold, release

  /// The command that does it to one copy.
  public func command(on reference: MessageReference) -> Command {
    switch self {
    case .deliver: .deliver(reference)
    case .drop: .drop(reference)
    case .hold: .hold(reference)
    case .release: .release(reference)
    }
  }
}

extension World {
  /// The copies in flight that match a pattern and allow an action, the oldest first.
  package func copies(matching pattern: LinkPattern, for action: CopyAction) -> [Envelope] {
    inFlight.filter { envelope in
      switch action {
      case .deliver, .drop: pattern.matches(envelope)
      case .hold: pattern.matches(envelope) && !envelope.isHeld
      case .release: pattern.matches(envelope) && envelope.isHeld
      }
    }.sorted { $0.id < $1.id }
  }

  /// The single deliveries that `deliver each` stands for; nil for any other command, or if no copy matches.
  ///
  /// Each takes the oldest match, so none takes a copy that an earlier one has caused.
  func singleDeliveries(of command: Command) -> [Command]? {
    switch command {
    case .ifAny(let inner): return singleDeliveries(of: inner)
    case .among(let protocols, let inner) where protocols.contains(settings.protocol):
      return singleDeliveries(of: inner)?.map { .among(protocols, $0) }
    case .each(.deliver, let pattern):
      let count: Int = copies(matching: pattern, for: .deliver).count
      return count == 0 ? nil : Array(repeating: .deliver(.described(pattern)), count: count)
    default: return nil
    }
  }
}

extension Command {
  /// The action and the copy of a command that acts on one copy in flight.
  package var copyAction: (action: CopyAction, reference: MessageReference)? {
    switch self {
    case .deliver(let reference): (.deliver, reference)
    case .drop(let reference): (.drop, reference)
    case .hold(let reference): (.hold, reference)
    case .release(let reference): (.release, reference)
    case .ifAny(let inner): inner.copyAction
    default: nil
    }
  }
}
