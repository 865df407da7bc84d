internal import PBFT
internal import Simulation

/// The keywords that can start an answer expression; a replica or a literal value can also start
/// one.
private let expressionWords = ["whether", "who", "primary", "copies", "rule", "n", "f", "quorum"]

extension Parser {
  /// Parses the expression after `answer`.
  mutating func expression() throws(LanguageError) -> AnswerExpression {
    let expected =
      "a query such as `R1 lacks COMMIT 1` or `who prepared 1`, or the answer itself"
    guard let token = next, token.kind != .sign else {
      throw unexpected(expected, among: expressionWords)
    }
    if token.kind == .quoted { return try stated(.word(try narration())) }
    let word = token.text.lowercased()
    switch word {
    case "whether":
      skip()
      return .whether(try condition())
    case "who":
      skip()
      return .who(try sentence(of: ReplicaID(0)))
    case "primary":
      skip()
      return .primary(try view())
    case "copies":
      skip()
      return .copies(try copies())
    case "rule":
      skip()
      return try stated(.rule(try rule()))
    case "yes", "no": return try stated(try fact(.truth))
    default: break
    }
    if let size = AnswerExpression.ClusterSize(rawValue: token.text) {
      skip()
      return .size(size)
    }
    if naturalNumber(token.text) != nil { return try stated(try fact(.number)) }
    if Rule.allCases.contains(where: { $0.name == word }) { return try stated(.rule(try rule())) }
    guard vocabulary.looksLikeReplica(token.text) else {
      throw parseError(
        "\(token.shown) is not a query or an answer", at: token, expected, among: expressionWords)
    }
    return try expression(of: try replica())
  }

  /// Parses the rest of an expression that starts with a replica.
  ///
  /// If no property or vote count follows, the replica itself is the answer.
  private mutating func expression(of replica: ReplicaID) throws(LanguageError) -> AnswerExpression
  {
    if isAtEnd || nextIs("if") { return try stated(.replica(replica)) }
    if take("has") { return .votes(replica, try voteKind(), try place()) }
    if take("lacks") { return .lack(replica, try voteKind(), try place()) }
    if take("request") { return .digest(replica, try place()) }
    if nextIs("o") {
      skip()
      return .proposals(replica)
    }
    return .watchExpression(try watchExpression(of: replica))
  }

  /// Wraps a literal answer, and parses its optional `if` condition.
  private mutating func stated(_ fact: AnswerValue) throws(LanguageError) -> AnswerExpression {
    .stated(fact, given: take("if") ? try condition() : nil)
  }

  /// Parses the message pattern after `copies`, such as `PREPARE`, `PREPARE v0 n1` or `PREPARE
  /// R1>R2`.
  private mutating func copies() throws(LanguageError) -> LinkPattern {
    guard case .sent(let pattern, .atLeast, 1) = try sent(nil) else {
      throw unexpected("the end of the line")
    }
    return pattern
  }

  private mutating func voteKind() throws(LanguageError) -> Message.Kind {
    let kinds: [Message.Kind] = [
      .prePrepare, .prepare, .commit, .checkpoint, .prepareOk, .accepted,
    ]
    let words = kinds.map(\.rawValue)
    let expected = "a vote type: \(words.joined(separator: ", "))"
    return try word(as: "a vote type", expected, among: words) { text in
      kinds.first { $0.rawValue == text.uppercased() }
    }
  }
}

extension AnswerExpression {
  /// The expression in scenario syntax, without the keyword `answer`.
  package var text: String {
    switch self {
    case .whether(let condition): "whether \(condition.text)"
    // The condition is stored with R0 as a placeholder for each replica, so drop that name.
    case .who(let condition): "who \(condition.text.dropFirst("R0 ".count))"
    case .watchExpression(let watchExpression): watchExpression.text
    case .primary(let view): "primary \(view.name)"
    case .copies(let pattern): "copies \(pattern.text)"
    case .votes(let replica, let kind, let n):
      "\(replica) has \(kind.rawValue) \(n.number)"
    case .lack(let replica, let kind, let n):
      "\(replica) lacks \(kind.rawValue) \(n.number)"
    case .digest(let replica, let n): "\(replica) request \(n.number)"
    case .proposals(let replica): "\(replica) O"
    case .size(let size): size.rawValue
    case .stated(let fact, let condition):
      fact.statement + (condition.map { " if \($0.text)" } ?? "")
    }
  }
}

extension AnswerValue {
  /// The value as a literal in a scenario's `answer` line.
  fileprivate var statement: String {
    switch self {
    case .rule(let rule): "rule \(rule.name)"
    case .word(let text): quoted(text)
    default: text
    }
  }
}
