import Evidence
import Explanations
import PBFT
import Simulation

/// Example sentences for the rule catalogue, collected from real runs.
///
/// It keeps the first sentence for each verdict of each rule, and for each kind of reason for
/// waiting.
struct CatalogueExamples: Hashable, Sendable {
  private var verdicts: [RuleResult: String] = [:]
  private var reasons: [Reason.Topic: String] = [:]

  /// The first sentence about this verdict of a rule, or nil.
  subscript(rule: Rule, verdict: Verdict) -> String? { verdicts[RuleResult(rule, verdict)] }

  /// The first sentence about this kind of reason for waiting, or nil.
  subscript(topic: Reason.Topic) -> String? { reasons[topic] }

  /// Records the rule result in a trace event, if it has one.
  mutating func note(_ traceEvent: TraceEvent, _ formatter: EventFormatter) {
    guard let (finding, kind) = traceEvent.kind.decision else { return }
    note(finding, of: kind, formatter)
  }

  /// Records a rule result and every result that it implies.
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

  /// Records a reason for waiting and, recursively, its causes.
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
