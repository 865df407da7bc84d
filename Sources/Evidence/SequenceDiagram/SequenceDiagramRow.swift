package import PBFT
package import Simulation

/// One row of a sequence diagram: a message to all its recipients, or an event at one node.
package struct SequenceDiagramRow: Sendable {
  package enum Content: Sendable {
    case message(Message)
    /// A duplicate that the network made of the message copy with this ID.
    case duplicate(Message, of: Int)
    indirect case event(TraceEvent.Kind)
    /// Consecutive STATUS messages and their answers, collapsed into one row.
    case folded(StatusGroup)
  }

  /// The copy of the row's message for one recipient.
  package struct Copy: Hashable, Sendable {
    package let id: Int
    package let to: Principal
  }

  package let position: SequenceDiagramIndex
  package let time: Instant
  /// The sender of the message or the node of the event; nil if the row concerns the whole cluster.
  package let from: Principal?
  package let content: Content
  package var copies: [Copy] = []
  /// The row's role in a STATUS exchange, if any.
  package var statusRole: StatusGroup.Role?

  package var message: Message? {
    switch content {
    case .message(let message), .duplicate(let message, _): message
    case .event, .folded: nil
    }
  }

  /// The last step that the row covers.
  package var lastStep: Int {
    if case .folded(let group) = content { group.lastStep } else { position.step }
  }
}

/// The position of a row in its branch: the step, and its index among the rows of that step.
package struct SequenceDiagramIndex: Hashable, Comparable, Sendable {
  package let step: Int
  package let index: Int

  package init(step: Int, index: Int) { (self.step, self.index) = (step, index) }

  package static func < (lhs: Self, rhs: Self) -> Bool {
    (lhs.step, lhs.index) < (rhs.step, rhs.index)
  }
}

/// What a sequence diagram shows of a message copy at a given step.
package struct DeliveryOutcome: Hashable, Sendable {
  package var state: DeliveryState = DeliveryState()
  /// Whether a message sent later on the same link arrived before this one.
  package var isOvertaken: Bool = false

  package init() {}

  package var category: DeliveryStatus.Category { state.latestStatus.category }
  /// The time at which the delivery status became final; nil until then.
  package var time: Instant? { category.isFinal ? state.time : nil }
  package var step: Int? { category.isFinal ? state.step : nil }
}

extension TraceEvent.Kind {
  /// Whether the event happened at a twin, the second instance of a Byzantine replica.
  package var isAtTwin: Bool { if case .ofTwin = self { true } else { false } }
}
