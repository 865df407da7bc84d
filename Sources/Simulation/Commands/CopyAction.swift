internal import PBFT

/// An action on one in-flight message, or on all that match a pattern.
///
/// "Copy" refers to the copy of a message that travels to one recipient.
public enum CopyAction: String, Hashable, Sendable, CaseIterable {
  case deliver, drop, hold, release

  /// Returns the command that applies this action to one message.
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
  /// Returns the in-flight messages that match the pattern, oldest first.
  ///
  /// For `.hold`, messages that are already held are left out. For `.release`, only held messages
  /// are returned.
  package func inFlightMessages(matching pattern: LinkPattern, for action: CopyAction) -> [Envelope]
  {
    eventQueue.deliveries { envelope in
      switch action {
      case .deliver, .drop: pattern.matches(envelope)
      case .hold: pattern.matches(envelope) && !envelope.isHeld
      case .release: pattern.matches(envelope) && envelope.isHeld
      }
    }.map(\.envelope)
  }
}

extension Command {
  /// The action and its target message, if this command delivers, drops, holds or releases one
  /// message.
  ///
  /// The value is nil for a command that is restricted to certain protocols (`.among`).
  package var messageAction: (action: CopyAction, reference: MessageReference)? {
    switch self {
    case .deliver(let reference): (.deliver, reference)
    case .drop(let reference): (.drop, reference)
    case .hold(let reference): (.hold, reference)
    case .release(let reference): (.release, reference)
    case .ifAny(let inner): inner.messageAction
    default: nil
    }
  }
}
