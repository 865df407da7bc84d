internal import Language
package import PBFT

extension EventFormatter {
  /// The sentences that describe the outcomes of checking a protocol rule, such as accepting or
  /// rejecting a message.
  ///
  /// A missing sentence is replaced by a default.
  struct VerdictSentences {
    var accepted: String?
    var buffered: String?
    /// The reason why the rule rejects a message.
    var refused: String?
    /// The reason why the rule is not satisfied yet; if nil, the `refused` sentence is used.
    var notYetSatisfied: String?
    /// The sentence that explains why the rule ignores a message or a timeout.
    var ignored: String = "the message contains nothing new"
    /// Short versions of the rejection reason, longest first, so that a table can pick one that
    /// fits.
    var shortRejectionReasons: [String] = []
  }

  /// Describes the outcome of checking a protocol rule in one sentence.
  ///
  /// Unless the message was accepted or ignored, the sentence ends with a citation, such as a
  /// section of the paper.
  package func sentence(_ result: RuleResult) -> String {
    let reason: String = reason(result)
    guard result.verdict != .accepted, result.verdict != .nothingNew else { return reason }
    return "\(reason) (\(result.rule.source(in: `protocol`).inlineText))"
  }

  /// Describes the outcome of checking a protocol rule, leaving out the citation to save space.
  package func reason(_ result: RuleResult) -> String {
    let valueFormatter = RuleValueFormatter(values: result.values, formatter: self)
    let rule = result.rule
    let verdictSentences = sentences(of: rule, valueFormatter)
    switch result.verdict {
    case .accepted: return verdictSentences.accepted ?? "the rule \(rule.name) is satisfied"
    case .kept: return verdictSentences.buffered ?? "the rule \(rule.name) buffers the message"
    case .refused: return verdictSentences.refused ?? "the rule \(rule.name) is not satisfied"
    case .notYet:
      return verdictSentences.notYetSatisfied ?? verdictSentences.refused
        ?? "the rule \(rule.name) is not satisfied yet"
    case .nothingNew: return verdictSentences.ignored
    }
  }

  /// Returns a short rejection label, such as `rejected: changing view`.
  func rejectionLabel(by rule: Rule) -> String {
    briefReasons(rejectedBy: rule).first.map { "rejected: \($0)" }
      ?? "rejected by rule \(rule.name)"
  }

  /// Returns short descriptions of why `rule` rejects a message; empty if the rule has none.
  ///
  /// The descriptions are alternatives, ordered from longest to shortest.
  package func briefReasons(rejectedBy rule: Rule) -> [String] {
    sentences(of: rule, RuleValueFormatter(values: .none, formatter: self)).shortRejectionReasons
  }
}
