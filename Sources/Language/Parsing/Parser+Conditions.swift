internal import PBFT
internal import Simulation

/// The keywords of conditions about replicas.
///
/// Each keyword is valid with or without a replica name before it.
private let replicaConditionKeywords =
  [
    "pre-prepared", "prepared", "committed", "logged", "chosen", "executed", "view", "changing",
    "stable", "holds", "accepted", "refused", "nothing", "sent", "disk", "tentative", "rolled-back",
  ] + ViewChangeSet.allCases.map(\.rawValue)

/// The keywords to suggest if the word after a replica's name is not recognised.
private let keywordsAfterReplica = replicaConditionKeywords + ["crashed", "faulty", "timer"]

/// The keywords to suggest if the first word of a condition is not recognised.
private let conditionStartKeywords =
  replicaConditionKeywords + ["violated", "idle", "time", "not", "in"]

/// The phases whose names have only one meaning in a condition.
///
/// `accepted` is left out, because that word also starts the unrelated condition `accepted RULE`.
private let unambiguousPhases = Phase.allCases.filter { $0 != .accepted }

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
    if nextIs("in") {
      try consumeOperator()
      let protocols = try protocols()
      return .among(
        protocols,
        try withVocabulary(of: protocols) { parser throws(LanguageError) in try parser.condition() }
      )
    }
    var condition = try conjunction()
    while nextIs("or") {
      try consumeOperator()
      condition = .or(condition, try conjunction())
    }
    return condition
  }

  /// Parses `A and B`, which binds more tightly than `or`.
  private mutating func conjunction() throws(LanguageError) -> Condition {
    var condition = try unaryCondition()
    while nextIs("and") {
      try consumeOperator()
      condition = .and(condition, try unaryCondition())
    }
    return condition
  }

  /// Parses `not A`, `(A)` or a condition without operators.
  private mutating func unaryCondition() throws(LanguageError) -> Condition {
    if nextIs("not"), !startsNotYetCondition {
      try consumeOperator()
      return .not(try unaryCondition())
    }
    if nextIs(sign: "(") {
      try consumeOperator()
      let inner = try condition()
      try expect(sign: ")", "`and`, `or` or a closing )")
      return inner
    }
    return try simpleCondition()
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
    guard let token = next, token.kind == .word else {
      throw unexpectedTokenError(expectedConditionHint, among: conditionStartKeywords)
    }
    if token.text.contains("/") { return try resultAcceptedCondition() }
    if let client = vocabulary.client(named: token.text) { return try simpleCondition(of: client) }
    guard vocabulary.looksLikeReplica(token.text) else { return try predicate(of: nil) }
    return try simpleCondition(of: try replica())
  }

  /// Parses the rest of a condition that starts with a replica's name.
  mutating func simpleCondition(of replica: ReplicaID) throws(LanguageError) -> Condition {
    if consume("crashed") { return .crashed(replica) }
    if consume("faulty") { return .faulty(replica) }
    if consume("timer") { return .timer(.replica(replica), try timer()) }
    if let word = next, !startsNotYetCondition, consume("not") {
      throw parseError(
        "`not` must come before the replica", at: word,
        "a condition such as not \(replica) prepared 1")
    }
    return try predicate(of: replica)
  }

  /// Parses a condition about a client's sent messages or its timer.
  private mutating func simpleCondition(of client: ClientID) throws(LanguageError) -> Condition {
    skip()
    if consume("sent") { return try sentCondition(.client(client)) }
    if consume("timer") { return .timer(.client(client), try timer()) }
    throw unexpectedTokenError(
      "sent REQUEST or timer retry; to name a request, write \(client)/1",
      among: ["sent", "timer"])
  }

  private mutating func resultAcceptedCondition() throws(LanguageError) -> Condition {
    let request = try requestName()
    if !consume("accepted") { throw unexpectedTokenError("accepted", among: ["accepted"]) }
    guard let token = next, token.kind != .punctuation,
      token.kind == .quoted || !conditionTerminators.contains(token.text.lowercased())
    else { return .accepted(request, result: nil) }
    // Reject a condition such as `alice/1 accepted at R1`, because only clients accept results.
    if nextIs("at"), let scopeToken = secondToken, scopeToken.kind == .word,
      !conditionTerminators.contains(scopeToken.text.lowercased())
    {
      throw parseError(
        "`at` does not apply here, because only the client accepts a result", at: token,
        "a result, `and`, `or` or the end of the line; "
          + "for a replica, write \(scopeToken.excerpt) executed 1 \(request)")
    }
    return .accepted(
      request, result: try text("a result", maxBytes: KeyValueStore.maxValueLength))
  }

  mutating func predicate(of replica: ReplicaID?) throws(LanguageError) -> Condition {
    let validKeywords = replica == nil ? conditionStartKeywords : keywordsAfterReplica
    let token = try expectWord(expectedConditionHint, among: validKeywords)
    let word = token.text.lowercased()
    if let phase = unambiguousPhases.first(where: { $0.name == word }) {
      return .phase(phase, try sequence(), try digestIfAny(), try scope(replica))
    }
    if let numericProperty = Measure(rawValue: word) {
      return try condition(on: numericProperty, replica)
    }
    if let set = ViewChangeSet(rawValue: token.text.uppercased()) {
      return try viewChangeSetCondition(of: set, replica)
    }
    switch word {
    case "tentative": return .tentative(try sequence(), try digestIfAny(), try scope(replica))
    case "rolled" where consume("back"), "rolled-back":
      return .rolledBack(try sequence(), try digestIfAny(), try scope(replica))
    case "refused": return .refused(try rule(), try scope(replica))
    case "not" where consume("yet"): return .notYet(try rule(), try scope(replica))
    case "nothing":
      if !consume("new") {
        throw unexpectedTokenError("new, as in nothing new one-vote", among: ["new"])
      }
      return .nothingNew(try rule(), try scope(replica))
    case "accepted" where nextIsSequenceNumber:
      return .phase(.accepted, try sequence(), try digestIfAny(), try scope(replica))
    case "accepted": return .acceptedRule(try rule(), try scope(replica))
    case "sent": return try sentCondition(replica.map { .replica($0) })
    case "disk": return try diskCondition(replica)
    case "holds":
      let key = try text("a key, such as x", maxBytes: Operation.maxTextLength)
      let value = try text("the value of \(key)", maxBytes: KeyValueStore.maxValueLength)
      return .value(key: key, value, try scope(replica))
    case "violated" where replica == nil: return .violated(try invariantIfAny())
    case "idle" where replica == nil: return .idle
    case "time" where replica == nil:
      return .time(Instant(microseconds: try duration().microseconds))
    case "crashed" where replica == nil, "faulty" where replica == nil,
      "timer" where replica == nil:
      throw parseError(
        "\(token.quotedExcerpt) needs a replica", at: token, "a condition such as R0 \(word)")
    case "violated", "idle", "time":
      throw parseError(
        "\(word) applies to the whole cluster", at: token, "\(word) without a replica before it")
    default:
      throw parseError(
        "unknown condition \(token.quotedExcerpt)", at: token, expectedConditionHint,
        among: validKeywords)
    }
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
  private mutating func condition(
    on measure: Measure, _ replica: ReplicaID?
  ) throws(LanguageError) -> Condition {
    let relation = try relation() ?? .atLeast
    let expectsViewNumber = measure == .view || measure == .changing
    let number = expectsViewNumber ? try view().number : try sequence().number
    if relation != .atLeast { return .measure(measure, relation, number, try scope(replica)) }
    switch measure {
    case .executed:
      return .executed(SequenceNumber(number), try digestIfAny(), try scope(replica))
    case .view: return .view(View(number), try scope(replica))
    case .changing: return .changing(View(number), try scope(replica))
    case .stable: return .stable(SequenceNumber(number), try scope(replica))
    }
  }

  /// Parses an optional digest name, such as `A` for request A or `null` for the null request.
  mutating func digestIfAny() throws(LanguageError) -> DigestName? {
    guard let token = next, token.kind == .word,
      token.text.lowercased() != "at", !conditionTerminators.contains(token.text.lowercased())
    else { return nil }
    return try digestName()
  }

  /// Returns the replicas that a condition applies to.
  ///
  /// If `replica` is nil, parses an optional `at all correct`, `at any correct` or `at R1`.
  mutating func scope(_ replica: ReplicaID?) throws(LanguageError) -> Scope {
    if let replica { return .replica(replica) }
    guard consume("at") else { return .allCorrect }
    let expectedInputHint = "all correct, any correct or a replica"
    if let token = next, token.kind == .word, vocabulary.looksLikeReplica(token.text) {
      return .replica(try self.replica())
    }
    let token = try expectWord(expectedInputHint, among: ["all", "any"])
    let word = token.text.lowercased()
    guard word == "all" || word == "any" else {
      throw parseError(
        "unexpected \(token.quotedExcerpt)", at: token, expectedInputHint, among: ["all", "any"])
    }
    if !consume("correct") { throw unexpectedTokenError("correct", among: ["correct"]) }
    return word == "all" ? .allCorrect : .anyCorrect
  }

  mutating func rule() throws(LanguageError) -> Rule {
    let expectedInputHint = "a rule such as within-watermarks"
    let token = try expectWord(expectedInputHint, among: ruleNames)
    guard let rule = Rule(name: token.text.lowercased()) else {
      throw parseError(
        "unknown rule \(token.quotedExcerpt)", at: token, expectedInputHint, among: ruleNames)
    }
    return rule
  }

  private mutating func invariantIfAny() throws(LanguageError) -> Invariant? {
    guard let token = next, token.kind == .word,
      !conditionTerminators.contains(token.text.lowercased())
    else { return nil }
    let names = Invariant.allCases.map(\.name)
    guard let invariant = Invariant.allCases.first(where: { $0.name == token.text.lowercased() })
    else {
      throw parseError(
        "unknown invariant \(token.quotedExcerpt)", at: token, names.joined(separator: ", "),
        among: names)
    }
    skip()
    return invariant
  }
}
