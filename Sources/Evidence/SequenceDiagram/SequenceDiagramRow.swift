package import PBFT
package import Simulation

/// One row of a sequence diagram: a message to all its recipients, an event, or a collapsed group
/// of STATUS messages.
package struct SequenceDiagramRow: Sendable {
  package enum Content: Sendable {
    case message(Message)
    /// A duplicate made by the network; `of` is the ID of the original message.
    case duplicate(Message, of: Int)
    indirect case event(TraceEvent.Kind)
    /// Consecutive STATUS messages and their answers, collapsed into one row.
    case collapsedStatusExchange(StatusGroup)
  }

  /// One recipient of the row's message, with the ID of the copy that was sent to it.
  package struct RecipientCopy: Hashable, Sendable {
    package let id: Int
    package let to: Principal
  }

  package let position: SequenceDiagramIndex
  package let time: Instant
  /// The sender of the message, or the node at which the event happened; nil if the row concerns
  /// the whole cluster.
  package let from: Principal?
  package let content: Content
  package var recipientCopies: [RecipientCopy] = []
  /// Whether the row shows a STATUS message, the timeout that triggered a STATUS, or an answer to a
  /// STATUS; nil for other rows.
  package var statusExchangeRole: StatusGroup.Role?

  package var message: Message? {
    switch content {
    case .message(let message), .duplicate(let message, _): message
    case .event, .collapsedStatusExchange: nil
    }
  }

  /// The last step that the row covers.
  package var lastStep: Int {
    if case .collapsedStatusExchange(let group) = content { group.lastStep } else { position.step }
  }
}

/// The position of a row in a sequence diagram: its step, and its index among the rows of that
/// step.
package struct SequenceDiagramIndex: Hashable, Comparable, Sendable {
  package let step: Int
  package let index: Int

  package init(step: Int, index: Int) { (self.step, self.index) = (step, index) }

  package static func < (lhs: Self, rhs: Self) -> Bool {
    (lhs.step, lhs.index) < (rhs.step, rhs.index)
  }
}

/// The delivery outcome that a sequence diagram shows for one message and recipient at a given
/// step.
package struct DeliveryOutcome: Hashable, Sendable {
  package var state: DeliveryState = DeliveryState()
  /// Whether a message sent later on the same link arrived before this one.
  package var isOvertaken: Bool = false

  package init() {}

  package var category: DeliveryStatus.Category { state.latestStatus.category }
  /// The time at which the message's delivery status last changed; nil if the message is still in
  /// the network or its status is unknown.
  package var time: Instant? { category.isFinal ? state.lastUpdateTime : nil }
  package var step: Int? { category.isFinal ? state.lastUpdateStep : nil }
}

extension TraceEvent.Kind {
  /// Whether the event happened at a twin: a second running copy of a Byzantine replica.
  package var isAtTwin: Bool { if case .ofTwin = self { true } else { false } }
}
