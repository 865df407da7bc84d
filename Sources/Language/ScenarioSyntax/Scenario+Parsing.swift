internal import PBFT
internal import Simulation

extension Scenario {
  /// The longest text of a title, a narration or a caption, in bytes of UTF-8.
  package static let maxTextLength = Note.maxTextLength

  /// Parses a scenario file, including the recorded user session at its end, if there is one.
  ///
  /// It throws the first error in the file, with that error's position.
  package init(
    parsing text: String,
    advice: @escaping ScenarioParser.SuggestionProvider = { error, _, _ in error }
  ) throws(LanguageError) {
    var parser = ScenarioParser(suggestionProvider: advice)
    var lines: TextLines = TextLines(text)
    while let line = lines.next() {
      try parser.read(line, number: lines.lineNumber, hasEnding: lines.hadLineEnding)
    }
    self = try parser.finish()
  }
}

extension Scenario.Statement {
  /// Parses one line of a scenario's body; header lines such as `title` and `world` are rejected.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try parser.statement()
    }
  }
}

/// The keywords that a scenario may use but a recorded user session may not.
let scenarioOnlyKeywords =
  ["title", "world", "compare", "beside", "expect", "control", "say", "stop"] + metadataKeywords
  + lessonKeywords

extension Parser {
  mutating func statement() throws(LanguageError) -> Scenario.Statement {
    if consume("expect") { return .expect(try condition()) }
    if consume("control") { return .expectWithAllRules(try condition()) }
    if consume("say") { return .say(try parseQuotedText()) }
    if consume("stop") { return .lessonStop(isAtEnd ? nil : try parseQuotedText()) }
    if let line = try lessonLine() { return .lesson(line) }
    if nextIsTimelineCommand { return .historyCommand(try timelineCommand()) }
    if let next, next.kind == .word {
      try rejectSessionKeyword(next)
      let word = next.text.lowercased()
      // Reject `compare vr` and the like, which belong at the top of a file. Without a protocol
      // name, `compare` is a different command, which compares two history branches at the prompt.
      if word == "compare", let name = secondToken,
        ReplicationProtocol(rawValue: name.text.lowercased()) != nil
      {
        throw parseError(
          "`compare` with protocol names belongs at the top of a scenario file; "
            + "the `compare` action for two branches takes no names", at: next)
      }
      if ["title", "world", "beside"].contains(word) || metadataKeywords.contains(word) {
        throw parseError("`\(word)` belongs at the top of a scenario file", at: next)
      }
      try checkIsCommand(next, or: scenarioOnlyKeywords)
    }
    return .command(try command())
  }

  /// Throws an "unknown command" error unless the token is a command keyword.
  ///
  /// `words` lists extra keywords that the error may suggest as the correct spelling.
  func checkIsCommand(_ token: Token, or words: [String]) throws(LanguageError) {
    if !commandWords.contains(token.text.lowercased()) {
      throw parseError(
        "unknown command \(token.quotedExcerpt)", at: token, "a command: step, run, deliver, …",
        among: commandWords + timelineKeywords + words
      ).withKind(.unknownCommand)
    }
  }

  /// Parses a quoted string of prose, such as a title or caption.
  mutating func parseQuotedText() throws(LanguageError) -> String {
    if let next, next.kind == .word { throw unexpectedTokenError("text in quotation marks") }
    return try text("text in quotation marks", maxBytes: Scenario.maxTextLength)
  }
}
