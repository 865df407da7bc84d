package import PBFT
internal import Simulation

extension Parser {
  /// Parses a replica's name, such as `R2`; those in `listed` are not offered as completions.
  mutating func replica(after listed: [ReplicaID] = []) throws(LanguageError) -> ReplicaID {
    offer(vocabulary.replicas.filter { !listed.contains($0) }.map(\.description), "a replica")
    let token = try expectWord("a replica: \(vocabulary.replicaList)")
    guard let replica = vocabulary.replica(named: token.text) else {
      throw unknownReplicaError(
        token, "a replica: \(vocabulary.replicaList)", among: vocabulary.replicas.map(\.description)
      )
    }
    return replica
  }

  /// Parses a client's name, such as `alice`.
  mutating func client() throws(LanguageError) -> ClientID {
    let expected = "a client: \(vocabulary.clientList)"
    offer { $0.world.clients.map { Completion($0.id.description, "a client") } }
    let token = try expectWord(expected)
    guard let client = vocabulary.client(named: token.text) else {
      throw unknownClientError(token, expected)
    }
    return client
  }

  /// Parses the name of a replica or client.
  ///
  /// The nodes in `listedNodes` are not offered as completions or corrections.
  package mutating func principal(after listedNodes: [Principal] = []) throws(LanguageError)
    -> Principal
  {
    offer { context in
      context.nodes.filter { !listedNodes.contains($0) }.map {
        Completion($0.description, $0.replicaID == nil ? "a client" : "a replica")
      }
    }
    let expected = "a replica or client: \(vocabulary.replicaList), \(vocabulary.clientList)"
    let token = try expectWord(expected)
    guard let principal = vocabulary.principal(named: token.text) else {
      throw vocabulary.looksLikeClient(token.text)
        ? unknownClientError(token, expected)
        : unknownReplicaError(
          token, expected,
          among: vocabulary.principals.filter { !listedNodes.contains($0) }.map(\.description))
    }
    return principal
  }

  private func unknownReplicaError(
    _ token: Token, _ expected: String, among words: [String]
  ) -> LanguageError {
    if vocabulary.looksLikeReplica(token.text) {
      return parseError(
        "there is no replica \(token.excerpt.uppercased()); the replicas are \(vocabulary.replicaList)",
        at: token
      ).withKind(.unknownNode)
    }
    return parseError("\(token.quotedExcerpt) is not a replica", at: token, expected, among: words)
  }

  /// Returns the error for an invalid client name; `suffix`, such as `/3`, is appended to the
  /// suggested name.
  private func unknownClientError(
    _ token: Token, _ expected: String, _ suffix: String = ""
  ) -> LanguageError {
    if vocabulary.looksLikeClient(token.text) {
      return parseError(
        "there is no client \(token.excerpt.lowercased()); the clients are \(vocabulary.clientList)",
        at: token
      ).withKind(.unknownNode)
    }
    let closestName = nearestWord(to: token.text, among: vocabulary.clients.map(\.description))
    return LanguageError(
      line: line, column: token.column, problem: "\(token.quotedExcerpt) is not a client",
      expected: expected, closestValidWord: closestName.map { $0 + suffix })
  }

  /// Parses a request's client and timestamp, as in `alice/3`.
  mutating func requestName() throws(LanguageError) -> RequestName {
    offer { ($0.requests.isEmpty ? ["alice/1"] : $0.requests).map { Completion($0, "a request") } }
    return try requestName(try expectWord("a request such as alice/1"))
  }

  func requestName(_ token: Token) throws(LanguageError) -> RequestName {
    let parts = token.text.split(separator: "/", omittingEmptySubsequences: false)
    guard parts.count == 2, let name = parts.first, let timestampText = parts.last else {
      throw parseError(
        "\(token.quotedExcerpt) is not a request", at: token, "a request such as alice/1")
    }
    let clientToken = Token(kind: .word, text: String(name), column: token.column)
    guard let client = vocabulary.client(named: clientToken.text) else {
      throw unknownClientError(clientToken, "a request such as alice/1", "/\(timestampText)")
    }
    guard let timestamp = naturalNumber(timestampText) else {
      throw parseError(
        "\(Token(kind: .word, text: String(timestampText), column: 0).quotedExcerpt) is not a request number",
        at: token, "0 to \(maxNumber)")
    }
    return RequestName(client, Timestamp(timestamp))
  }

  /// Parses a reference to a digest.
  ///
  /// - `A`: the digest that is labelled with this letter.
  /// - `alice/1+bob/1`: the digest of the batch of these requests.
  /// - `null`: the digest of the null request.
  /// - `bogus`: a digest that matches no request.
  mutating func digestName() throws(LanguageError) -> DigestName {
    let expected = "a digest: A, B, …, alice/1, null or bogus"
    offer { context in
      (0..<min(context.world.requestLabels.count, 26)).map {
        Completion(DigestShortNames.name(of: $0), "the digest with this letter")
      } + context.requests.map { Completion($0, "the digest of this request alone") }
    }
    offer("null", "the digest of the null request")
    offer("bogus", "a digest that matches no request")
    let token = try expectWord(expected)
    if token.text.contains("/") {
      var names = [try requestName(token)]
      while consume(sign: "+") { names.append(try requestName()) }
      return .requests(names)
    }
    switch token.text {
    case "null": return .null
    case "bogus": return .bogus
    default:
      guard let index = DigestShortNames.index(of: token.text) else {
        throw parseError(
          "\(token.quotedExcerpt) is not a digest", at: token, expected, among: ["null", "bogus"])
      }
      return .letter(index)
    }
  }

