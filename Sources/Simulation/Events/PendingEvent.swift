public import PBFT

/// A copy of a message on its way.
public struct Envelope: Hashable, Sendable {
  public let message: Message
  /// Counts the copies sent in this world, from 1.
  ///
  /// Written `#31`.
  public let id: Int
  public let sent: Instant
  /// When it will arrive; nil while it is held.
  public let due: Instant?
  /// The real sender, whichever one the message names.
  public let from: Principal
  public let to: Principal
  /// It stays until the link is healed, not until it is released by itself.
  package let heldByLink: Bool
  /// It goes to the second of two copies of its recipient.
  public internal(set) var toTwin = false
  /// The second of two copies of its sender has sent it.
  public internal(set) var fromTwin = false

  public var isHeld: Bool { due == nil }
  public var link: Link { Link(from, to, fromTwin: fromTwin, toTwin: toTwin) }

  func dropEvent(_ reason: TraceEvent.Loss) -> TraceEvent.Kind {
    .drop(id: id, message, from: from, to: to, reason)
  }

  func receiveEvent(_ result: RuleResult) -> TraceEvent.Kind {
    .receive(id: id, message, from: from, to: to, result)
  }
}

/// A timer that is set and has not fired yet.
public struct PendingTimer: Hashable, Sendable {
  public let owner: Principal
  public let name: TimerName
  public let due: Instant
  let token: Int
  /// It wakes the second of two copies of its owner.
  public internal(set) var isTwin = false
}

/// A scheduled event: a message delivery, a timer, or the next request of the periodic load.
public enum PendingEvent: Hashable, Sendable {
  case delivery(Envelope)
  case alarm(PendingTimer)
  /// The next of the requests that come every so often.
  case load(Instant)

  public var due: Instant? {
    switch self {
    case .delivery(let envelope): envelope.due
    case .alarm(let alarm): alarm.due
    case .load(let instant): instant
    }
  }
}
