package import Language
internal import PBFT
internal import Simulation

/// The prompt's wordings in scenario files.
extension Scenario {
  /// Parses a file that a user wrote, whose lines may be in any wording that has a fixed meaning.
  package init(reading text: String) throws(LanguageError) {
    try self.init(parsing: text, translating: ScenarioParser.promptWordings)
  }
}

extension ScenarioParser {
  package static let promptWordings: Translator = { translate($0, rejectedWith: $1, in: $2) }

  private static func translate(
    _ line: String, rejectedWith rejection: LanguageError, in configuration: Configuration
  ) -> Result<[String], LanguageError> {
    var context: PromptContext = PromptContext(configuration)
    let parts: [Substring] = PromptCommand.parts(of: ListItem(line, in: context)?.text ?? line)
    // In a file, a word such as `stop` keeps the meaning that it has in lessons.
    let keyword: Token? = parts.compactMap { try? Parser(String($0), in: context.vocabulary).next }
      .first(where: isFileOnlyKeyword)
    if let keyword {
      let command: String = String(line.dropFirst("solution ".count))
      if line.lowercased().hasPrefix("solution "), !command.lowercased().contains("solution"),
        case .success(let lines) = translate(command, rejectedWith: rejection, in: configuration)
      {
        return .success(lines.map { "solution " + $0 })
      }
      let sharedLineError: LanguageError = LanguageError(
        line: rejection.line, column: 1, problem: "`\(keyword.text)` needs a line of its own")
      return .failure(
        parts.count > 1 && !line.hasPrefix(keyword.text)
          ? sharedLineError : rejection.addingSettingHint(in: line, context))
    }
    context.isStateUnknown = true
    do throws(LanguageError) {
      let commands: [PromptCommand] =
        if let command = try? PromptCommand(parsing: line, in: context.vocabulary) {
          [command]
        } else {
          try PromptCommand.interpretInformalLine(line, rejectedWith: rejection, in: context)
        }
      guard let command = commands.first(where: { !$0.isAllowedInScenario }) else {
        return .success(commands.map(\.text))
      }
      return .failure(
        LanguageError(
          line: rejection.line, column: 1,
          problem: "`\(command.text)` works at the prompt, but not in a file"))
    } catch {
      var error: LanguageError = error
      error.line = rejection.line
      error.suggestions.removeAll {
        (try? PromptCommand(parsing: $0, in: context.vocabulary))?.isAllowedInScenario != true
      }
      return .failure(
        error.addsInformation(to: rejection)
          ? error : rejection.addingSettingHint(in: line, context))
    }
  }
}

extension LanguageError {
  /// Returns whether this error from the prompt says more than the one from a file's parser.
  fileprivate func addsInformation(to rejection: LanguageError) -> Bool {
    guard kind != .dependsOnState, column == rejection.column else { return true }
    guard rejection.kind == .unknownCommand else {
      return kind == .unclearWording && !suggestions.isEmpty
    }
    // The parser of a file knows keywords that the prompt lacks, such as `title`.
    let isMisspeltFileKeyword: Bool =
      closestValidWord == nil
      && rejection.closestValidWord.map { CommandGuide(meaning: $0)?.name != $0 } == true
    return !suggestions.isEmpty && !isMisspeltFileKeyword
  }
}
