internal import PBFT
internal import Simulation

/// The keywords that are valid only in a saved session, after the file's `session` line.
private let sessionOnlyKeywords = [
  "state", "reached", "check", "checksum", "skipped", "asked", "noted", "saved",
]

/// The maximum length of the program version in a `session` line, in bytes of UTF-8.
private let maxVersionLength = 100

extension Session.Header {
  /// Parses one line of a saved session, in the file format given by `formatVersion`.
  ///
  /// The returned entry is nil for a blank or comment line.
  package func entry(
    in line: String, number: Int, _ vocabulary: Vocabulary
  ) throws(LanguageError) -> (entry: Session.Entry?, hasComment: Bool) {
    func parse(ignoresTypography: Bool) throws(LanguageError) -> (Session.Entry?, Bool) {
      let parser: Parser = try Parser(
        line, in: vocabulary, line: number, isLiteral: ignoresTypography)
      guard !parser.isAtEnd else { return (nil, parser.hasComment) }
      let entry: Session.Entry = try parser.parseLine { parser throws(LanguageError) in
        try parser.entry()
      }
      return (entry, parser.hasComment)
    }
    // Version 1 of the file format treats curly quotes and no-break spaces as ordinary characters,
    // so try that reading first. If it fails, treat them as quotes and spaces.
    if formatVersion == 1, let legacyResult = try? parse(ignoresTypography: true) {
      return legacyResult
    }
    return try parse(ignoresTypography: false)
  }
}

extension Parser {
  /// Parses the arguments of the line that starts a saved session, such as `session 2 "0.4" engine
  /// 3`.
  ///
  /// They are the versions of the file format, the program and (from format 2) the simulation
  /// engine, followed by an optional protocol name.
  mutating func sessionHeader() throws(LanguageError) -> Session.Header {
    let expectedSyntax = "the format version, such as \(Session.currentFormatVersion)"
    let token = try expectWord(expectedSyntax)
    guard let version = naturalNumber(token.text) else {
      throw parseError("\(token.quotedExcerpt) is not a version number", at: token, expectedSyntax)
    }
    // Check the version first, because a later format may define the rest of the line differently.
    guard (1...Session.currentFormatVersion).contains(version) else {
      throw parseError(
        "this session has format version \(version); this program reads versions 1 to \(Session.currentFormatVersion)",
        at: token)
    }
    let programVersion = try text(
      "the program version in quotation marks, such as \"0.4\"", maxBytes: maxVersionLength)
    var recordedEngineRevision: Int?
    if version > 1 {
      if !consume("engine") {
        throw unexpectedTokenError("engine \(engineRevision)", among: ["engine"])
      }
      recordedEngineRevision = try stepNumber("the engine revision, such as \(engineRevision)")
    }
    let scenarioProtocol = vocabulary.protocol
    let protocolToken = next ?? token
    let recordedProtocol = isAtEnd ? .pbft : try protocolName()
    guard recordedProtocol == scenarioProtocol else {
      throw parseError(
        "this session was recorded with \(recordedProtocol.name), but its scenario uses "
          + scenarioProtocol.name, at: protocolToken, "world protocol=\(recordedProtocol.rawValue)")
    }
    return Session.Header(
      formatVersion: version, programVersion: programVersion,
      recordedEngineRevision: recordedEngineRevision, protocol: recordedProtocol)
  }

  /// Parses one line of a saved session.
  mutating func entry() throws(LanguageError) -> Session.Entry {
    if consume("state") { return .stateHash(step: try stepNumber(), try stateHash()) }
    if consume("check") { return .eventHash(try replayChecksum()) }
    if consume("checksum") { return .checksum(try stateHash()) }
    if consume("skipped") { return .skipped(try command()) }
    if let keywordToken = next, consume("session") {
      let header: Session.Header = try sessionHeader()
      if header.formatVersion == 1 {
        throw parseError("the file already has a `session` line", at: keywordToken)
      }
      return .header(header)
    }
    if consume("asked") { return .question(try askedQuestion()) }
    if consume("screen") { return .screen(try shownScreen()) }
    if consume("noted") { return try notedEntry() }
    if consume("saved") {
      let path: String = try text("a path in quotation marks", maxBytes: TextLimits.maxLineLength)
      return .saved(Session.SavedFile(path: path, hash: try stateHash()))
    }
    if consume("list") { return .partList(try partListLine()) }
    if consume("reached") { return .reachedLessonStop(try stepNumber("a stop number, such as 3")) }
    if let command = try timelineCommand() { return .historyCommand(command) }
    if let next, next.kind == .word {
      let word = next.text.lowercased()
      if scenarioOnlyKeywords.contains(word) {
        throw parseError(
          "`\(word)` belongs in the scenario, not in the saved session", at: next,
          "this line before the `session` line")
      }
    }
    return .command(try command(suggesting: TimeCommand.table.keywords + sessionOnlyKeywords))
  }

  /// Parses the arguments of a `noted` line, which has no text in format 6.
  private mutating func notedEntry() throws(LanguageError) -> Session.Entry {
    if next?.kind == .quoted {
      return .note(try text("a note", maxBytes: Note.maxTextLength), on: try shownScreen())
    }
    let selected: ReplicaID = try replica()
    let askedStep: Int? = consume("outcome") ? try stepNumber() : nil
    return .screenOfNote(try tabSelection(), selected, askedStep: askedStep)
  }

  /// Parses the arguments of a line such as `check 5 ~a41f09c21b7733d0 k3Jd9`.
  private mutating func replayChecksum() throws(LanguageError) -> ReplayChecksum {
    let step: Int = try stepNumber()
    let hash: StateHash = try stateHash()
    let expectedSyntax: String = "one letter or digit for each step"
    let perStepHashes: Token = try expectWord(expectedSyntax)
    guard perStepHashes.text.utf8.count <= step else {
      throw parseError("there are more step codes than steps", at: perStepHashes, expectedSyntax)
    }
    return ReplayChecksum(step: step, hash: hash, shortStepHashes: perStepHashes.text)
  }

  mutating func stateHash() throws(LanguageError) -> StateHash {
    try expectWord(as: "a hash", "a hash: ~ and 16 hexadecimal digits (0-9, a-f)") { StateHash($0) }
  }

  /// Throws if the token is a keyword that is valid only in a saved session.
  func rejectSessionKeyword(_ token: Token) throws(LanguageError) {
    if sessionOnlyKeywords.contains(token.text.lowercased()) {
      throw parseError(
        "`\(token.text.lowercased())` is only allowed in a saved session", at: token,
        "a `session` line before it")
    }
  }
}
