public import PBFT
public import Simulation

/// The delivery status of a message to one recipient.
///
/// The tabs and explanations share this type, so that they agree.
public enum DeliveryStatus: Hashable, Sendable {
  /// The message has not been sent to this recipient.
  case unsent
  /// The recipient is also the sender, so the message needs no delivery.
  case own
  /// The message is in flight and will arrive at this time.
  case onItsWay(arrives: Instant)
  /// The network holds the message back until it is released.
  case held
  /// The message will never arrive, because it was dropped or a faulty sender withheld it.
  case lost(TraceEvent.Loss)
  /// The message has arrived, and the recipient processed it with this result.
  case judged(RuleResult)
  /// The message once existed, but is neither in flight nor stored any more.
  case gone
  /// The status has not been determined yet.
  case unknown

  /// Creates the status `onItsWay` with the arrival time `due`, or `held` if `due` is nil.
  package init(due: Instant?) { self = due.map(Self.onItsWay) ?? .held }

  /// A delivery status without its details; each category is displayed as one symbol.
  ///
  /// A `kept` message has arrived but does not count yet, for example because it is early.
  package enum Category: Hashable, Sendable, CaseIterable {
    case inFlight, held, counted, kept, rejected, lost
    /// The message arrived but had no effect, for example as a duplicate or after the quorum was
    /// reached.
    case notNeeded
    /// A faulty sender withheld the message.
    case withheld
    /// The message has not been sent, or no longer exists.
    case unsentOrGone
    case unknown

    /// Whether the message is in flight or held back by the network.
    public var isPending: Bool { self == .inFlight || self == .held }
    /// Whether the status is known and the message is neither in flight nor held.
    package var isFinal: Bool { !isPending && self != .unknown }
    /// Whether the message has reached its recipient.
    package var hasArrived: Bool { [.counted, .kept, .notNeeded, .rejected].contains(self) }
  }

  package var category: Category {
    switch self {
    case .unsent, .gone: .unsentOrGone
    case .own: .counted
    case .onItsWay: .inFlight
    case .held: .held
    case .lost(let loss): loss == .withheld ? .withheld : .lost
    case .judged(let result): result.deliveryCategory
    case .unknown: .unknown
    }
  }

  /// The result of the rule that rejected the message, or nil if the message was not rejected.
  package var rejection: RuleResult? {
    if case .judged(let result) = self, result.verdict == .refused { result } else { nil }
  }

  /// The scheduled arrival time, or nil if the message is held back or is not in flight.
  package var arrivalTime: Instant? {
    if case .onItsWay(let instant) = self { instant } else { nil }
  }

  /// Whether the message has reached its recipient.
  package var hasArrived: Bool { if case .judged = self { true } else { false } }

  /// Whether the message is in flight or held back by the network.
  public var isPending: Bool { category.isPending }

  /// Whether the status is known and the message is neither in flight nor held.
  package var isFinal: Bool { category.isFinal }
}

extension RuleResult {
  /// Whether the message was a valid PREPARE or COMMIT in excess of the quorum (§4.2).
  package var isSurplusVote: Bool {
    guard verdict == .accepted, rule == .prepareCounts || rule == .commitCounts,
      let voteCount = values[.have], let requiredCount = values[.need]
    else { return false }
    return voteCount > requiredCount
  }

  /// Whether the recipient has buffered the message to process it later.
  package var isDeferred: Bool {
    verdict == .kept
      && [
        .higherViewKept, .ownWords, .requestVouched, .readCommitted, .readAfterRollBack,
        .noReadsAtChange,
      ]
      .contains(rule)
  }

  /// Whether the message was rejected because of its signature or MACs rather than its content.
  package var isAuthenticationFailure: Bool {
    verdict == .refused && [.authentic, .keyCurrent, .ownWords].contains(rule)
  }

  /// The delivery category that corresponds to this result.
  package var deliveryCategory: DeliveryStatus.Category {
    switch verdict {
    case .accepted: isSurplusVote ? .notNeeded : .counted
    case .kept: .kept
    case .refused: .rejected
    case .notYet, .nothingNew: .notNeeded
    }
  }
}
