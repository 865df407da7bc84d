internal import PBFT
package import Simulation

extension Condition {
  /// The precedence of the operators, from lowest to highest.
  ///
  /// `protocolRestriction` is a prefix such as `in paxos`, which limits a condition to the named
  /// protocols.
  private enum Precedence: Int { case protocolRestriction, or, and, not }

  /// The condition in scenario syntax, which parses back to the same condition.
  package var text: String { text(within: .protocolRestriction) }

  /// Returns the condition's text, in parentheses if its operator has lower precedence than
  /// `outer`.
  private func text(within outer: Precedence) -> String {
    switch self {
    case .or(let left, let right):
      let text = "\(left.text(within: .or)) or \(right.text(within: .and))"
      return outer == .or || outer == .protocolRestriction ? text : "(\(text))"
    case .and(let left, let right):
      let text = "\(left.text(within: .and)) and \(right.text(within: .not))"
      return outer == .not ? "(\(text))" : text
    case .not(let condition): return "not \(condition.text(within: .not))"
    case .among(let protocols, let condition):
      // A prefix such as `in paxos` applies to everything after it, so this condition needs
      // parentheses when it is an operand of `and`, `or` or `not`.
      let text =
        "\(Language.protocolPrefix(protocols)) \(condition.text(within: .protocolRestriction))"
      return outer == .protocolRestriction ? text : "(\(text))"
    default: return atomicConditionText
    }
  }

  /// The text of a condition that has no operators.
  private var atomicConditionText: String { atomicConditionText(with: "") }

  /// Returns the text of a condition that has no operators.
  ///
  /// Pass `"disk "` as `prefix` for a condition about a replica's disk, such as `R1 disk prepared
  /// 3`. The prefix is ignored unless the condition is about a phase, a view or a stable
  /// checkpoint.
  private func atomicConditionText(with prefix: String) -> String {
    switch self {
    case .phase(let phase, let n, let digest, let scope):
      scope.textWithReplicas(
        prefix + "\(phase.name) \(n.number)\(Self.withLeadingSpace(digest?.text))")
    case .tentative(let n, let digest, let scope):
      scope.textWithReplicas("tentative \(n.number)\(Self.withLeadingSpace(digest?.text))")
    case .rolledBack(let n, let digest, let scope):
      scope.textWithReplicas("rolled-back \(n.number)\(Self.withLeadingSpace(digest?.text))")
    case .executed(let n, let digest, let scope):
      scope.textWithReplicas("executed \(n.number)\(Self.withLeadingSpace(digest?.text))")
    case .view(let view, let scope): scope.textWithReplicas(prefix + "view \(view.name)")
    case .changing(let view, let scope): scope.textWithReplicas(prefix + "changing \(view.name)")
    case .stable(let n, let scope): scope.textWithReplicas(prefix + "stable \(n.number)")
    case .value(let key, let value, let scope):
      scope.textWithReplicas("holds \(quotedIfNeeded(key)) \(quotedIfNeeded(value))")
    case .accepted(let requestName, let result):
      "\(requestName) accepted\(Self.withLeadingSpace(result.map(quotedIfNeeded)))"
    case .crashed(let replica): "\(replica) crashed"
    case .faulty(let replica): "\(replica) faulty"
    case .measure(let metric, let relation, let number, let scope):
      scope.textWithReplicas(
        "\(metric.rawValue) \(relation.rawValue) "
          + (metric == .view || metric == .changing ? View(number).name : "\(number)"))
    case .refused(let rule, let scope): scope.textWithReplicas("refused \(rule.name)")
    case .notYet(let rule, let scope): scope.textWithReplicas("not yet \(rule.name)")
    case .nothingNew(let rule, let scope): scope.textWithReplicas("nothing new \(rule.name)")
    case .acceptedRule(let rule, let scope): scope.textWithReplicas("accepted \(rule.name)")
    case .sent(let pattern, let relation, let number):
      Self.sentMessagesText(pattern)
        + (relation == .atLeast && number == 1 ? "" : " \(relation.rawValue) \(number)")
    case .contains(let viewChangeSet, nil, _, let scope):
      scope.textWithReplicas("\(viewChangeSet.rawValue) empty")
    case .contains(let viewChangeSet, let entry?, let digest, let scope):
      scope.textWithReplicas(
        "\(viewChangeSet.rawValue) \(entry.text)\(Self.withLeadingSpace(digest?.text))")
    case .disk(let diskCondition): diskCondition.atomicConditionText(with: "disk ")
    case .timer(let owner, let timerName): "\(owner) timer \(timerName.keyword)"
    case .violated(let invariant): "violated\(Self.withLeadingSpace(invariant?.name))"
    case .idle: "idle"
    case .time(let instant): "time \(instant.text)"
    case .not, .and, .or, .among: text
    }
  }

  /// Returns the text of a condition about sent messages, such as `R1 sent VIEW-CHANGE v2`.
  ///
  /// The caller appends the required number of messages, if any.
  private static func sentMessagesText(_ pattern: LinkPattern) -> String {
    let kindText = pattern.filter.kind.map { " \($0.rawValue)" } ?? ""
    let isToAnyRecipient = pattern == LinkPattern(from: pattern.from, to: nil, only: pattern.filter)
    if isToAnyRecipient, pattern.from != nil || !kindText.isEmpty {
      let sender = pattern.from.map { "\($0) " } ?? ""
      return "\(sender)sent\(kindText)\(pattern.filter.viewAndSequenceText)"
    }
    return "sent \(pattern.text)"
  }

  private static func withLeadingSpace(_ text: String?) -> String { text.map { " " + $0 } ?? "" }
}

extension Scope {
  /// Extends a condition's text to say which replicas it applies to.
  ///
  /// For example, `executed 1` becomes `R2 executed 1` or `executed 1 at all correct`.
  fileprivate func textWithReplicas(_ conditionText: String) -> String {
    switch self {
    case .replica(let replica): "\(replica) \(conditionText)"
    case .allCorrect: "\(conditionText) at all correct"
    case .anyCorrect: "\(conditionText) at any correct"
    }
  }
}
