import Evidence
import Explanations
import PBFT
import Simulation

/// Sentences collected from real runs: the first for each verdict of each rule, and for each kind
/// of reason for waiting.
struct CatalogueExamples: Hashable, Sendable {
  private var verdicts: [RuleResult: String] = [:]
  private var reasons: [Reason.Topic: String] = [:]

  /// The first sentence about this verdict of a rule, or nil.
  subscript(rule: Rule, verdict: Verdict) -> String? { verdicts[RuleResult(rule, verdict)] }

  /// The first sentence about this link of a chain, or nil.
  subscript(topic: Reason.Topic) -> String? { reasons[topic] }

  /// Takes note of what something that happened tells of the rules.
  mutating func note(_ traceEvent: TraceEvent, _ formatter: EventFormatter) {
    guard let (finding, kind) = traceEvent.kind.decision else { return }
    note(finding, of: kind, formatter)
  }

  /// Takes note of a finding, and of all that follows from it.
  mutating func note(
    _ finding: RuleResult, of kind: Message.Kind? = nil, _ formatter: EventFormatter
  ) {
    finding.conclusions(of: kind) { told in
      // For a rule that other protocols share with PBFT the example comes from PBFT.
      guard formatter.protocol == .pbft || !told.rule.isOf(.pbft) else { return }
      let key = RuleResult(told.rule, told.verdict)
      if verdicts[key] == nil { verdicts[key] = formatter.sentence(told) }
    }
  }

  /// Takes note of every link of a chain.
  mutating func note(_ reason: Reason, _ formatter: EventFormatter) {
    let topic = reason.fact.topic
    let outsidePBFT: [Reason.Topic] = [
      .recovering, .election, .primaryRecovers, .primarySteppedDown,
    ]
    guard formatter.protocol == .pbft || outsidePBFT.contains(topic) else {
      for cause in reason.causes { note(cause, formatter) }
      return
    }
    if reasons[topic] == nil { reasons[topic] = formatter.head(Reason(reason.fact)) }
    for cause in reason.causes { note(cause, formatter) }
  }
}
