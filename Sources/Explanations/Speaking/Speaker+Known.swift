internal import PBFT

extension EventFormatter {
  /// Why a message or a timeout changes nothing.
  func redundancyReason(_ rule: Rule, _ facts: RuleValueFormatter) -> String {
    switch rule {
    case .requestFresh: "\(facts.timestamp) is not above \(facts.lastTimestamp)"
    case .requestNewest:
      facts[.heldTimestamp] == facts[.timestamp]
        ? "this request is already waiting"
        : "the client already has a newer request waiting, with timestamp "
          + "\(facts[.heldTimestamp] ?? 0)"
    case .onePrePrepare: "the receiver has already accepted this PRE-PREPARE for \(facts.n)"
    case .oneVote, .checkpointCounts: "\(facts.replica) has already sent the same vote"
    case .withinWatermarks, .checkpointNew:
      "\(facts.n) is not above \(facts.low), so a stable checkpoint covers it"
    case .replyCurrent: "the client already has its result"
    case .oneReply: "\(facts.replica) has already sent the same reply"
    case .viewChangeCurrent: "\(facts.view) has already started"
    case .viewChangeOnce:
      facts[.heldView] == facts[.view]
        ? "\(facts.replica) has already sent the same VIEW-CHANGE"
        : "\(facts.replica) has since sent VIEW-CHANGE for "
          + "\(facts.viewLabel(.heldView) ?? "a later view")"
    case .newViewCurrent: "the receiver has already entered \(facts.view)"
    case .dataWanted: "the receiver already has the data"
    case .exactlyOnce:
      "the replica skips \(facts.request), because it has already executed that request or a "
        + "later one from \(facts.client)"
    case .sameEpoch:
      "the epoch of \(facts.view) has ended, and the sequence number is already decided"
    case .epochProof: "the receiver has already reached \(facts.view)"
    case .timerCurrent: "the timer was stopped or restarted, so its expiry has no effect"
    default: crashTolerantRedundancyReason(rule, facts)
    }
  }
}
