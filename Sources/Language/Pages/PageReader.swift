internal import PBFT
internal import Simulation

/// Reads a page line by line, and its session behind it.
package struct PageReader: Sendable {
  package private(set) var script = Script(lines: [])
  /// Whether there have been comments; a script does not keep them.
  package private(set) var hasComments = false
  private var isWorldSet = false
  private var commandCount: Int = 0
  private var checksum: TextChecksum = TextChecksum()

  package init() {}

  /// Whether the session begins with this line.
  package static func isHeading(_ line: String) -> Bool {
    Typography.command(in: line).prefix(7).map { Character($0).lowercased() }.joined() == "session"
      && (try? Parser(line, in: Vocabulary()))?.nextIs("session") == true
  }

  /// Reads the next line; `hasEnding` is false for a last line without a line break.
  package mutating func read(_ line: String, number: Int, hasEnding: Bool) throws(LanguageError) {
    guard !line.isEmpty else { return }
    guard let heading = script.session?.heading else {
      do throws(LanguageError) {
        return try readPage(line, number)
      } catch {
        throw error.suggestingCanonical(for: line, in: script.configuration)
      }
    }
    let found: (entry: Session.Entry?, hasComment: Bool)
    do throws(LanguageError) {
      found = try heading.entry(in: line, number: number, vocabulary)
    } catch {
      guard !hasEnding else { throw error }
      script.session?.ignoredLine = Session.IgnoredLine(number, line)
      return
    }
    if found.hasComment { hasComments = true }
    guard let entry = found.entry else { return }
    guard hasEnding || found.hasComment || entry.isComplete(as: line, in: vocabulary) else {
      script.session?.ignoredLine = Session.IgnoredLine(number, line)
      return
    }
    if case .command = entry { try countCommand(line: number) }
    script.session?.lines.append(Session.Line(number, entry))
    if case .checksum(let saved) = entry {
      checksum.verify(saved, line: number)
    } else {
      checksum.add(line)
    }
    script.session?.checksum = checksum
  }

  private var vocabulary: Vocabulary { Vocabulary(script.configuration) }

  private mutating func countCommand(line: Int) throws(LanguageError) {
    commandCount += 1
    guard commandCount > TextLimits.commandCount else { return }
    throw LanguageError(
      line: line, column: 1, problem: "the file has too many commands",
      expected: "at most \(TextLimits.commandCount / 1_000_000) million")
  }

  private mutating func readPage(_ line: String, _ number: Int) throws(LanguageError) {
    let parser: Parser = try Parser(line, in: vocabulary, line: number)
    if parser.hasComment { hasComments = true }
    guard let first = parser.next else { return }
    // The parser may try a line several times, so nothing changes before it has succeeded.
    switch try parser.whole({ parser throws(LanguageError) in try pageLine(&parser, first) }) {
    case .title(let title): script.title = title
    case .about(let about): script.about = about
    case .compare(let names):
      script.configuration = script.configuration.playing(names[0])
      script.beside = Array(names.dropFirst())
    case .world(let configuration): (script.configuration, isWorldSet) = (configuration, true)
    case .statement(let statement):
      try countCommand(line: number)
      script.lines.append(Script.Line(number, statement))
    case .heading(let heading): script.session = Session(heading: heading, number: number)
    }
    checksum.add(line)
    script.session?.checksum = checksum
  }

  /// A line before the session, or the one that begins it.
  private enum PageLine {
    case title(String)
    case about(Script.About)
    case compare([ReplicationProtocol])
    case world(Configuration)
    case statement(Script.Statement)
    case heading(Session.Heading)
  }

  private func pageLine(_ parser: inout Parser, _ first: Token) throws(LanguageError) -> PageLine {
    if parser.take("session") { return .heading(try parser.heading()) }
    if parser.take("title") {
      if script.title != nil { throw parser.mistake("the scenario already has a title", at: first) }
      return .title(try parser.narration())
    }
    var about: Script.About = script.about
    if try parser.about(&about) { return .about(about) }
    if parser.take("compare") || parser.take("beside") {
      return .compare(try comparedProtocols(&parser, first))
    }
    guard parser.take("world") else { return .statement(try parser.statement()) }
    if isWorldSet { throw parser.mistake("the scenario already has a `world` line", at: first) }
    if !script.lines.allSatisfy(\.isNarration) {
      throw parser.mistake(
        "the `world` line comes too late", at: first, "`world` before the first command")
    }
    return .world(try parser.settings(base: script.configuration, at: first))
  }

  /// `compare pbft vr paxos`, or the same with `beside`: the first of them is the world that the rest of the page is about.
  private func comparedProtocols(
    _ parser: inout Parser, _ first: Token
  ) throws(LanguageError) -> [ReplicationProtocol] {
    if !script.beside.isEmpty {
      throw parser.mistake("the protocols to compare are already listed", at: first)
    }
    if isWorldSet || !script.lines.isEmpty {
      throw parser.mistake(
        "the protocols to compare are listed too late", at: first,
        "`compare` before `world` and before the first command")
    }
    var names: [ReplicationProtocol] = []
    repeat {
      let token = parser.next
      let name = try parser.protocolName()
      if let token, names.contains(name) {
        throw parser.mistake("\(name.rawValue) is named twice", at: token)
      }
      names.append(name)
    } while !parser.isAtEnd
    guard names.count > 1 else { throw parser.unexpected("another protocol: pbft, vr or paxos") }
    return names
  }

  /// The page, if there is anything in it.
  package func whole() throws(LanguageError) -> Script {
    if script.lines.isEmpty, script.session == nil {
      throw LanguageError(
        line: 1, column: 1, problem: "the scenario has no commands",
        expected: "a line such as `request alice append x 1`")
    }
    return script
  }
}

extension Script.Line {
  fileprivate var isNarration: Bool {
    if case .say = statement { true } else { false }
  }
}
