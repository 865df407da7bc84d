internal import PBFT
internal import Simulation

/// A change in the delivery status of a message to one recipient, extracted from a trace event.
///
/// ``DeliveryState`` combines these events into the status that all tabs and exported files show.
struct DeliveryEvent: Sendable {
  enum Change: Sendable {
    /// The message has entered the network.
    ///
    /// For a duplicate made by the network, `original` is the ID of the duplicated message.
    case sent(DeliveryStatus, original: Int?)
    case statusChanged(DeliveryStatus)
    case altered
    /// The recipient processes a message that it had buffered (§4.4).
    ///
    /// The associated value says whether the message was accepted.
    case processedAfterBuffering(RuleResult)
  }

  /// The message's ID and sender; nil for `processedAfterBuffering`, whose trace event records
  /// neither.
  let idAndSender: (id: Int, from: Principal)?
  let message: Message
  let to: Principal
  let change: Change
  /// Whether the event happened at the second instance (the twin) of a Byzantine replica that runs
  /// twice under one identity.
  let isAtTwin: Bool
  let step: Int
  let time: Instant

  /// Converts a trace event; returns nil if the event does not concern the delivery of a message.
  init?(_ event: TraceEvent) {
    switch event.kind.unwrappingTwin {
    case .send(let id, let tracedMessage, let from, let recipient, let arrivalTime):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, recipient, .sent(DeliveryStatus(due: arrivalTime), original: nil)
      )
    case .duplicate(
      let id, let original, let tracedMessage, let from, let recipient, let arrivalTime):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, recipient,
        .sent(DeliveryStatus(due: arrivalTime), original: original)
      )
    case .hold(let id, let tracedMessage, let from, let recipient):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, recipient, .statusChanged(.held)
      )
    case .release(let id, let tracedMessage, let from, let recipient, let arrivalTime):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, recipient, .statusChanged(DeliveryStatus(due: arrivalTime))
      )
    case .drop(let id, let tracedMessage, let from, let recipient, let lossReason):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, recipient, .statusChanged(.lost(lossReason))
      )
    case .receive(let id, let tracedMessage, let from, let recipient, let result):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, recipient, .statusChanged(.judged(result))
      )
    case .alter(let id, let tracedMessage, let from, let recipient, _):
      (idAndSender, message, to, change) = ((id, from), tracedMessage, recipient, .altered)
    case .observed(let recipient, .judgedLater(let tracedMessage, let result)):
      (idAndSender, message, to, change) = (
        nil, tracedMessage, recipient, .processedAfterBuffering(result)
      )
    default: return nil
    }
    (isAtTwin, step, time) = (event.kind.isAtTwin, event.step, event.time)
  }

  /// The delivery status after this event, or nil if the event does not change it.
  var status: DeliveryStatus? {
    switch change {
    case .sent(let status, _), .statusChanged(let status): status
    case .processedAfterBuffering(let result): .judged(result)
    case .altered: nil
    }
  }
}

/// The reason why a replica resends earlier messages.
enum ResendCause {
  case resendTimer, statusMessage
  /// In Viewstamped Replication or Multi-Paxos, the leader has been idle, so it repeats its last
  /// COMMIT.
  case idleTimer

  init?(_ event: TraceEvent) {
    switch event.kind.unwrappingTwin {
    case .timerFired(_, .resend): self = .resendTimer
    case .receive(_, .status, _, _, _): self = .statusMessage
    case .timerFired(_, .idle): self = .idleTimer
    default: return nil
    }
  }
}
