internal import Language
package import PBFT

extension EventFormatter {
  /// A rule's sentence for each of its verdicts; nil selects the generic wording.
  struct VerdictSentences {
    var accepted: String?
    var kept: String?
    /// The reason why the rule rejects a message; also used if `notYet` is nil.
    var refused: String?
    /// The reason why the rule is not satisfied yet, if that is worded differently from a
    /// rejection.
    var notYet: String?
    /// Why a message or a timeout changes nothing.
    var ignored: String = "the message contains nothing new"
    /// Rejection reasons short enough for a table cell, the longest first.
    var brief: [String] = []
  }

  /// Describes a rule's result in one sentence, citing the paper's section unless the message was
  /// accepted or ignored.
  package func sentence(_ result: RuleResult) -> String {
    let reason: String = reason(result)
    guard result.verdict != .accepted, result.verdict != .nothingNew else { return reason }
    return "\(reason) (\(result.rule.source(in: `protocol`).phrase))"
  }

  /// Describes a rule's result without citing the paper, for narrow layouts.
  package func reason(_ result: RuleResult) -> String {
    let facts = RuleValueFormatter(values: result.values, formatter: self)
    let rule = result.rule
    let forms = sentences(of: rule, facts)
    switch result.verdict {
    case .accepted: return forms.accepted ?? "the rule \(rule.name) is satisfied"
    case .kept: return forms.kept ?? "the rule \(rule.name) buffers the message"
    case .refused: return forms.refused ?? "the rule \(rule.name) is not satisfied"
    case .notYet:
      return forms.notYet ?? forms.refused ?? "the rule \(rule.name) is not satisfied yet"
    case .nothingNew: return forms.ignored
    }
  }

  /// Returns a short rejection label, such as `rejected: changing view`.
  func rejection(by rule: Rule) -> String {
    briefReasons(rejectedBy: rule).first.map { "rejected: \($0)" }
      ?? "rejected by rule \(rule.name)"
  }

  /// Why a rule rejects a message, the longest wording first; empty for a rule that rejects none.
  package func briefReasons(rejectedBy rule: Rule) -> [String] {
    sentences(of: rule, RuleValueFormatter(values: .none, formatter: self)).brief
  }
}
