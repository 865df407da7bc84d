package import Language
internal import Simulation

/// A parsed command of any kind that the interactive prompt accepts.
package enum PromptCommand: Hashable, Sendable {
  case statement(Scenario.Statement)
  case query(Query)
  case file(FileCommand)
  /// A lesson command such as `answer` or `hint`; the string is the line as it was typed.
  case classroom(ClassroomCommand, String)
  case screen(ScreenCommand)
  case search(SearchCommand)

  /// Parses a line in the canonical syntax, without accepting aliases or informal wordings.
  package init(parsing text: String, in vocabulary: Vocabulary) throws(LanguageError) {
    if Query.isWhyQuery(text) {
      self = .query(try Query(parsing: text, in: vocabulary))
    } else if FileCommand.isFileCommand(text) {
      self = .file(try FileCommand(parsing: text, in: vocabulary))
    } else if ClassroomCommand.isClassroomCommand(text) {
      self = .classroom(try ClassroomCommand(parsing: text), text)
    } else if let command = try ScreenCommand(parsing: text, in: vocabulary) {
      self = .screen(command)
    } else if let command = try SearchCommand(parsing: text, in: vocabulary) {
      self = .search(command)
    } else {
      self = .statement(try Scenario.Statement(parsing: text, in: vocabulary))
    }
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
    return (try? FileCommand(parsing: shortText, in: Vocabulary())) == worldCommand
      ? shortText : worldCommand.text
  }

  /// Whether a scenario file can contain the command.
  var isAllowedInScenario: Bool {
    switch self {
    case .statement, .file(.world): true
    case .query, .file, .classroom, .screen, .search: false
    }
  }
}
