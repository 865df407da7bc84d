internal import PBFT

extension EventFormatter {
  /// The rules of several requests at once, and of the primary's clock.
  func addition(_ rule: Rule, _ facts: RuleValueFormatter) -> VerdictSentences {
    switch rule {
    case .clientOrder:
      return VerdictSentences(
        accepted: "\(facts.request) is the client's next request",
        refused:
          "\(facts.request) is skipped as out of order, because the client's last executed "
          + "timestamp is \(facts[.lastTimestamp] ?? 0)"
      )
    case .clientWindow:
      return VerdictSentences(
        accepted: "the client is within its limit of outstanding requests",
        refused: "\(facts.timestamp) is more than \(facts[.need] ?? 1) above \(facts.lastTimestamp)"
      )
    case .clockNear:
      let (clock, own) = (facts[.clock] ?? 0, facts[.ownClock] ?? 0)
      return VerdictSentences(
        accepted: "the primary's clock is close to the receiver's clock",
        refused: "the primary's clock shows \(clock) ms, but the receiver's clock shows \(own) ms")
    default:
      return VerdictSentences(
        accepted:
          "the clock value of \(facts.n) was checked when it was first proposed and is not "
          + "checked again",
        refused:
          "the clock value of \(facts.n) is still close to the receiver's clock, so a second "
          + "check would also pass"
      )
    }
  }
}
