internal import Evidence

/// The delivery outcome of a message, as shown by the end of its arrow.
enum ArrowOutcome: CaseIterable {
  case delivered, voteForOtherRequest, rejected, lost, held, inFlight

  init(_ arrow: MessageDiagram.Arrow) {
    self =
      switch arrow.status.category {
      case .lost, .withheld: .lost
      case .held: .held
      case .inFlight: .inFlight
      case .rejected: .rejected
      default: arrow.isVoteForOtherRequest ? .voteForOtherRequest : .delivered
      }
  }

  /// The text that explains this outcome in a legend.
  var legendCaption: String {
    switch self {
    case .delivered: "delivered"
    case .voteForOtherRequest: "vote for another request"
    case .rejected: "rejected"
    case .lost: "lost"
    case .held: "held back"
    case .inFlight: "in flight"
    }
  }
}
