internal import Evidence
internal import PBFT
internal import Simulation

/// One row of a sequence diagram: a message to all its recipients, or an event at one node.
struct SequenceDiagramRow: Sendable {
  enum Content: Sendable {
    case message(Message)
    /// The network delivers the copy with this number a second time.
    case repeated(Message, of: Int)
    indirect case event(TraceEvent.Kind)
    /// STATUS messages and what answers them, one after the other.
    case folded(StatusGroup)
  }

  /// One copy of its message.
  struct Copy: Hashable, Sendable {
    let id: Int
    let to: Principal
  }

  let place: SequenceDiagramIndex
  let time: Instant
  /// Who sent it, or where it happened; nil where it is of the whole world.
  let from: Principal?
  let content: Content
  var copies: [Copy] = []
  /// What it has to do with STATUS messages, if anything.
  var status: StatusGroup.Part?

  var message: Message? {
    switch content {
    case .message(let message), .repeated(let message, _): message
    case .event, .folded: nil
    }
  }

  /// The last step that it covers.
  var lastStep: Int { if case .folded(let fold) = content { fold.lastStep } else { place.step } }
}

/// The position of a row in its branch: the step, and its index among the rows of that step.
package struct SequenceDiagramIndex: Hashable, Comparable, Sendable {
  package let step: Int
  package let index: Int

  package static func < (one: Self, other: Self) -> Bool {
    (one.step, one.index) < (other.step, other.index)
  }
}

/// What has happened to a message copy up to a given step.
struct DeliveryOutcome: Hashable, Sendable {
  var fate: DeliveryStatus.Category
  /// When it was decided; nil while it is not.
  var time: Instant?
  var step: Int?
  /// One that was sent later on the same link arrived before it.
  var isOvertaken = false
  /// It was altered on its way.
  var isAltered = false
  /// What it says since then.
  var message: Message?
  /// Its recipient has buffered it and will give a second verdict.
  var isForLater = false
  /// The second of two copies of its recipient got it.
  var isTwin = false

  /// Whether nothing more becomes of it.
  var isLast: Bool { fate.isLast && !isForLater }
}

extension TraceEvent.Kind {
  /// Whether the second of two copies of a replica did it.
  var isOfTwin: Bool { if case .ofTwin = self { true } else { false } }
}
