internal import PBFT
internal import Simulation

/// Parsing of conditions about sent messages, the contents of view-change messages, and the state
/// on a replica's disk.
extension Parser {
  /// Parses `=`, `<=` or `>=`; nil if none is next.
  mutating func relation() throws(LanguageError) -> Relation? {
    offer("=", "exactly this number")
    offer("<=", "at most this number")
    if consume(sign: "=") { return .equal }
    for (sign, relation) in [("<", Relation.atMost), (">", .atLeast)] where consume(sign: sign) {
      try expect(sign: "=", "= after \(sign); the comparisons are =, <= and >=")
      return relation
    }
    return nil
  }

  /// Parses the arguments of `sent`, such as `VIEW-CHANGE v2` or `PREPARE R1>R2 <= 9`.
  ///
  /// Without a comparison, the condition means that at least one such message was sent.
  mutating func sentCondition(_ sender: Principal?) throws(LanguageError) -> Condition {
    let expectedSyntax = "a message type, such as COMMIT"
    var kind: Message.Kind?
    if isAtCursor || (next?.kind == .word && !nextIsLink) { kind = try messageKind(expectedSyntax) }
    if sender == nil { offerStart { try $0.link(kind, compactFiltersOnly: false) } }
    let pattern: LinkPattern
    if nextIsLink {
      if sender != nil {
        throw unexpectedTokenError(
          "a view, a sequence number or the end of the line; the sender is already given")
      }
      pattern = try link(kind, compactFiltersOnly: false)
    } else {
      pattern = LinkPattern(from: sender, to: nil, only: try filter(of: kind))
    }
    if kind == nil, pattern == LinkPattern(from: nil, to: nil) {
      throw unexpectedTokenError(expectedSyntax)
    }
    guard let relation = try relation() else { return .sent(pattern, .atLeast, 1) }
    offer("9", "a number of messages")
    let token = try expectWord("a number of messages")
    guard let number = naturalNumber(token.text) else {
      throw parseError(
        "\(token.quotedExcerpt) is not a number of messages", at: token, "a number such as 9")
    }
    return .sent(pattern, relation, number)
  }

  /// Whether the next tokens name a network link, such as `R1>R2`.
  private var nextIsLink: Bool {
    // Do not mistake the comparison in `PREPARE >= 9` for a link such as `R1>R2`.
    nextIs(sign: "*") || secondToken?.text == "<>"
      || (secondToken?.text == ">" && thirdToken?.text != "=")
  }

  /// Parses a condition on the contents of a VIEW-CHANGE (its set C or P) or a NEW-VIEW (its set V
  /// or O).
  ///
  /// The condition is the word `empty`, or an entry that the set must contain. For example, `2 A`
  /// is request A at sequence number 2, and `R3` is the message from R3.
  mutating func viewChangeSetCondition(of set: ViewChangeSet) throws(LanguageError) -> Condition {
    offerStart { try $0.entry(of: set) }
    if consume("empty", "the set is empty") { return .contains(set, nil, nil, try scope()) }
    let entry = try entry(of: set)
    return .contains(
      set, entry, set.isKeyedBySequence ? try digestIfAny() : nil, try scope())
  }

  /// Parses the condition after `disk`, which applies to a replica's stored state instead of its
  /// memory.
  mutating func diskCondition() throws(LanguageError) -> Condition {
    let diskKeywords = ["pre-prepared", "prepared", "committed", "view", "changing", "stable"]
    let expectedSyntax = "a state that is stored on disk: \(diskKeywords.joined(separator: ", "))"
    guard let token = next else { throw unexpectedTokenError(expectedSyntax) }
    offer(diskKeywords, "a state that is stored on disk")
    guard diskKeywords.contains(token.text.lowercased()) else {
      throw parseError(
        "\(token.quotedExcerpt) is not stored on disk", at: token, expectedSyntax,
        among: diskKeywords
      )
    }
    excludedCompletions = ["=", "<="]
    let condition = try predicate()
    excludedCompletions = []
    if case .measure = condition {
      throw parseError(
        "`disk` always means \"at least\"", at: token, "a number without = or <=")
    }
    return .disk(condition)
  }
}
