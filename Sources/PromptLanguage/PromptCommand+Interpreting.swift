package import Language
internal import Simulation

/// Reading of whole lines, which may have a list marker, other wordings and several commands.
extension PromptCommand {
  /// Interprets a line that the strict parser rejected with `error`, and returns the commands that
  /// the line means.
  ///
  /// - Throws: An error, with any suggested corrections, if the line is ambiguous or not
  ///   understood.
  package static func interpretInformalLine(
    _ line: String, rejectedWith error: LanguageError, in context: PromptContext
  ) throws(LanguageError) -> [PromptCommand] {
    guard let item = ListItem(line, in: context) else {
      return try interpretParts(of: line, rejectedWith: error, in: context)
    }
    return try interpret(item.text[...], after: item.marker[...], in: context)
  }

  /// Returns the commands of a canonical or informal line that has no list marker.
  ///
  /// The column of an error includes the length of `prefix`.
  package static func interpret(
    _ line: Substring, after prefix: Substring = "", in context: PromptContext
  ) throws(LanguageError) -> [PromptCommand] {
    do throws(LanguageError) {
      do throws(LanguageError) {
        return [try PromptCommand(parsing: String(line), in: context.vocabulary)]
      } catch { return try interpretParts(of: String(line), rejectedWith: error, in: context) }
    } catch {
      var error: LanguageError = error
      error.column += prefix.unicodeScalars.count
      throw error
    }
  }

  /// Returns the commands of one wording, without looking for corrections; nil if it has none.
  package static func commands(meantBy line: String, in context: PromptContext) -> [PromptCommand]?
  {
    if case .commands(let commands)? = PromptInterpreter(line, in: context)?.outcome {
      commands
    } else {
      nil
    }
  }

  /// Returns the commands of a line, with one misspelt word corrected if necessary.
  package static func commands(correcting line: String, in context: PromptContext)
    -> [PromptCommand]?
  {
    do throws(LanguageError) {
      return try interpret(line[...], in: context)
    } catch {
      let corrected: String? = PromptInterpreter(line, in: context)?.correction(error)?.first
      return corrected.flatMap { commands(meantBy: $0, in: context) }
    }
  }

  /// Splits a line at each `;` that is outside quotation marks and comments.
  package static func parts(of line: String) -> [Substring] {
    guard line.utf8.contains(UInt8(ascii: ";")), var parser = try? Parser(line, in: Vocabulary())
    else { return [line[...]] }
    var separatorColumns: Set<Int> = []
    while let token = parser.next {
      parser.skip()
      for (offset, scalar) in token.text.unicodeScalars.enumerated()
      where scalar == ";" && token.kind == .word {
        separatorColumns.insert(token.column + offset)
      }
    }
    var (parts, start): ([Substring], String.Index) = ([], line.startIndex)
    for (column, index) in zip(1..., line.unicodeScalars.indices)
    where separatorColumns.contains(column) {
      parts.append(Substring(line.unicodeScalars[start..<index]))
      start = line.unicodeScalars.index(after: index)
    }
    return parts + [Substring(line.unicodeScalars[start...])]
  }

  /// Reads a line as one wording, or as several that are separated by `;`.
  private static func interpretParts(
    of line: String, rejectedWith error: LanguageError, in context: PromptContext
  ) throws(LanguageError) -> [PromptCommand] {
    let parts: [Substring] = Self.parts(of: line).filter { !TextLines.isBlankOrComment(String($0)) }
    guard parts.count > 1 else { return try interpretWords(line, rejectedWith: error, in: context) }
    let canonical: [PromptCommand] = parts.compactMap {
      try? PromptCommand(parsing: String($0), in: context.vocabulary)
    }
    if canonical.count == parts.count { return canonical }
    // The limit on the length of other wordings applies to the whole line.
    guard Term.split(line: line) != nil else { throw error }
    // A `;` can also be part of one wording, as in `partition R0 R1; R2 R3`.
    if let commands = commands(meantBy: line, in: context) { return commands }
    var (commands, context): ([PromptCommand], PromptContext) = ([], context)
    for part in parts {
      commands += try interpret(part, after: line[..<part.startIndex], in: context)
      if case .file(.world(let configuration)) = commands.last {
        context = PromptContext(configuration)
      }
      context.isStateUnknown = true
    }
    return commands
  }

  private static func interpretWords(
    _ line: String, rejectedWith error: LanguageError, in context: PromptContext
  ) throws(LanguageError) -> [PromptCommand] {
    var knownContext: PromptContext = context
    knownContext.isStateUnknown = false
    guard let interpreter = PromptInterpreter(line, in: knownContext) else {
      // The line may have an unclosed quotation mark. Append a closing one, so that corrections can
      // still be suggested.
      throw PromptInterpreter(line + "\"", in: knownContext)?.addingSuggestions(
        to: error, at: error)
        ?? error
    }
    switch PromptInterpreter(line, in: context)?.outcome {
    case .commands(let commands): return commands
    case .problem(var problem):
      if problem.kind == .dependsOnState {
        problem.suggestions = commands(meantBy: line, in: knownContext)?.prefix(1).map(\.text) ?? []
      }
      throw interpreter.addingSuggestions(to: problem, at: error)
    case .unknown, nil: throw interpreter.addingSuggestions(to: error)
    }
  }
}
