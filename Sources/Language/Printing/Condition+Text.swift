internal import PBFT
package import Simulation

extension Condition {
  /// How much an operator binds.
  private enum Binding: Int { case among, or, and, not }

  /// The words of the language that say this; parsed again, they give the same condition.
  package var text: String { text(within: .among) }

  /// In parentheses where the condition binds less than what stands around it.
  private func text(within outer: Binding) -> String {
    switch self {
    case .or(let one, let other):
      let text = "\(one.text(within: .or)) or \(other.text(within: .and))"
      return outer == .or || outer == .among ? text : "(\(text))"
    case .and(let one, let other):
      let text = "\(one.text(within: .and)) and \(other.text(within: .not))"
      return outer == .not ? "(\(text))" : text
    case .not(let condition): return "not \(condition.text(within: .not))"
    case .among(let protocols, let condition):
      // What stands behind it all belongs to it.
      let text = "\(Language.among(protocols)) \(condition.text(within: .among))"
      return outer == .among ? text : "(\(text))"
    default: return sentence
    }
  }

  /// A condition without operators.
  private var sentence: String { sentence(with: "") }

  /// The same, with a word before what is said of a phase, a view or a checkpoint.
  private func sentence(with word: String) -> String {
    switch self {
    case .phase(let phase, let n, let digest, let scope):
      scope.around(word + "\(phase.word) \(n.number)\(Self.suffix(digest?.text))")
    case .tentative(let n, let digest, let scope):
      scope.around("tentative \(n.number)\(Self.suffix(digest?.text))")
    case .rolledBack(let n, let digest, let scope):
      scope.around("rolled-back \(n.number)\(Self.suffix(digest?.text))")
    case .executed(let n, let digest, let scope):
      scope.around("executed \(n.number)\(Self.suffix(digest?.text))")
    case .view(let view, let scope): scope.around(word + "view \(view.name)")
    case .changing(let view, let scope): scope.around(word + "changing \(view.name)")
    case .stable(let n, let scope): scope.around(word + "stable \(n.number)")
    case .value(let key, let value, let scope):
      scope.around("holds \(written(key)) \(written(value))")
    case .accepted(let name, let result):
      "\(name) accepted\(Self.suffix(result.map(written)))"
    case .crashed(let replica): "\(replica) crashed"
    case .faulty(let replica): "\(replica) faulty"
    case .measure(let measure, let relation, let number, let scope):
      scope.around(
        "\(measure.rawValue) \(relation.rawValue) "
          + (measure == .view || measure == .changing ? View(number).name : "\(number)"))
    case .refused(let rule, let scope): scope.around("refused \(rule.name)")
    case .notYet(let rule, let scope): scope.around("not yet \(rule.name)")
    case .nothingNew(let rule, let scope): scope.around("nothing new \(rule.name)")
    case .acceptedRule(let rule, let scope): scope.around("accepted \(rule.name)")
    case .sent(let pattern, let relation, let number):
      Self.sent(pattern)
        + (relation == .atLeast && number == 1 ? "" : " \(relation.rawValue) \(number)")
    case .contains(let set, nil, _, let scope): scope.around("\(set.rawValue) empty")
    case .contains(let set, let entry?, let digest, let scope):
      scope.around("\(set.rawValue) \(entry.text)\(Self.suffix(digest?.text))")
    case .disk(let inner): inner.sentence(with: "disk ")
    case .timer(let owner, let name): "\(owner) timer \(name.word)"
    case .violated(let invariant): "violated\(Self.suffix(invariant?.name))"
    case .idle: "idle"
    case .time(let instant): "time \(instant.text)"
    case .not, .and, .or, .among: text
    }
  }

  /// `R1 sent VIEW-CHANGE v2`, `sent COMMIT R1>R2`.
  private static func sent(_ pattern: LinkPattern) -> String {
    let kind = pattern.only.kind.map { " \($0.rawValue)" } ?? ""
    let isFromOne = pattern == LinkPattern(from: pattern.from, to: nil, only: pattern.only)
    if isFromOne, pattern.from != nil || !kind.isEmpty {
      let sender = pattern.from.map { "\($0) " } ?? ""
      return "\(sender)sent\(kind)\(pattern.only.suffix)"
    }
    return "sent \(pattern.text)"
  }

  private static func suffix(_ text: String?) -> String { text.map { " " + $0 } ?? "" }
}

extension Scope {
  /// The sentence with whom it speaks of.
  fileprivate func around(_ sentence: String) -> String {
    switch self {
    case .replica(let replica): "\(replica) \(sentence)"
    case .allCorrect: "\(sentence) at all correct"
    case .anyCorrect: "\(sentence) at any correct"
    }
  }
}
