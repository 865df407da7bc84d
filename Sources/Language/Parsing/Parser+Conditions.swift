internal import PBFT
internal import Simulation

private let ruleNames = Rule.allCases.map(\.name)

private let expectedConditionHint = "a condition such as R2 prepared 1, view 1 or alice/1 accepted"

extension Parser {
  /// The maximum number of operators in one condition; a pair of parentheses counts as one
  /// operator.
  static let maxOperators = 100

  /// Parses a condition such as `A or B`.
  ///
  /// A prefix such as `in vr` limits the condition to the named protocols.
  mutating func condition() throws(LanguageError) -> Condition {
    offerStart { try $0.conjunction() }
    offer("in", "limit the condition to some protocols")
    if nextIs("in") {
      try consumeOperator()
      let protocols = try protocols()
      return .among(
        protocols,
        try withVocabulary(of: protocols) { parser throws(LanguageError) in try parser.condition() }
      )
    }
    var condition = try conjunction()
    while nextIsOperator("or", "at least one condition holds") {
      try consumeOperator()
      condition = .or(condition, try conjunction())
    }
    return condition
  }

  /// Parses `A and B`, which binds more tightly than `or`.
  private mutating func conjunction() throws(LanguageError) -> Condition {
    var condition = try unaryCondition()
    while nextIsOperator("and", "both conditions hold") {
      try consumeOperator()
      condition = .and(condition, try unaryCondition())
    }
    return condition
  }

  /// Parses `not A`, `(A)` or a condition without operators.
  private mutating func unaryCondition() throws(LanguageError) -> Condition {
    offerStart { try $0.simpleCondition() }
    if nextIsOperator("not", "negate the condition"), !startsNotYetCondition {
      try consumeOperator()
      offer("yet", "a rule has had to wait")
      return .not(try unaryCondition())
    }
    if nextIs(sign: "(") {
      try consumeOperator()
      let inner = try condition()
      offer(")", "end the group")
      try expect(sign: ")", "`and`, `or` or a closing )")
      return inner
    }
    return try simpleCondition()
  }

  private func nextIsOperator(_ word: String, _ help: String) -> Bool {
    offer(word, help)
    return nextIs(word)
  }

  /// Consumes an operator, and throws if the condition has too many.
  private mutating func consumeOperator() throws(LanguageError) {
    operatorCount += 1
    if operatorCount > Self.maxOperators, let next {
      throw parseError(
        "this condition is too long", at: next, "at most \(Self.maxOperators) operators")
    }
    skip()
  }

  private mutating func simpleCondition() throws(LanguageError) -> Condition {
    subject = nil
    offerStart { try $0.predicate() }
    offerStart { try $0.principal() }
    offer { $0.requests.map { Completion($0, "a request") } }
    guard let token = next, token.kind == .word else { return try predicate() }
    if token.text.contains("/") {
      let request: RequestName = try requestName()
      guard let result = try parseIfNext(Condition.requestTable) else {
        throw unexpectedTokenError("accepted", among: ["accepted"])
      }
      return .accepted(request, result: result)
    }
    if let client = vocabulary.client(named: token.text) {
      skip()
      subject = .client(client)
      if let condition = try parseIfNext(Condition.clientTable) { return condition }
      throw unexpectedTokenError(
        "sent REQUEST or timer retry; to name a request, write \(client)/1",
        among: Condition.clientTable.keywords)
    }
    guard vocabulary.looksLikeReplica(token.text) else { return try predicate() }
    return try simpleCondition(of: try replica())
  }

  /// Parses the rest of a condition that starts with a replica's name.
  mutating func simpleCondition(of replica: ReplicaID) throws(LanguageError) -> Condition {
    subject = .replica(replica)
    if let word = next, !startsNotYetCondition, consume("not") {
      offer("yet", "a rule has had to wait")
      throw parseError(
        "`not` must come before the replica", at: word,
        "a condition such as not \(replica) prepared 1")
    }
    return try predicate()
  }

  var subjectReplica: ReplicaID? { subject?.replicaID }

  /// Parses the optional result after `alice/1 accepted`.
  mutating func acceptedResult() throws(LanguageError) -> String? {
    guard let token = next, token.kind == .quoted || isAtOptionalWord else { return nil }
    let request: String = tokenBeforePrevious.text.lowercased()
    // Reject a condition such as `alice/1 accepted at R1`, because only clients accept results.
    if nextIs("at"), let scopeToken = secondToken, scopeToken.kind == .word,
      !conditionTerminators.contains(scopeToken.text.lowercased())
    {
      throw parseError(
        "`at` does not apply here, because only the client accepts a result", at: token,
        "a result, `and`, `or` or the end of the line; "
          + "for a replica, write \(scopeToken.excerpt) executed 1 \(request)")
    }
    return try text("a result", maxBytes: KeyValueStore.maxValueLength)
  }

