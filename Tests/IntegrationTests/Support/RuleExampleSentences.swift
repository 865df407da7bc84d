import Evidence
import Explanations
import PBFT
import Simulation

/// Examples of the program's explanations, collected from real runs.
///
/// One sentence is kept for each outcome of a rule, such as accepted or rejected. One is also kept
/// for each reason why a node may be waiting.
struct RuleExampleSentences: Hashable, Sendable {
  private var sentencesByResult: [RuleResult: String] = [:]
  private var sentencesByWaitReason: [Reason.Topic: String] = [:]

  /// The example sentence for this rule and verdict, or nil if none was recorded.
  subscript(rule: Rule, verdict: Verdict) -> String? {
    sentencesByResult[RuleResult(rule, verdict)]
  }

  /// The example sentence for one cause of waiting, such as an election; nil if none was recorded.
  subscript(topic: Reason.Topic) -> String? { sentencesByWaitReason[topic] }

  /// Records example sentences if the event reports that a protocol rule was checked.
  mutating func record(_ traceEvent: TraceEvent, _ formatter: EventFormatter) {
    guard let (result, kind) = traceEvent.kind.ruleOutcome else { return }
    record(result, of: kind, formatter)
  }

  /// Records example sentences for the result of checking a protocol rule.
  ///
  /// One result can provide sentences for several rules. For example, counting a COMMIT also
  /// provides sentences for the rules `committed` and `quorum`.
  mutating func record(
    _ result: RuleResult, of kind: Message.Kind? = nil, _ formatter: EventFormatter
  ) {
    result.forEachConclusion(of: kind) { conclusion in
      // If another protocol shares a rule with PBFT, take the example from a PBFT run.
      guard formatter.protocol == .pbft || !conclusion.rule.applies(to: .pbft) else { return }
      let key = RuleResult(conclusion.rule, conclusion.verdict)
      guard sentencesByResult[key] == nil else { return }
      sentencesByResult[key] = formatter.sentence(conclusion)
    }
  }

  /// Records example sentences that explain why a node is waiting, from `reason` and its underlying
  /// causes.
  mutating func record(_ reason: Reason, _ formatter: EventFormatter) {
    let reasonKind = reason.fact.topic
    let nonPBFTReasonKinds: [Reason.Topic] = [
      .recovering, .election, .primaryRecovers, .primarySteppedDown,
    ]
    // Take the examples from PBFT runs, except for reasons that are specific to the other
    // protocols.
    guard formatter.protocol == .pbft || nonPBFTReasonKinds.contains(reasonKind) else {
      for cause in reason.causes { record(cause, formatter) }
      return
    }
    if sentencesByWaitReason[reasonKind] == nil {
      sentencesByWaitReason[reasonKind] = formatter.sentence(Reason(reason.fact))
    }
    for cause in reason.causes { record(cause, formatter) }
  }
}
