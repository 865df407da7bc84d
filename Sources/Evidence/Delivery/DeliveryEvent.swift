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
    case .send(let id, let tracedMessage, let from, let node, let due):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, node, .sent(DeliveryStatus(due: due), original: nil)
      )
    case .duplicate(let id, let original, let tracedMessage, let from, let node, let due):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, node, .sent(DeliveryStatus(due: due), original: original)
      )
    case .hold(let id, let tracedMessage, let from, let node):
      (idAndSender, message, to, change) = ((id, from), tracedMessage, node, .statusChanged(.held))
    case .release(let id, let tracedMessage, let from, let node, let due):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, node, .statusChanged(DeliveryStatus(due: due))
      )
    case .drop(let id, let tracedMessage, let from, let node, let loss):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, node, .statusChanged(.lost(loss))
      )
    case .receive(let id, let tracedMessage, let from, let node, let result):
      (idAndSender, message, to, change) = (
        (id, from), tracedMessage, node, .statusChanged(.judged(result))
      )
    case .alter(let id, let tracedMessage, let from, let node, _):
      (idAndSender, message, to, change) = ((id, from), tracedMessage, node, .altered)
    case .observed(let node, .judgedLater(let tracedMessage, let result)):
      (idAndSender, message, to, change) = (
        nil, tracedMessage, node, .processedAfterBuffering(result)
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
