import Evidence
import Explanations
import PBFT
import Simulation

/// Sentences that were really told: of each verdict of each rule, and of each link of a chain, the first.
struct Examples: Hashable, Sendable {
  private var verdicts: [Finding: String] = [:]
  private var reasons: [Reason.Topic: String] = [:]

  /// The first sentence about this verdict of a rule, or nil.
  subscript(rule: Rule, verdict: Verdict) -> String? { verdicts[Finding(rule, verdict)] }

  /// The first sentence about this link of a chain, or nil.
  subscript(topic: Reason.Topic) -> String? { reasons[topic] }

  /// Takes note of what something that happened tells of the rules.
  mutating func note(_ happening: Happening, _ speaker: Speaker) {
    guard let (finding, kind) = happening.kind.decision else { return }
    note(finding, of: kind, speaker)
  }

  /// Takes note of a finding, and of all that follows from it.
  mutating func note(
    _ finding: Finding, of kind: Message.Kind? = nil, _ speaker: Speaker
  ) {
    finding.conclusions(of: kind) { told in
      // For a rule that other protocols share with PBFT the example comes from PBFT.
      guard speaker.protocol == .pbft || !told.rule.isOf(.pbft) else { return }
      let key = Finding(told.rule, told.verdict)
      if verdicts[key] == nil { verdicts[key] = speaker.sentence(told) }
    }
  }

  /// Takes note of every link of a chain.
  mutating func note(_ reason: Reason, _ speaker: Speaker) {
    let topic = reason.fact.topic
    let outsidePBFT: [Reason.Topic] = [
      .recovering, .election, .primaryRecovers, .primarySteppedDown,
    ]
    guard speaker.protocol == .pbft || outsidePBFT.contains(topic) else {
      for cause in reason.causes { note(cause, speaker) }
      return
    }
    if reasons[topic] == nil { reasons[topic] = speaker.head(Reason(reason.fact)) }
    for cause in reason.causes { note(cause, speaker) }
  }
}
