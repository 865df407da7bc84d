public import PBFT
public import Simulation

/// A message sent at one step, with a copy for each recipient and the delivery status of each copy.
public struct SentMessage: Hashable, Sendable {
  /// The actual sender, which may differ from the sender that the message claims.
  public let from: Principal
  /// The step at which the message was sent.
  public let step: Int
  public let time: Instant
  /// The message's copies, one per recipient, in order of ID; duplicates made by the network come
  /// last.
  public internal(set) var copies: [SentCopy]
  /// The last step up to which the delivery of this message has been tracked.
  public internal(set) var lastTrackedStep: Int

  /// Returns the element of `copies` that has the given ID, if there is one.
  public func copy(_ id: Int) -> SentCopy? { copies.first { $0.id == id } }
}

/// One recipient's copy of a sent message, together with the events that have affected the copy.
public struct SentCopy: Hashable, Sendable {
  public let id: Int
  public let to: Principal
  /// For a duplicate made by the network, the ID of the duplicated message; otherwise nil.
  public let originalID: Int?
  /// The message as it was sent, before any alteration.
  public let originalMessage: Message
  /// The events of this copy of the message, such as being sent, duplicated or delivered, in order.
  public private(set) var traceEvents: [TraceEvent] = []
  /// The time at which the copy arrived or was lost; nil while it can still arrive.
  public private(set) var finalStatusTime: Instant?
  private(set) var state: DeliveryState = DeliveryState()

  mutating func add(_ traceEvent: TraceEvent, _ event: DeliveryEvent) {
    traceEvents.append(traceEvent)
    // Being duplicated does not change the state of the original message.
    if case .sent(_, original: id) = event.change { return }
    state.apply(event)
    if finalStatusTime == nil, status.isFinal { finalStatusTime = event.time }
  }

  /// The current delivery status of the copy.
  public var status: DeliveryStatus { state.status }

  /// The outcome and time of the message's delayed processing; nil unless the recipient buffered
  /// the message and processed it later.
  public var deferredResult: (finding: RuleResult, time: Instant)? {
    state.resultAfterBuffering.map { ($0, state.lastUpdateTime) }
  }

  /// The current content of the copy, after any alterations.
  public var message: Message { state.message ?? originalMessage }

  /// The user's most recent alteration of the copy, if any.
  public var alteration: Alteration? {
    for traceEvent in traceEvents.reversed() {
      if case .alter(_, _, _, _, let alteration) = traceEvent.kind { return alteration }
    }
    return nil
  }

  /// The view that the recipient must enter before processing this message; nil unless the message
  /// is buffered for a higher view.
  var viewToWaitFor: View? { state.bufferingReason?.rule == .higherViewKept ? message.view : nil }

  /// Whether the recipient has buffered the message for a reason other than waiting for a higher
  /// view.
  ///
  /// An example is a PRE-PREPARE that cannot be verified yet.
  var isBufferedForRecheck: Bool {
    state.bufferingReason.map { $0.rule != .higherViewKept } ?? false
  }
}

extension TraceEvent.Kind {
  /// The message, if this event records that it was sent, duplicated, or withheld by its sender;
  /// otherwise nil.
  ///
  /// For a duplicate, the tuple's second element is the ID of the original message.
  var outgoingMessage: (id: Int, of: Int?, message: Message, from: Principal, to: Principal)? {
    switch self {
    case .send(let id, let message, let from, let to, _): (id, nil, message, from, to)
    case .duplicate(let id, let original, let message, let from, let to, _):
      (id, original, message, from, to)
    case .drop(let id, let message, let from, let to, .withheld): (id, nil, message, from, to)
    default: nil
    }
  }
}
