internal import PBFT
internal import Simulation

/// Parsing of patterns that select messages by type, sender, recipient, view and sequence number,
/// such as `COMMIT R1>R2 v0 n1..3`.
extension Parser {
  /// Parses a link pattern with optional message filters, such as `R1>R2` or `COMMIT *>R2 v0
  /// n1..3`.
  mutating func parseLinkPattern() throws(LanguageError) -> LinkPattern {
    offerStart { try $0.link(nil, compactFiltersOnly: false) }
    offerStart { try $0.messageKind("") }
    let kind = try optionalMessageKind()
    return try link(kind, compactFiltersOnly: false)
  }

  var nextIsMessageKind: Bool {
    guard let next, next.kind == .word else { return false }
    return Message.Kind(rawValue: next.text.uppercased()) != nil
  }

  /// Parses the optional message kind before a link.
  private mutating func optionalMessageKind() throws(LanguageError) -> Message.Kind? {
    guard let token = next, token.kind == .word else { return nil }
    let isEndpoint =
      vocabulary.looksLikeReplica(token.text) || vocabulary.looksLikeClient(token.text)
    guard nextIsMessageKind || (secondToken?.kind == .word && !isEndpoint) else { return nil }
    return try messageKind("a link such as R1>R2, optionally after a message type")
  }

  /// Parses a link and its filters, such as `R1>R2 v0 n1..3`, `R1<>R2` or `R1>*`.
  ///
  /// With `compactFiltersOnly`, filters written with a space (`v 0`, `n 1`) are left for the caller
  /// to parse.
  mutating func link(
    _ kind: Message.Kind?, compactFiltersOnly: Bool
  ) throws(LanguageError) -> LinkPattern {
    offer { context in
      let ends: [String] = context.nodes.map(\.description)
      return (ends + ["*"]).map { Completion("\($0)>", "from \($0 == "*" ? "any node" : $0)") }
        + ends.map { Completion("\($0)<>", "from and to \($0)") }
    }
    if isAtCursor { throw unexpectedTokenError("a link") }
    let (from, fromTwin) = try linkEnd(after: nil)
    offer(">", "in one direction")
    offer("<>", "in both directions")
    let bothWays = consume(sign: "<>")
    if !bothWays { try expect(sign: ">", "> or <> between the ends of a link, as in R1>R2") }
    let (to, toTwin) = try linkEnd(after: from)
    let messageFilter = try filter(of: kind, compactFiltersOnly: compactFiltersOnly)
    return LinkPattern(
      from: from, to: to, bothWays: bothWays, only: messageFilter, fromTwin: fromTwin,
      toTwin: toTwin)
  }

  /// Parses one end of a link, such as `*`, `R2` or `alice`.
  ///
  /// A Byzantine replica can run as two instances. `R2'` names the second instance (the twin) of
  /// R2.
  private mutating func linkEnd(after sender: Principal?) throws(LanguageError) -> (
    Principal?, isTwin: Bool
  ) {
    offerStart { try $0.principal(after: sender.map { [$0] } ?? []) }
    offer("*", "any replica or client")
    if isAtCursor { throw unexpectedTokenError("a replica or client") }
    if consume(sign: "*") { return (nil, false) }
    if let token = next, token.kind == .word, token.text.hasSuffix("'"),
      let replica = vocabulary.replica(named: String(token.text.dropLast()))
    {
      skip()
      return (.replica(replica), true)
    }
    return (try principal(), false)
  }

  /// Parses the optional filters on view and sequence number, such as `v0` and `n1..3`.
  ///
  /// Unless `compactFiltersOnly` is set, they may contain a space, as in `v 0` and `n 1..3`.
  mutating func filter(
    of kind: Message.Kind?, compactFiltersOnly: Bool = false
  ) throws(LanguageError) -> MessageFilter {
    var views: ClosedRange<View>?
    var sequences: ClosedRange<SequenceNumber>?
    while let token = next, token.kind == .word, let firstLetter = token.text.lowercased().first {
      let hasViewPrefix: Bool =
        firstLetter == vocabulary.protocol.terms.viewLetter && token.text.count > 1
      let filterPrefix = hasViewPrefix ? "v" : firstLetter
      guard filterPrefix == "v" || filterPrefix == "n" else { break }
      let digits = token.text.dropFirst()
      guard digits.isEmpty ? !compactFiltersOnly : digits.first?.isNumber == true else { break }
      guard filterPrefix == "v" ? views == nil : sequences == nil else {
        throw unexpectedTokenError(
          "at most one view, such as v0, and one sequence number, such as n1")
      }
      skip()
      if filterPrefix == "v", let view = Self.epochQualifiedView(token.text) {
        views = view...view
        continue
      }
      let range =
        digits.isEmpty
        ? try range(filterPrefix == "v" ? "views" : "sequence numbers")
        : try range(
          digits, filterPrefix == "v" ? "views such as v1..3" : "sequence numbers such as n1..3",
          token)
      if filterPrefix == "v" {
        views = View(range.lowerBound)...View(range.upperBound)
      } else {
        sequences = SequenceNumber(range.lowerBound)...SequenceNumber(range.upperBound)
      }
    }
    if views == nil { offer("v0", "a view, or a range of views: v0..2") }
    if sequences == nil { offer("n1", "a sequence number, or a range: n1..3") }
    return MessageFilter(kind, views: views, numbers: sequences)
  }

  /// Parses a range such as `1..3`, or a single number.
  mutating func range(_ noun: String) throws(LanguageError) -> ClosedRange<Int> {
    let expectedInput = "\(noun) such as 1..3"
    let token = try expectWord(expectedInput)
    return try range(token.text[...], expectedInput, token)
  }

