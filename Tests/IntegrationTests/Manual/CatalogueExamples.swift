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
  mutating func record(_ traceEvent: TraceEvent, _ formatter: EventFormatter) {
    guard let (result, kind) = traceEvent.kind.decision else { return }
    record(result, of: kind, formatter)
  }

  /// Records a rule result and every result that it implies.
  mutating func record(
    _ result: RuleResult, of kind: Message.Kind? = nil, _ formatter: EventFormatter
  ) {
    result.conclusions(of: kind) { conclusion in
      // For a rule that other protocols share with PBFT the example comes from PBFT.
      guard formatter.protocol == .pbft || !conclusion.rule.applies(to: .pbft) else { return }
      let key = RuleResult(conclusion.rule, conclusion.verdict)
      if verdicts[key] == nil { verdicts[key] = formatter.sentence(conclusion) }
    }
  }

  /// Records a reason for waiting and, recursively, its causes.
  mutating func record(_ reason: Reason, _ formatter: EventFormatter) {
    let topic = reason.fact.topic
    let outsidePBFT: [Reason.Topic] = [
      .recovering, .election, .primaryRecovers, .primarySteppedDown,
    ]
    guard formatter.protocol == .pbft || outsidePBFT.contains(topic) else {
      for cause in reason.causes { record(cause, formatter) }
      return
    }
    if reasons[topic] == nil { reasons[topic] = formatter.headline(Reason(reason.fact)) }
    for cause in reason.causes { record(cause, formatter) }
  }
}
