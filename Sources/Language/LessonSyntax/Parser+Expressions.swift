internal import PBFT
internal import Simulation

/// The keywords to suggest when a lesson's `answer` line cannot be parsed.
private let answerKeywords = ["whether", "who", "primary", "copies", "rule", "n", "f", "quorum"]

extension Parser {
  /// Parses the expression that follows the keyword `answer` in a lesson.
  mutating func expression() throws(LanguageError) -> AnswerExpression {
    let expectedText =
      "a query such as `R1 lacks COMMIT 1` or `who prepared 1`, or the answer itself"
    guard let token = next, token.kind != .punctuation else {
      throw unexpectedTokenError(expectedText, among: answerKeywords)
    }
    if token.kind == .quoted { return try literalAnswer(.word(try parseQuotedText())) }
    let word = token.text.lowercased()
    switch word {
    case "whether":
      skip()
      return .conditionHolds(try condition())
    case "who":
      skip()
      return .replicasSatisfying(try simpleCondition(of: ReplicaID(0)))
    case "primary":
      skip()
      return .primary(try view())
    case "copies":
      skip()
      return .sentMessageCount(try sentMessagePattern())
    case "rule":
      skip()
      return try literalAnswer(.rule(try rule()))
    case "yes", "no": return try literalAnswer(try answerValue(.boolean))
    default: break
    }
    if let size = AnswerExpression.ClusterSize(rawValue: token.text) {
      skip()
      return .size(size)
    }
    if naturalNumber(token.text) != nil { return try literalAnswer(try answerValue(.number)) }
    if Rule.allCases.contains(where: { $0.name == word }) {
      return try literalAnswer(.rule(try rule()))
    }
    guard vocabulary.looksLikeReplica(token.text) else {
      throw parseError(
        "\(token.quotedExcerpt) is not a query or an answer", at: token, expectedText,
        among: answerKeywords)
    }
    return try expression(of: try replica())
  }

  /// Parses the rest of a quiz answer that starts with a replica's name, such as `R1 has COMMIT 1`.
  ///
  /// The name alone is a valid answer too, with or without an `if` condition.
  private mutating func expression(of replica: ReplicaID) throws(LanguageError) -> AnswerExpression
  {
    if isAtEnd || nextIs("if") { return try literalAnswer(.replica(replica)) }
    if consume("has") { return .votes(replica, try voteKind(), try positiveSequenceNumber()) }
    if consume("lacks") {
      return .missingVotes(replica, try voteKind(), try positiveSequenceNumber())
    }
    if consume("request") { return .digest(replica, try positiveSequenceNumber()) }
    if nextIs("o") {
      skip()
      return .proposals(replica)
    }
    return .watchExpression(try watchExpression(of: replica))
  }

  /// Parses the optional `if CONDITION` after a literal answer such as `yes`, and returns the whole
  /// answer.
  private mutating func literalAnswer(_ value: AnswerValue) throws(LanguageError)
    -> AnswerExpression
  {
    .literal(value, given: consume("if") ? try condition() : nil)
  }

  /// Parses a pattern that selects the sent messages to count.
  ///
  /// Examples are `PREPARE`, `PREPARE v0 n1` and `PREPARE R1>R2`.
  mutating func sentMessagePattern() throws(LanguageError) -> LinkPattern {
    guard case .sent(let pattern, .atLeast, 1) = try sentCondition(nil) else {
      throw unexpectedTokenError("the end of the line")
    }
    return pattern
  }

  private mutating func voteKind() throws(LanguageError) -> Message.Kind {
    let kinds: [Message.Kind] = [
      .prePrepare, .prepare, .commit, .checkpoint, .prepareOk, .accepted,
    ]
    return try expectName(of: kinds, \.rawValue, as: "a vote type")
  }
}

extension AnswerExpression {
  /// The expression as it is written in a scenario file, such as `who prepared 1`.
  package var text: String {
    switch self {
    case .conditionHolds(let condition): "whether \(condition.text)"
    // The parser stores `who prepared 1` as the condition `R0 prepared 1`, so replace `R0` with
    // `who`.
    case .replicasSatisfying(let condition): "who \(condition.text.dropFirst("R0 ".count))"
    case .watchExpression(let watchExpression): watchExpression.text
    case .primary(let view): "primary \(view.name)"
    case .sentMessageCount(let pattern): "copies \(pattern.text)"
    case .votes(let replica, let kind, let n):
      "\(replica) has \(kind.rawValue) \(n.number)"
    case .missingVotes(let replica, let kind, let n):
      "\(replica) lacks \(kind.rawValue) \(n.number)"
    case .digest(let replica, let n): "\(replica) request \(n.number)"
    case .proposals(let replica): "\(replica) O"
    case .size(let size): size.rawValue
    case .literal(let value, let condition):
      value.literalText + (condition.map { " if \($0.text)" } ?? "")
    }
  }
}

extension AnswerValue {
  /// The value as a literal in a scenario's `answer` line.
  fileprivate var literalText: String {
    switch self {
    case .rule(let rule): "rule \(rule.name)"
    case .word(let text): quoted(text)
    default: text
    }
  }
}
