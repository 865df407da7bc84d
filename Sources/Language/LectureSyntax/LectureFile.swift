internal import PBFT
internal import Simulation

/// A lecture as it is written, before the files that it names are read.
package struct LectureFile: Sendable {
  package enum Content: Sendable {
    case named(String)
    case inPlace(Scenario)
  }

  package struct Part: Sendable {
    /// The number of its `part` line.
    package let line: Int
    package let title: String?
    package let content: Content
  }

  /// The most parts of a lecture, counting those of the lectures that it names.
  package static let maxPartCount: Int = 1_000

  package private(set) var title: String?
  package private(set) var metadata: Scenario.Metadata = Scenario.Metadata()
  package private(set) var parts: [Part] = []

  private typealias NumberedLine = (number: Int, text: String)

  /// Returns whether a text has a `part` line before its cluster and its first command.
  package static func isLecture(_ text: String) -> Bool {
    let descriptionKeywords: [String] = ["", "title"] + metadataKeywords
    let keywords: LazyMapSequence<TextLines, String> = TextLines(text).lazy.map(TextLines.keyword)
    return keywords.first { !descriptionKeywords.contains($0) } == "part"
  }

  /// Returns a `part` line, which names a lesson or a file unless the part is written below it.
  package static func partLine(name: String?, title: String?) -> String {
    var words: [String] = ["part"]
    if let name {
      let isOneWord: Bool = name.wholeMatch(of: #/[A-Za-z0-9][A-Za-z0-9_.\/-]*/#) != nil
      words += isOneWord && name.lowercased() != "file" ? [name] : ["file", quoted(name)]
    }
    if let title { words.append(quoted(title)) }
    return words.joined(separator: " ")
  }

  package init(parsing text: String, translating translator: ScenarioParser.Translator?)
    throws(LanguageError)
  {
    var blocks: [[NumberedLine]] = [[]]
    var lines: TextLines = TextLines(text)
    while let line = lines.next() {
      if TextLines.isBlankOrComment(line) { continue }
      if TextLines.keyword(of: line) == "part" { blocks.append([]) }
      guard blocks.count <= Self.maxPartCount + 1 else {
        throw Self.tooManyPartsError(line: lines.lineNumber)
      }
      blocks[blocks.count - 1].append((lines.lineNumber, line))
    }
    let description: Scenario = try Self.scenario(of: blocks[0][...], nil)
    title = description.title
    metadata = description.metadata
    for block in blocks.dropFirst() {
      parts.append(try Self.part(block[0], body: block.dropFirst(), translator))
    }
  }

  package static func tooManyPartsError(line: Int) -> LanguageError {
    LanguageError(
      line: line, column: 1,
      problem: "the lecture has more than \(maxPartCount.withThousandsSeparators) parts; split it")
  }

  private static func part(
    _ heading: NumberedLine, body: ArraySlice<NumberedLine>,
    _ translator: ScenarioParser.Translator?
  ) throws(LanguageError) -> Part {
    let parser: Parser = try Parser(heading.text, in: Vocabulary(), line: heading.number)
    let arguments: (name: String?, title: String?) = try parser.parseLine {
      parser throws(LanguageError) in try parser.partLine()
    }
    if let name = arguments.name {
      if let extra = body.first {
        throw LanguageError(
          line: extra.number, column: 1,
          problem: "this line follows a part that names a lesson or a file",
          expected: "`part \"TITLE\"` before it")
      }
      return Part(line: heading.number, title: arguments.title, content: .named(name))
    }
    let scenario: Scenario = try scenario(of: body, translator)
    guard !scenario.lines.isEmpty else {
      throw LanguageError(
        line: heading.number, column: 1, problem: "this part is empty",
        expected: "commands or stops below it, or `part file \"NAME\"`")
    }
    return Part(line: heading.number, title: arguments.title, content: .inPlace(scenario))
  }

  private static func scenario(
    of lines: ArraySlice<NumberedLine>, _ translator: ScenarioParser.Translator?
  ) throws(LanguageError) -> Scenario {
    var parser: ScenarioParser = ScenarioParser(translating: translator)
    for line in lines { try parser.read(line.text, number: line.number, hasEnding: true) }
    return parser.scenario
  }
}

extension Parser {
  fileprivate mutating func partLine() throws(LanguageError) -> (name: String?, title: String?) {
    guard consume("part") else { throw unexpectedTokenError("`part`, and then a space") }
    if let title = try quotedTextIfNext() { return (nil, title) }
    let name: String =
      consume("file")
      ? try parseQuotedPath()
      : try expectWord("a lesson, a file, or a title in quotation marks").text
    return (name, isAtEnd ? nil : try parseQuotedText())
  }
}
