internal import PBFT
package import Simulation

/// Parses a scenario file line by line, including the saved session at its end, if any.
package struct ScenarioParser: Sendable {
  package private(set) var scenario = Scenario(lines: [])
  /// Whether the text contained comments, which the parsed scenario does not keep.
  package private(set) var hasComments = false
  private var hasClusterSettingsLine = false
  private var commandCount: Int = 0
  private var checksum: TextChecksum = TextChecksum()

  private let translator: Translator?

  /// A function that turns a line which the grammar rejects into canonical lines or an error.
  package typealias Translator =
    @Sendable (String, LanguageError, Configuration) -> Result<[String], LanguageError>

  /// Creates a parser; without a translator, it accepts only canonical lines.
  package init(translating translator: Translator? = nil) { self.translator = translator }

  /// Returns whether a word starts a kind of line that only a file can contain, such as `stop`.
  package static func isFileOnlyKeyword(_ token: Token) -> Bool {
    Scenario.Statement.table[token]?.guide.isFileOnly
      ?? (ScenarioHeading.keywords.union(["session"]).subtracting(["world"]))
      .contains(token.text.lowercased())
  }

  /// Returns whether the line is the `session` heading that starts a saved session.
  package static func isSessionHeading(_ line: String) -> Bool {
    TextNormalizer.command(in: line).prefix(7).map { Character($0).lowercased() }.joined()
      == "session"
      && (try? Parser(line, in: Vocabulary()))?.nextIs("session") == true
  }

  /// Reads the next line; `hasEnding` is false for a last line without a line break.
  package mutating func read(_ line: String, number: Int, hasEnding: Bool) throws(LanguageError) {
    guard !line.isEmpty else { return }
    guard let sessionHeading = scenario.session?.header else {
      do throws(LanguageError) {
        guard try readScenarioLine(line, number) else { return }
      } catch {
        guard let translator else { throw error }
        for canonicalLine in try translator(line, error, scenario.configuration).get() {
          try readScenarioLine(canonicalLine, number)
        }
      }
      checksum.add(line)
      scenario.session?.checksum = checksum
      return
    }
    let parsedLine: (entry: Session.Entry?, hasComment: Bool)
    do throws(LanguageError) {
      parsedLine = try sessionHeading.entry(in: line, number: number, vocabulary)
    } catch {
      guard !hasEnding else { throw error }
      scenario.session?.ignoredLastLine = Session.IgnoredLine(number, line)
      return
    }
    if parsedLine.hasComment { hasComments = true }
    guard let entry = parsedLine.entry else { return }
    guard hasEnding || parsedLine.hasComment || entry.isComplete(as: line, in: vocabulary) else {
      scenario.session?.ignoredLastLine = Session.IgnoredLine(number, line)
      return
    }
    if case .command = entry { try incrementCommandCount(line: number) }
    scenario.session?.lines.append(Session.Line(number, entry))
    if case .checksum(let savedChecksum) = entry {
      checksum.verify(savedChecksum, line: number)
    } else {
      checksum.add(line)
    }
    scenario.session?.checksum = checksum
  }

  private var vocabulary: Vocabulary { Vocabulary(scenario.configuration) }

  private mutating func incrementCommandCount(line: Int) throws(LanguageError) {
    commandCount += 1
    if commandCount > TextLimits.maxCommandCount { throw .tooManyCommands(line: line) }
  }

  /// Reads a line that comes before the saved session; returns false if it is blank or a comment.
  @discardableResult
  private mutating func readScenarioLine(_ line: String, _ number: Int) throws(LanguageError)
    -> Bool
  {
    let parser: Parser = try Parser(line, in: vocabulary, line: number)
    if parser.hasComment { hasComments = true }
    guard let firstToken = parser.next else { return false }
    // The closure must not change the scenario, because it may run more than once. After an error,
    // `parseLine` replaces characters such as Unicode arrows with ASCII and tries again.
    switch try parser.parseLine({ parser throws(LanguageError) in
      try scenarioLine(&parser, firstToken)
    }
    ) {
    case .title(let title): scenario.title = title
    case .metadata(let metadata): scenario.metadata = metadata
    case .compare(let protocols):
      scenario.configuration = scenario.configuration.adapted(to: protocols[0])
      scenario.otherProtocols = Array(protocols.dropFirst())
    case .world(let configuration):
      (scenario.configuration, hasClusterSettingsLine) = (configuration, true)
    case .statement(let statement):
      try incrementCommandCount(line: number)
      scenario.lines.append(Scenario.Line(number, statement))
    case .heading(let heading):
      scenario.session = Session(header: heading, headerLineNumber: number)
    }
    return true
  }

  /// The result of parsing one line of a scenario file.
  private enum ParsedLine {
    case title(String)
    case metadata(Scenario.Metadata)
    case compare([ReplicationProtocol])
    case world(Configuration)
    case statement(Scenario.Statement)
    /// The `session` line, which ends the scenario and starts a saved session.
    case heading(Session.Header)
  }

  private func scenarioLine(_ parser: inout Parser, _ firstToken: Token) throws(LanguageError)
    -> ParsedLine
  {
    if parser.consume("session") { return .heading(try parser.sessionHeader()) }
    if parser.consume("title") {
      if scenario.title != nil {
        throw parser.parseError("the scenario already has a title", at: firstToken)
      }
      return .title(try parser.parseQuotedText())
    }
    var metadata: Scenario.Metadata = scenario.metadata
    if try parser.parseMetadataLine(into: &metadata) { return .metadata(metadata) }
    if parser.consume("compare") || parser.consume("beside") {
      return .compare(try comparedProtocols(&parser, firstToken))
    }
    if let line = try parser.whatIfLine() { return .statement(.lesson(line)) }
    if parser.nextIs("part") {
      throw parser.parseError(
        "`part` belongs in a lecture, which has no cluster or commands before its first part",
        at: firstToken)
    }
    guard parser.consume("world") else { return .statement(try parser.statement()) }
    if hasClusterSettingsLine {
      throw parser.parseError("the scenario already has a `world` line", at: firstToken)
    }
    if !scenario.lines.allSatisfy(\.isNarration) {
      throw parser.parseError(
        "the `world` line comes too late", at: firstToken, "`world` before the first command")
    }
    return .world(try parser.settings(base: scenario.configuration, at: firstToken))
  }

  /// Parses the protocol names in a line such as `compare pbft vr`.
  ///
  /// Each protocol gets its own cluster, and the rest of the scenario refers to the first cluster.
  private func comparedProtocols(
    _ parser: inout Parser, _ firstToken: Token
  ) throws(LanguageError) -> [ReplicationProtocol] {
    if !scenario.otherProtocols.isEmpty {
      throw parser.parseError("the protocols to compare are already listed", at: firstToken)
    }
    if hasClusterSettingsLine || !scenario.lines.isEmpty {
      throw parser.parseError(
        "the protocols to compare are listed too late", at: firstToken,
        "`compare` before `world` and before the first command")
    }
    var protocols: [ReplicationProtocol] = []
    repeat {
      let token = parser.next
      let name = try parser.protocolName()
      if let token, protocols.contains(name) {
        throw parser.parseError("\(name.rawValue) is named twice", at: token)
      }
      protocols.append(name)
    } while !parser.isAtEnd
    guard protocols.count > 1 else {
      throw parser.unexpectedTokenError("another protocol: pbft, vr or paxos")
    }
    return protocols
  }

  /// Returns the parsed scenario, or throws if it has no `world` line, statement or saved session.
  package func finish() throws(LanguageError) -> Scenario {
    if scenario.lines.isEmpty, scenario.session == nil, !hasClusterSettingsLine {
      throw LanguageError(
        line: 1, column: 1, problem: "the scenario has no commands",
        expected: "a line such as `request alice append x 1`")
    }
    return scenario
  }
}

extension Scenario.Line {
  fileprivate var isNarration: Bool {
    if case .say = statement { true } else { false }
  }
}
