package import PBFT
internal import Simulation

/// The delivery state of a message to one recipient, built by applying its delivery events in
/// order.
package struct DeliveryState: Hashable, Sendable {
  /// The message, with any alterations made in transit; nil until `apply` is first called.
  package private(set) var message: Message?
  package private(set) var isAltered: Bool = false
  /// What happened to the message up to and including its arrival.
  ///
  /// If the recipient buffers the message and processes it later, that outcome is in
  /// `resultAfterBuffering`.
  package var status: DeliveryStatus = .unknown
  /// The result of processing the message after it was buffered; nil if it was never buffered or
  /// has not been processed yet.
  private(set) var resultAfterBuffering: RuleResult?
  /// The actual or scheduled arrival time; nil if the message is held or was lost in transit.
  package private(set) var arrivalTime: Instant?
  /// The simulation step at which `status` or `resultAfterBuffering` was last set.
  private(set) var lastUpdateStep: Int = 0
  private(set) var lastUpdateTime: Instant = .start
  /// Whether the recipient is a twin: a second running copy of a Byzantine replica.
  private(set) var recipientIsTwin: Bool = false
  private var recipient: Principal?

  package init() {}

  mutating func apply(_ event: DeliveryEvent) {
    (message, recipient) = (event.message, event.to)
    switch event.change {
    case .altered: return isAltered = true
    case .processedAfterBuffering(let result): resultAfterBuffering = result
    case .sent(let newStatus, _), .statusChanged(let newStatus):
      (status, recipientIsTwin) = (newStatus, event.isAtTwin)
      arrivalTime =
        newStatus.hasArrived || newStatus == .lost(.crashed) ? event.time : newStatus.arrivalTime
    }
    (lastUpdateStep, lastUpdateTime) = (event.step, event.time)
  }

  /// The current delivery status, which includes the outcome of processing a buffered message.
  package var latestStatus: DeliveryStatus {
    resultAfterBuffering.map(DeliveryStatus.judged) ?? status
  }

  /// The result with which the recipient put the message aside; nil unless it may check it again.
  var bufferingReason: RuleResult? {
    if case .judged(let result) = latestStatus, result.isDeferred || result.mayBeEarly {
      result
    } else {
      nil
    }
  }

  /// Whether the outcome of the delivery can no longer change.
  package var isFinal: Bool { status.isFinal && bufferingReason == nil }

  /// Returns whether this message is waiting in its recipient's buffer and `event` refers to it.
  func isBufferedMessage(of event: DeliveryEvent) -> Bool {
    recipient == event.to && bufferingReason != nil && event.step >= lastUpdateStep
      && recipientIsTwin == event.isAtTwin && message == event.message
  }
}
