internal import Language
internal import PBFT
internal import Simulation

/// Suggests valid commands when the prompt rejects the user's input.
extension PromptInterpreter {
  /// Adds suggestions to the error for an informally worded command.
  ///
  /// The error's position is copied from `strictError`, which comes from parsing the input exactly
  /// as typed.
  func addingSuggestions(to problem: LanguageError, at strictError: LanguageError) -> LanguageError
  {
    var error: LanguageError = problem
    (error.line, error.column) = (strictError.line, strictError.column)
    // The error may be about a rewritten form of the user's line. In that case, do not offer to
    // correct a word that the user may never have typed.
    if problem.closestValidWord != strictError.closestValidWord { error.closestValidWord = nil }
    error.suggestions = error.suggestions.compactMap(validatedLine)
    if error.suggestions.isEmpty {
      error.suggestions = correction(strictError) ?? examples(firstHelpEntry)
    }
    return error
  }

  /// Adds suggestions to a parse error that has none.
  ///
  /// Suggests a corrected line if one is found, or otherwise examples of the command that the user
  /// probably meant.
  func addingSuggestions(to strictError: LanguageError) -> LanguageError {
    var error: LanguageError = strictError.addingSettingHint(in: line, context)
    guard error.suggestions.isEmpty else { return error }
    guard error.kind == .unknownCommand else {
      error.suggestions = correction(error) ?? examples(firstHelpEntry)
      return error
    }
    error.expected = nil
    let firstToken: Token = terms[0].token
    // If the first word is a known command or alias, do not treat it as a typo.
    if let helpEntry = helpEntry(at: 0) {
      if terms.count > 1 {
        error.problem = "\(firstToken.quotedExcerpt) does not take these arguments"
      }
      error.closestValidWord = helpEntry.name == firstToken.text.lowercased() ? nil : helpEntry.name
      error.suggestions = examples(helpEntry)
      return error
    }
    for token in terms.filter(\.startsToken).prefix(3).map(\.token) {
      guard let verb = CommandGuide.closestCommandName(to: token.text) else { continue }
      let spellingError: LanguageError = LanguageError(
        line: error.line, column: token.column, problem: "unknown command \(token.quotedExcerpt)",
        closestValidWord: verb)
      guard let correctedLines = correction(spellingError) else { continue }
      error = spellingError
      error.suggestions = correctedLines
      return error
    }
    if firstHelpEntry == nil, let conditionFailure = conditionError { return conditionFailure }
    let likelyCommand: CommandGuide? =
      firstHelpEntry
      ?? nearestWord(
        to: firstToken.text, among: CommandGuide.all.map(\.name).filter { $0.count > 2 }
      )
      .flatMap(CommandGuide.init(meaning:))
    error.closestValidWord = likelyCommand?.name
    error.suggestions = examples(likelyCommand)
    return error
  }

  /// The error from parsing the line as a condition, such as `R1 prepared 2`.
  ///
  /// It is nil if the line is a valid condition or does not start like one.
  private var conditionError: LanguageError? {
    do throws(LanguageError) {
      _ = try Condition(parsing: line, in: context.vocabulary)
      return nil
    } catch {
      let firstToken: Token = terms[0].token
      guard error.column > firstToken.column || context.vocabulary.looksLikeReplica(firstToken.text)
      else {
        return nil
      }
      var error: LanguageError = error
      error.suggestions = correction(error) ?? examples(nil)
      return error
    }
  }

  /// Returns the line if it can be interpreted as commands, and otherwise nil.
  ///
  /// A single command is returned in canonical form.
  private func validatedLine(_ line: String) -> String? {
    guard case .commands(let commands)? = PromptInterpreter(line, in: context)?.outcome else {
      return nil
    }
    return commands.count == 1 ? commands[0].text : line
  }

  /// Returns the line with the error's suggested word substituted, if that makes it valid.
  func correction(_ error: LanguageError) -> [String]? {
    guard let suggestedWord = error.closestValidWord,
      let token = terms.first(where: { $0.token.column == error.column })?.token
    else { return nil }
    let scalars: String.UnicodeScalarView = line.unicodeScalars
    let prefix: String = String(scalars.prefix(token.column - 1))
    let rest: Substring.UnicodeScalarView = scalars.dropFirst(token.column - 1)
    // First replace only the token with the suggested word. If that fails, replace everything up to
    // the next space, because a typo such as `1,5s` is several tokens.
    return [rest.dropFirst(token.text.unicodeScalars.count), rest.drop { $0 != " " }].lazy
      .compactMap { validatedLine(prefix + suggestedWord + String($0)) }.first.map { [$0] }
  }

  /// The help entry for the first word in the line that is a command name or alias.
  private var firstHelpEntry: CommandGuide? { terms.indices.lazy.compactMap(helpEntry(at:)).first }

  /// Returns the help entry for the longest command name or alias that begins at `terms[start]`.
  private func helpEntry(at start: Int) -> CommandGuide? {
    guard terms[start].startsToken else { return nil }
    for end in (start..<min(start + 3, terms.count)).reversed() {
      let word: String = terms[start...end].map(\.text).joined()
      // A single letter counts as a command only if it is the whole first token. Otherwise the `R`
      // of `R0` would be mistaken for a command.
      guard word.count > 1 || terms[start].token.text.count == 1 && start == 0 else { continue }
      if let helpEntry = CommandGuide(meaning: word) { return helpEntry }
    }
    return nil
  }

  /// Returns up to two examples of a command, or `help commands` if there are none.
  ///
  /// Where possible, the examples use the replica that the user's line mentions.
  func examples(_ helpEntry: CommandGuide?) -> [String] {
    var context: PromptContext = context
    let replicas: [String] = context.vocabulary.replicas.map(\.description)
    context.mentionedReplica = terms.indices.lazy.flatMap { matcher.matches(of: "NAMED", at: $0) }
      .flatMap(\.values).first(where: replicas.contains)
    let lines: [String] = helpEntry?.examples(in: context) ?? []
    return lines.isEmpty ? ["help commands"] : Array(lines.prefix(2))
  }
}
