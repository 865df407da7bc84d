package import Language
internal import PBFT
internal import Simulation

/// Adds suggestions to two kinds of parse error.
///
/// One is informal wording, which only the interactive prompt accepts. The other is the name of an
/// unknown replica or client.
extension LanguageError {
  package static let suggestionProvider: ScenarioParser.SuggestionProvider = {
    $0.suggestingCanonicalCommand(for: $1, in: $2)
  }

  /// Returns this error with a suggested correction for a scenario line, if one is found.
  ///
  /// The interactive prompt accepts informal wording, but scenario files do not. For such wording,
  /// the standard command is suggested.
  func suggestingCanonicalCommand(for scenarioLine: String, in configuration: Configuration)
    -> LanguageError
  {
    let context: PromptContext = PromptContext(configuration)
    let text: String = ListItem(scenarioLine, in: context)?.text ?? scenarioLine
    // Suggest nothing for a line that already has the standard syntax of a prompt command. Its
    // wording is not the cause of the error.
    guard let interpreter = PromptInterpreter(text, in: context),
      (try? PromptCommand(parsing: scenarioLine, in: context.vocabulary)) == nil
    else { return self }
    var error: LanguageError = addingSettingHint(in: text, context)
    if case .commands(let commands) = interpreter.outcome, commands[0].isAllowedInScenario {
      guard commands.count == 1 else { return multipleCommandsError(for: commands) }
      error = LanguageError(line: line, column: column, problem: problem)
      error.suggestions = [commands[0].text]
    } else if kind == .unknownCommand, column == interpreter.terms[0].token.column,
      let intendedCommand = CommandGuide(meaning: interpreter.terms[0].token.text),
      (commandWords + timelineKeywords).contains(intendedCommand.name)
    {
      (error.closestValidWord, error.expected) = (intendedCommand.name, nil)
      error.suggestions = Array(interpreter.examples(intendedCommand).prefix(1))
    }
    return error
  }

  /// Returns the error for a line that expands to several commands where only one is allowed.
  func multipleCommandsError(for commands: [PromptCommand]) -> LanguageError {
    let lines: [String] = commands.prefix(3).map { "`\($0.text)`" }
    return LanguageError(
      line: line, column: column,
      problem: "this line stands for \(commands.count) commands; write each on its own line: "
        + (lines + (commands.count > 3 ? ["…"] : [])).joined(separator: ", "))
  }

  /// Returns this error with a hint about the cluster setting that would add the unknown replica or
  /// client, if there is such a setting.
  func addingSettingHint(in text: String, _ context: PromptContext) -> LanguageError {
    let vocabulary: Vocabulary = context.vocabulary
    guard kind == .unknownNode, let terms = Term.split(line: text),
      let word = terms.first(where: { $0.token.column == column })?.token.text.lowercased()
    else { return self }
    var error: LanguageError = self
    if word == "admin" || terms.contains(where: { $0.text == "members" }),
      !vocabulary.hasAdministrator
    {
      let supportsReconfiguration: Bool = vocabulary.protocol.hasReconfiguration
      error.problem =
        "reconfiguration needs \(supportsReconfiguration ? "" : "PBFT and ")the setting spare="
      error.suggestions = [
        supportsReconfiguration ? context.clusterSetupCommand(changing: "spare=2") : "world spare=2"
      ]
    } else if let clientIndex = ClientID.names.firstIndex(of: String(word.prefix { $0 != "/" })) {
      error.problem += " (the setting clients=\(clientIndex + 1) adds it)"
    } else if let replica = vocabulary.replicaOutsideCluster(named: word), replica.index < 16,
      !vocabulary.hasAdministrator
    {
      error.problem += " (the setting n=\(replica.index + 1) adds it)"
    }
    return error
  }
}
