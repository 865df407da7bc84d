package import Language
internal import Simulation

/// A parsed command of any kind that the interactive prompt accepts.
package indirect enum PromptCommand: Hashable, Sendable {
  case statement(Scenario.Statement)
  case query(Query)
  case file(FileCommand)
  /// A lesson command such as `answer` or `hint`; the string is the line as it was typed.
  case classroom(ClassroomCommand, String)
  case screen(ScreenCommand)
  case search(SearchCommand)

  /// Parses a line in the canonical syntax, without accepting aliases or informal wordings.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    self = try Parser(text, in: vocabulary).parseLine { parser throws(LanguageError) in
      try Self.read(&parser)
    }
  }

  /// Returns every completion for the last word of a partly typed line, in display order.
  package static func completions(for line: String, in context: CompletionContext) -> [Completion] {
    let command: Substring = parts(of: line).last ?? ""
    // A completion replaces a whole word, which would include the `;` in `heal;cr`.
    guard command.startIndex == line.startIndex || command.hasPrefix(" ") else { return [] }
    return Parser.completions(for: String(command), in: context) { parser throws(LanguageError) in
      _ = try read(&parser)
    }
  }

  private static func read(_ parser: inout Parser) throws(LanguageError) -> PromptCommand {
    parser.offer { context in CommandGuide.all.compactMap { $0.completion(in: context.world) } }
    if let query = try parser.parseIfNext(Query.table) { return .query(query) }
    // `load 300ms` is a simulation command.
    if !parser.nextIs("load") || parser.secondToken?.kind == .quoted,
      let command = try parser.parseIfNext(FileCommand.table)
    {
      return .file(command)
    }
    var start: Parser = parser
    if let command = try parser.parseIfNext(ClassroomCommand.table) {
      return .classroom(command, start.restOfLine())
    }
    if parser.nextIs("undo-last") {
      parser.skip()
      return .screen(.withoutArguments(.undo))
    }
    if let command = try parser.parseIfNext(ScreenCommand.table) { return .screen(command) }
    if let command = try parser.parseIfNext(SearchCommand.table) { return .search(command) }
    return .statement(try parser.statement())
  }

  /// The command as text that parses back to the same command.
  package var text: String {
    switch self {
    // `statement.text` would give `show beside`, the spelling in saved sessions. Users know that
    // tab as Compare.
    case .statement(.lesson(.show(.compare))): "show compare"
    case .statement(let statement): statement.text
    case .query(let query): query.text
    case .file(.world(let configuration)): Self.shortCommandText(for: configuration)
    case .file(let command): command.text
    case .classroom(_, let line): line
    case .screen(let command): command.text
    case .search(let command): command.text
    }
  }

  /// Returns the text of the `world` command, which starts a cluster with this configuration.
  ///
  /// Settings with default values are omitted, unless the shorter text would parse differently.
  private static func shortCommandText(for configuration: Configuration) -> String {
    let worldCommand: FileCommand = .world(configuration)
    let shortText: String = (["world"] + configuration.nonDefaultSettings).joined(separator: " ")
    return (try? FileCommand.table.value(parsing: shortText, in: Vocabulary())) == worldCommand
      ? shortText : worldCommand.text
  }

  /// Whether this is a simulation command that takes no simulated time.
  package var actsAtOnce: Bool {
    switch self {
    case .statement(.command(.step)), .statement(.command(.run)), .statement(.command(.runUntil)):
      false
    case .statement(.command): true
    default: false
    }
  }

  /// Whether a scenario file can contain the command.
  var isAllowedInScenario: Bool {
    switch self {
    case .statement, .file(.world): true
    case .query, .file, .classroom, .screen, .search: false
    }
  }
}
