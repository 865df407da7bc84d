package import PBFT

extension MessageDiagram {
  /// One section of the horizontal axis.
  package struct Column: Hashable, Sendable {
    package enum Content: Hashable, Sendable {
      case messages(Message.Kind)
      /// A client sends its request again, and backups relay it.
      case resend
      /// Messages arrive that took much longer than a healthy link needs.
      case lateArrivals
      /// More such messages arrive, or some that were sent before a restart.
      case arrivals
      case wait(Duration)
      /// Columns that are left out, with the waits beside them.
      case folded([Content])

      package var kind: Message.Kind? {
        switch self {
        case .messages(let kind): kind
        case .resend: .request
        case .lateArrivals, .arrivals, .wait, .folded: nil
        }
      }

      var transfersState: Bool { kind?.transfersState ?? false }

      /// The total length of the waits; nil if there is none.
      package var waitingTime: Duration? {
        switch self {
        case .wait(let duration): duration
        case .folded(let parts):
          parts.compactMap(\.waitingTime).reduce(nil) {
            Duration(microseconds: ($0?.microseconds ?? 0) + $1.microseconds)
          }
        case .messages, .resend, .lateArrivals, .arrivals: nil
        }
      }
    }

    /// The order in which columns are folded.
    enum Importance: Comparable, Sendable {
      /// The phase has not begun.
      case unused
      /// The messages came too late to affect the result.
      case straggler
      case routine, unusual, earlierViewChange, arriving
      /// The latest state transfer.
      case transfer
      /// A request that a fault has stopped, if its resend shows that too.
      case firstAttempt
      /// The messages that have started the latest view, or may yet do so.
      case recovery
      case fault, latest
      /// The votes and replies that produced the result.
      case result
      /// The user or a lesson has singled out one of the messages.
      case chosen
    }

    package internal(set) var content: Content
    /// The step and time of its first event; known only if the columns follow the events.
    package internal(set) var firstStep: Int?
    var firstTime: Instant?
    var importance: Importance = .unused

    package var kind: Message.Kind? { content.kind }
  }
}
