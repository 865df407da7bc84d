package import PBFT
internal import Simulation

/// The delivery state of a message to one recipient, built by applying its delivery events in
/// order.
package struct DeliveryState: Hashable, Sendable {
  /// The message as of its latest delivery event, including any alteration; nil until the first
  /// event is applied.
  package private(set) var message: Message?
  package private(set) var isAltered: Bool = false
  /// The delivery status up to the message's arrival.
  ///
  /// It does not change when the recipient later processes a buffered message; see `laterVerdict`.
  package var status: DeliveryStatus = .unknown
  /// The result of processing a message that the recipient had first buffered; nil until then.
  private(set) var laterVerdict: RuleResult?
  /// The actual or scheduled arrival time; nil if the message is held or was lost in transit.
  private(set) var arrivalTime: Instant?
  /// The step at which the status or verdict last changed.
  private(set) var step: Int = 0
  private(set) var time: Instant = .start
  /// Whether the recipient is the second copy (the twin) of a replica that runs twice.
  private(set) var isAtTwin: Bool = false
  private var recipient: Principal?

  package init() {}

  mutating func apply(_ event: DeliveryEvent) {
    (message, recipient) = (event.message, event.to)
    switch event.change {
    case .altered: return isAltered = true
    case .judgedLater(let result): laterVerdict = result
    case .sent(let newStatus, _), .statusChanged(let newStatus):
      (status, isAtTwin) = (newStatus, event.isAtTwin)
      arrivalTime =
        newStatus.hasArrived || newStatus == .lost(.crashed) ? event.time : newStatus.arrivalTime
    }
    (step, time) = (event.step, event.time)
  }

  /// The delivery status, updated with the recipient's verdict if it has since processed the
  /// buffered message.
  package var latestStatus: DeliveryStatus { laterVerdict.map(DeliveryStatus.judged) ?? status }

  /// The reason why the recipient buffered the message; nil unless the message is still buffered.
  var bufferingReason: RuleResult? {
    if case .judged(let result) = latestStatus, result.isDeferred { result } else { nil }
  }

  /// Whether the status and verdict can no longer change.
  package var isFinal: Bool { status.isFinal && bufferingReason == nil }

  /// Returns whether `verdict` reports that this recipient has processed this message after
  /// buffering it.
  func isDecided(by verdict: DeliveryEvent) -> Bool {
    recipient == verdict.to && bufferingReason != nil && verdict.step >= step
      && isAtTwin == verdict.isAtTwin && message == verdict.message
  }
}
