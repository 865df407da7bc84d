internal import PBFT
internal import Simulation

extension Scenario {
  /// The longest text of a title, a narration or a caption, in bytes of UTF-8.
  package static let maxTextLength = Note.maxTextLength

  /// Parses a scenario file, including the recorded user session at its end, if there is one.
  ///
  /// It throws the first error in the file, with that error's position.
  package init(
    parsing text: String, translating translator: ScenarioParser.Translator? = nil
  ) throws(LanguageError) {
    var parser = ScenarioParser(translating: translator)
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
let scenarioOnlyKeywords: [String] =
  ["title", "world", "compare", "beside"] + metadataKeywords + Scenario.Statement.table.keywords

extension Parser {
  package mutating func statement() throws(LanguageError) -> Scenario.Statement {
    if let statement = try parseIfNext(Scenario.Statement.table) { return statement }
    if let command = try timelineCommand() { return .historyCommand(command) }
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
    }
    return .command(try command(suggesting: TimeCommand.table.keywords + scenarioOnlyKeywords))
  }

  /// Parses a quoted string of prose, such as a title or caption.
  mutating func parseQuotedText() throws(LanguageError) -> String {
    offer("\"", "text in quotation marks")
    if let next, next.kind == .word { throw unexpectedTokenError("text in quotation marks") }
    return try text("text in quotation marks", maxBytes: Scenario.maxTextLength)
  }
}