  /// Parses a sequence number, written as `1` or `n1`.
  mutating func sequence(example: String = "n1") throws(LanguageError) -> SequenceNumber {
    offer(example, "a sequence number")
    return SequenceNumber(try number(optionalPrefix: "n", expected: "a sequence number such as n1"))
  }

  /// Parses a view, written as `1` or `v1`.
  ///
  /// `1.0` and `v1.0` mean view 0 of membership epoch 1, and `b1.0` is a Multi-Paxos ballot.
  mutating func view(example: String = "v0") throws(LanguageError) -> View {
    offer(example, "a view")
    if let token = next, token.kind == .word, let view = Self.epochQualifiedView(token.text) {
      skip()
      return view
    }
    let viewPrefixLetter: Character = vocabulary.protocol.terms.viewLetter
    return View(
      try number(
        optionalPrefix: next?.text.lowercased().first == viewPrefixLetter ? viewPrefixLetter : "v",
        expected: "a view such as v1"))
  }

  /// Parses text such as `1.2` or `v1.2`, which means view 2 of membership epoch 1.
  ///
  /// Returns nil if the text has another form, or if the epoch is not between 1 and 1,000,000.
  static func epochQualifiedView(_ text: String) -> View? {
    let parts = (["v", "b"].contains(text.first?.lowercased()) ? text.dropFirst() : text[...])
      .split(separator: ".", omittingEmptySubsequences: false)
    guard parts.count == 2, let epoch = naturalNumber(parts[0]),
      let viewInEpoch = naturalNumber(parts[1]),
      (1...1_000_000).contains(epoch)
    else { return nil }
    return View(viewInEpoch, in: epoch)
  }

  private mutating func number(
    optionalPrefix letter: Character, expected: String
  ) throws(LanguageError) -> Int {
    let token = try expectWord(expected)
    let digits =
      token.text.first?.lowercased() == String(letter) ? token.text.dropFirst() : token.text[...]
    if let number = naturalNumber(digits) { return number }
    let isDigits = !digits.isEmpty && digits.allSatisfy { ("0"..."9").contains($0) }
    throw isDigits
      ? parseError("\(token.quotedExcerpt) is too large", at: token, "at most \(maxNumber)")
      : parseError("\(token.quotedExcerpt) is not a number", at: token, expected)
  }

  /// Parses a time such as `500ms`.
  mutating func duration() throws(LanguageError) -> Duration {
    let expected = "a time such as 500ms, 1.5s or 800us"
    offer(["100ms", "500ms", "1s", "2s"], "a time")
    let token = try expectWord(expected)
    guard let microseconds = TimeLiteral.microseconds(token.text) else {
      try rejectIfTooLong(token)
      throw LanguageError(
        line: line, column: token.column, problem: "\(token.quotedExcerpt) is not a time",
        expected: expected, closestValidWord: naturalNumber(token.text).map { "\($0)ms" })
    }
    return Duration(microseconds: microseconds)
  }

  /// Throws if the token is written like a time, but exceeds the longest one.
  func rejectIfTooLong(_ token: Token) throws(LanguageError) {
    for bound in token.text.split(separator: "..") where TimeLiteral.isTooLong(String(bound)) {
      throw parseError(
        "\(token.quotedExcerpt) is too long a time", at: token,
        "at most \(TimeLiteral.text(microseconds: TimeLiteral.maxMicroseconds))")
    }
  }

  /// Parses a word or quoted string of at most `maxBytes` bytes of UTF-8.
  mutating func text(_ expected: String, maxBytes: Int) throws(LanguageError) -> String {
    guard let token = next, [.word, .quoted].contains(token.kind) else {
      throw unexpectedTokenError(expected)
    }
    try checkLength(token.text, maxBytes: maxBytes, at: token)
    skip()
    return token.text
  }

  func checkLength(_ text: String, maxBytes: Int, at token: Token) throws(LanguageError) {
    let count = text.utf8.count
    if count > maxBytes {
      throw parseError("this text is too long at \(count) bytes", at: token, "at most \(maxBytes)")
    }
  }
}

extension Rule {
  /// Parses a rule's name; the error for an unknown name may suggest a similar name.
  package init(parsing text: String) throws(LanguageError) {
    self = try Parser(text, in: Vocabulary()).parseLine { parser throws(LanguageError) in
      try parser.rule()
    }
  }
}

extension Operand<ReplicaID> {
  package static let replica: Self = Self("REPLICA") { try $0.replica() }
}
