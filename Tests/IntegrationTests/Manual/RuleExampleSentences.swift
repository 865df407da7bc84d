import Evidence
import Explanations
import PBFT
import Simulation

/// Example sentences for the manual's rule catalogue, collected from real runs.
///
/// The first sentence seen is kept for each outcome of each rule (such as accepted or rejected),
/// and for each kind of reason for waiting.
struct RuleExampleSentences: Hashable, Sendable {
  private var sentencesByResult: [RuleResult: String] = [:]
  private var sentencesByTopic: [Reason.Topic: String] = [:]

  /// The example sentence for this rule and verdict, or nil if none was recorded.
  subscript(rule: Rule, verdict: Verdict) -> String? {
    sentencesByResult[RuleResult(rule, verdict)]
  }

  /// The example sentence for this kind of reason why a node is waiting, or nil if none was
  /// recorded.
  subscript(topic: Reason.Topic) -> String? { sentencesByTopic[topic] }

  /// Records example sentences for the rule check that a trace event reports, if any.
  mutating func record(_ traceEvent: TraceEvent, _ formatter: EventFormatter) {
    guard let (result, kind) = traceEvent.kind.decision else { return }
    record(result, of: kind, formatter)
  }

  /// Records example sentences for the rule that was checked and for related rules.
  ///
  /// For example, counting a COMMIT also gives a verdict for the rules `committed` and `quorum`.
  mutating func record(
    _ result: RuleResult, of kind: Message.Kind? = nil, _ formatter: EventFormatter
  ) {
    result.forEachConclusion(of: kind) { conclusion in
      // If another protocol shares a rule with PBFT, take the example from a PBFT run.
      guard formatter.protocol == .pbft || !conclusion.rule.applies(to: .pbft) else { return }
      let key = RuleResult(conclusion.rule, conclusion.verdict)
      if sentencesByResult[key] == nil { sentencesByResult[key] = formatter.sentence(conclusion) }
    }
  }

  /// Records a reason for waiting and, recursively, its causes.
  mutating func record(_ reason: Reason, _ formatter: EventFormatter) {
    let topic = reason.fact.topic
    let nonPBFTTopics: [Reason.Topic] = [
      .recovering, .election, .primaryRecovers, .primarySteppedDown,
    ]
    guard formatter.protocol == .pbft || nonPBFTTopics.contains(topic) else {
      for cause in reason.causes { record(cause, formatter) }
      return
    }
    if sentencesByTopic[topic] == nil {
      sentencesByTopic[topic] = formatter.topLevelDescription(Reason(reason.fact))
    }
    for cause in reason.causes { record(cause, formatter) }
  }
}
