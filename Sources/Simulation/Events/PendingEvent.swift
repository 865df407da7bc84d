public import PBFT

/// A message in flight to one recipient, with its routing and timing.
public struct Envelope: Hashable, Sendable {
  public let message: Message
  /// The message's ID, shown with a `#` prefix, as in `#31`.
  ///
  /// Each simulation numbers its messages from 1.
  public let id: Int
  /// The time at which the message was sent.
  public let sent: Instant
  /// The arrival time; nil while the network holds the message back indefinitely.
  public let due: Instant?
  /// The real sender, which may differ from the sender named in the message.
  public let from: Principal
  public let to: Principal
  /// Whether the message was held back because of a `hold` fault on its link.
  ///
  /// This is false for a message that the user held back individually.
  package let isHeldByLinkFault: Bool
  /// Whether the message is addressed to the recipient's twin (a second copy of that replica).
  public internal(set) var toTwin = false
  /// Whether the message was sent by the sender's twin (a second copy of that replica).
  public internal(set) var fromTwin = false

  public var isHeld: Bool { due == nil }
  public var link: Link { Link(from, to, fromTwin: fromTwin, toTwin: toTwin) }

  func makeDropEvent(_ reason: TraceEvent.Loss) -> TraceEvent.Kind {
    .drop(id: id, message, from: from, to: to, reason)
  }

  func makeReceiveEvent(_ result: RuleResult) -> TraceEvent.Kind {
    .receive(id: id, message, from: from, to: to, result)
  }
}

/// A timer that is set and has not fired yet.
public struct PendingTimer: Hashable, Sendable {
  public let owner: Principal
  public let name: TimerName
  public let due: Instant
  /// A number that lets `owner` recognise a stale expiry after restarting or stopping the timer.
  let token: Int
  /// Whether the timer belongs to the owner's twin (a second copy of that replica).
  public internal(set) var isTwin = false
}

/// A scheduled event: a message delivery, a timer expiry, or the next periodically generated client
/// request.
public enum PendingEvent: Hashable, Sendable {
  case delivery(Envelope)
  /// The expiry of a replica's or client's timer.
  case alarm(PendingTimer)
  /// The next periodically generated client request.
  case load(Instant)

  public var due: Instant? {
    switch self {
    case .delivery(let envelope): envelope.due
    case .alarm(let timer): timer.due
    case .load(let instant): instant
    }
  }
}