  private func range(
    _ text: Substring, _ expected: String, _ token: Token
  ) throws(LanguageError) -> ClosedRange<Int> {
    let parts = text.split(separator: ".", omittingEmptySubsequences: false)
    let hasTwoBounds = parts.count == 3 && parts[1].isEmpty
    guard parts.count == 1 || hasTwoBounds, let low = parts.first.flatMap({ naturalNumber($0) }),
      let high = parts.last.flatMap({ naturalNumber($0) })
    else { throw parseError("\(token.quotedExcerpt) is not a range", at: token, expected) }
    guard low <= high else {
      throw parseError("\(low) is greater than \(high)", at: token, "the lower number first")
    }
    return low...high
  }

  // MARK: Single messages

  /// Parses a reference to one message: its ID, such as `#31`, or a description such as `PREPARE
  /// R2>R3 v0 n1`.
  ///
  /// If several messages in flight match a description, the oldest is normally selected.
  mutating func messageReference(compactFiltersOnly: Bool = false) throws(LanguageError)
    -> MessageReference
  {
    let expectedInput = "a message: #31, or a description such as PREPARE R2>R3 v0 n1"
    offer { $0.messages }
    if let token = next, token.kind == .word, token.text.hasPrefix("#") {
      skip()
      guard let number = naturalNumber(token.text.dropFirst()) else {
        throw parseError("\(token.quotedExcerpt) is not a message number", at: token, expectedInput)
      }
      return .number(number)
    }
    let kind = try messageKind(expectedInput)
    return .described(try link(kind, compactFiltersOnly: compactFiltersOnly))
  }

  /// Parses the argument of `deliver`, `drop`, `hold` or `release`.
  ///
  /// The argument selects one message in flight, or every match of a pattern such as `each COMMIT
  /// *>R2 v0`.
  mutating func parseMessageCommand(_ action: CopyAction) throws(LanguageError) -> Command {
    offerStart { try $0.messageReference() }
    guard consume("each", "every matching copy in flight: each NEW-VIEW") else {
      return try parseIfAnyClause(after: action.command(on: try messageReference()))
    }
    let expectedInput: String = "a message type such as NEW-VIEW, optionally followed by a link"
    let kind: Message.Kind = try messageKind(expectedInput)
    offerStart { try $0.link(kind, compactFiltersOnly: false) }
    let hasLink: Bool = nextIs(sign: "*") || secondToken?.kind == .punctuation
    let pattern: LinkPattern =
      hasLink
      ? try link(kind, compactFiltersOnly: false)
      : LinkPattern(from: nil, to: nil, only: try filter(of: kind))
    return try parseIfAnyClause(after: .each(action, pattern))
  }

  mutating func messageKind(_ expected: String) throws(LanguageError) -> Message.Kind {
    let terms: Terminology = vocabulary.protocol.terms
    return try expectName(
      of: Message.Kind.allCases, \.rawValue, as: "a message type", expected: expected
    ) { Message.Kind.all(under: $0.world.settings).contains($1) ? $1.summary(in: terms) : nil }
  }

  /// Parses an optional `if any`, which lets the command do nothing if no message matches.
  mutating func parseIfAnyClause(after command: Command) throws(LanguageError) -> Command {
    guard consume("if", "if any: do nothing if no message matches") else { return command }
    try expect("any", "do nothing if no message matches", expected: "`any` after `if`")
    return .ifAny(command)
  }

  // MARK: Percentages

  /// Whether a percentage such as `10%` is next.
  private var nextIsPercentage: Bool {
    secondToken?.kind == .punctuation && secondToken?.text == "%"
  }

  /// Parses the arguments of `lose`: `R1>R2 10%` or `10% R1>R2`.
  ///
  /// The default is 100%.
  mutating func parseLoseCommand() throws(LanguageError) -> Command {
    let leadingPercent = nextIsPercentage ? try percent() : nil
    let linkPattern = try parseLinkPattern()
    if let leadingPercent { return .lose(linkPattern, percent: leadingPercent) }
    return .lose(linkPattern, percent: isAtEnd ? 100 : try percent())
  }

  /// Parses the arguments of `duplicate`.
  ///
  /// `#31` or `COMMIT R1>R2` duplicates one message. `R1>R2 20%` duplicates that share of all
  /// future messages on the link.
  mutating func parseDuplicateCommand() throws(LanguageError) -> Command {
    offerStart { try $0.messageReference() }
    if nextIsPercentage {
      let percent = try percent()
      return .duplicateLink(try parseLinkPattern(), percent: percent)
    }
    if let token = next, token.kind == .word, token.text.hasPrefix("#") {
      return try parseIfAnyClause(after: .duplicate(try messageReference()))
    }
    let firstToken = next
    let linkPattern = try parseLinkPattern()
    offerStart { try $0.percent() }
    if nextIsPercentage { return .duplicateLink(linkPattern, percent: try percent()) }
    guard linkPattern.filter.kind != nil else {
      if let firstToken, isAtEnd {
        throw parseError(
          "`duplicate` needs a message type or a percentage", at: firstToken,
          "a type before the link to copy one message, or a percentage such as 20% after it")
      }
      throw unexpectedTokenError("a percentage such as 20%")
    }
    return try parseIfAnyClause(after: .duplicate(.described(linkPattern)))
  }

  private mutating func percent() throws(LanguageError) -> Int {
    offer(["10%", "50%", "100%"], "a percentage of the messages")
    if isAtCursor { throw unexpectedTokenError("a percentage") }
    let percentage = try expectNumber(
      as: "a valid percentage", "a percentage from 0% to 100%", in: 0...100)
    try expect(sign: "%", "% after the number, as in 10%")
    return percentage
  }
}