  /// Parses a condition from its keyword on; `subject` is the name before it, if any.
  mutating func predicate() throws(LanguageError) -> Condition {
    let (named, cluster) = (Condition.namedReplicaTable, Condition.clusterTable)
    // `rolled back` is another spelling of `rolled-back`.
    if let token = next, nextIs("rolled"), secondToken?.text.lowercased() == "back" {
      skip()
      replaceNext(with: Token(kind: .word, text: "rolled-back", column: token.column))
    }
    // `empty 1` is never true, so it has no record, but files can contain it.
    if consume("empty") { return .phase(.empty, try sequence(), try digestIfAny(), try scope()) }
    if let condition = try parseIfNext(Condition.replicaTable) { return condition }
    if let condition = try parseIfNext(subject == nil ? cluster : named) { return condition }
    let keywords: [String] =
      Condition.replicaTable.keywords.map { String($0.prefix { $0 != " " }) }
      + (subject == nil ? cluster.keywords + ["in"] : named.keywords)
    let token: Token = try expectWord(expectedConditionHint, among: keywords)
    let word: String = token.text.lowercased()
    if named[token] != nil {
      throw parseError(
        "\(token.quotedExcerpt) needs a replica", at: token, "a condition such as R0 \(word)")
    }
    if cluster[token] != nil {
      throw parseError(
        "\(word) applies to the whole cluster", at: token, "\(word) without a replica before it")
    }
    throw parseError(
      "unknown condition \(token.quotedExcerpt)", at: token, expectedConditionHint, among: keywords)
  }

  /// Parses the argument of `accepted`: a rule, or a sequence number in Multi-Paxos.
  mutating func acceptedCondition() throws(LanguageError) -> Condition {
    offer("1", "a sequence number", needs: .phase(.accepted))
    return nextIsSequenceNumber
      ? .phase(.accepted, try sequence(), try digestIfAny(), try scope())
      : .acceptedRule(try ruleInCondition(), try scope())
  }

  /// Whether the next words are `not yet`.
  ///
  /// They start the condition `not yet RULE`, so this `not` is not the negation operator.
  private var startsNotYetCondition: Bool {
    nextIs("not") && secondToken?.text.lowercased() == "yet"
  }

  /// Whether the next token is a sequence number.
  ///
  /// The parser uses this to tell `accepted 1` (a Multi-Paxos replica accepted sequence number 1)
  /// from `accepted RULE` (the named protocol check passed).
  private var nextIsSequenceNumber: Bool {
    guard let next, next.kind == .word else { return false }
    let digits = next.text.first?.lowercased() == "n" ? next.text.dropFirst() : next.text[...]
    return naturalNumber(digits) != nil
  }

  /// Parses the rest of a numeric condition, such as the `>= 3` of `view >= 3`.
  ///
  /// A number without an operator means "at least".
  mutating func condition(on measure: Measure) throws(LanguageError) -> Condition {
    offer("1", "at least this number")
    let relation = try relation() ?? .atLeast
    let expectsViewNumber = measure == .view || measure == .changing
    let number = expectsViewNumber ? try read(.view).number : try read(.sequence).number
    if relation != .atLeast { return .measure(measure, relation, number, try scope()) }
    switch measure {
    case .executed:
      return .executed(SequenceNumber(number), try digestIfAny(), try scope())
    case .view: return .view(View(number), try scope())
    case .changing: return .changing(View(number), try scope())
    case .stable: return .stable(SequenceNumber(number), try scope())
    }
  }

  /// Parses an optional digest name, such as `A` for request A or `null` for the null request.
  mutating func digestIfAny() throws(LanguageError) -> DigestName? {
    offerStart { try $0.digestName() }
    return isAtOptionalWord && !nextIs("at") ? try digestName() : nil
  }

  /// Returns the replicas that a condition applies to.
  ///
  /// Without a subject, parses an optional `at all correct`, `at any correct` or `at R1`.
  mutating func scope() throws(LanguageError) -> Scope {
    if let subjectReplica { return .replica(subjectReplica) }
    guard consume("at", "choose the replicas: at all correct, at any correct") else {
      return .allCorrect
    }
    offer(["all", "any"], "of the correct replicas")
    if isAtCursor || next.map({ vocabulary.looksLikeReplica($0.text) }) == true {
      return .replica(try replica())
    }
    let scope: Scope = try expectName(
      of: [.allCorrect, .anyCorrect], { $0 == .allCorrect ? "all" : "any" },
      as: "a choice of replicas",
      expected: "all correct, any correct or a replica")
    try expect("correct", "replicas that are running and have never misbehaved")
    return scope
  }

  mutating func ruleInCondition() throws(LanguageError) -> Rule {
    try rule { $0.allows(.refused($1, .allCorrect)) }
  }

  /// Parses a rule's name, and completes it with the rules for which `isOffered` is true.
  mutating func rule(offering isOffered: (CompletionContext, Rule) -> Bool = { _, _ in false })
    throws(LanguageError) -> Rule
  {
    offer { context in
      Rule.allCases.filter { isOffered(context, $0) }.map { Completion($0.name, $0.title) }
    }
    let expectedInputHint = "a rule such as within-watermarks"
    let token = try expectWord(expectedInputHint, among: ruleNames)
    guard let rule = Rule(name: token.text.lowercased()) else {
      throw parseError(
        "unknown rule \(token.quotedExcerpt)", at: token, expectedInputHint, among: ruleNames)
    }
    return rule
  }

  mutating func invariantIfAny() throws(LanguageError) -> Invariant? {
    func read(_ parser: inout Parser) throws(LanguageError) -> Invariant {
      try parser.expectName(of: Invariant.allCases, \.name, as: "an invariant") {
        $0.allows(.violated($1)) ? "an invariant" : nil
      }
    }
    offerStart(of: read)
    return isAtOptionalWord ? try read(&self) : nil
  }

  /// Whether a word is next that does not end the condition.
  private var isAtOptionalWord: Bool {
    next.map { $0.kind == .word && !conditionTerminators.contains($0.text.lowercased()) } == true
  }
}
