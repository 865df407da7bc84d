internal import Language
internal import Simulation

/// Translates an informally typed line, such as `kill the primary`, into canonical commands.
///
/// Every translation is parsed by the strict grammar, so an informal line can do nothing that a
/// canonical command cannot.
struct PromptInterpreter {
  enum Interpretation {
    case commands([PromptCommand])
    /// The line is recognised, but is ambiguous, is incomplete or has an invalid value.
    case problem(LanguageError)
    case unknown
  }

  let line: String
  /// The line, split into words, numbers and punctuation marks.
  let terms: [Term]
  let context: PromptContext

  /// Creates an interpreter; nil if the line is empty, too long, or cannot be split into tokens.
  init?(_ line: String, in context: PromptContext) {
    guard let terms = Term.split(line: line), !terms.isEmpty else { return nil }
    (self.line, self.terms, self.context) = (line, terms, context)
  }

  var matcher: PatternMatcher { PatternMatcher(line: line, terms: terms, context: context) }

  var outcome: Interpretation {
    if let command = try? PromptCommand(parsing: line, in: context.vocabulary) {
      return .commands([command])
    }
    // Treat a line that is just a condition as an assertion. For example, `R0 crashed` means
    // `expect R0 crashed`, and must not be mistaken for a command to crash R0.
    if let condition = try? Condition(parsing: line, in: context.vocabulary) {
      return .commands([.statement(.expect(condition))])
    }
    for phrasing in Phrasing.all {
      guard let (meaning, slots) = matcher.firstMatch(of: phrasing) else { continue }
      switch meaning {
      case .commands(let template): return parse(context.expand(template, slots))
      case .settings(let template):
        return parse(context.expand(template, slots).map(context.clusterSetupCommand))
      case .error(let problem, let template):
        var error: LanguageError = LanguageError(line: 1, column: 1, problem: problem)
        error.suggestions = context.expand(template, slots)
        return .problem(error.withKind(.unclearWording))
      }
    }
    let command = (try? parseLeniently(line)) ?? commandEndingInIfAny
    return command.map { .commands([$0]) } ?? .unknown
  }

  /// The command for a wording that is followed by `if any`, such as `drop COMMIT if any`.
  ///
  /// The result is nil unless the wording means one command that can take this ending.
  private var commandEndingInIfAny: PromptCommand? {
    let ending = terms.suffix(2)
    guard ending.map(\.text) == ["if", "any"], let column = ending.first?.token.column else {
      return nil
    }
    let wording = String(line.unicodeScalars.prefix(column - 1))
    guard let commands = PromptCommand.commands(meantBy: wording, in: context), commands.count == 1
    else { return nil }
    return try? PromptCommand(parsing: commands[0].text + " if any", in: context.vocabulary)
  }

  private func parse(_ lines: [String]) -> Interpretation {
    guard !lines.contains(where: { $0.contains(PromptContext.unknownValue) }) else {
      return .problem(
        LanguageError(
          line: 1, column: 1,
          problem: "this wording depends on the cluster's state, so a file or `;` cannot use it"
        ).withKind(.dependsOnState))
    }
    var commands: [PromptCommand] = []
    for line in lines {
      do throws(LanguageError) {
        commands.append(try parseLeniently(line))
      } catch {
        return .problem(error.addingSettingHint(in: line, context))
      }
    }
    return ambiguity(of: commands).map { .problem($0.withKind(.unclearWording)) }
      ?? .commands(commands)
  }

  /// The maximum number of rewrites, such as `primary` to `R0`, in one line.
  private static let maxArgumentRewrites: Int = 12

  /// Parses a line that may contain informal names or times.
  ///
  /// For example, `watch primary view` is rewritten as `watch R0 view`. An argument is rewritten
  /// only if the parser rejects it, so quoted text and the data in a client's request stay as
  /// typed.
  private func parseLeniently(_ line: String) throws(LanguageError) -> PromptCommand {
    var line: String = line
    for _ in 0..<Self.maxArgumentRewrites {
      do throws(LanguageError) {
        return try PromptCommand(parsing: line, in: context.vocabulary)
      } catch {
        guard let rewrittenLine = rewriteArgument(in: line, at: error.column) else { throw error }
        line = rewrittenLine
      }
    }
    return try PromptCommand(parsing: line, in: context.vocabulary)
  }

  /// Returns the line with the informal argument at `column` replaced, such as `primary` by `R0`.
  ///
  /// Returns nil if no replacement fixes the parse error at that column.
  private func rewriteArgument(in line: String, at column: Int) -> String? {
    guard let terms = Term.split(line: line),
      let start = terms.firstIndex(where: { $0.token.column == column })
    else { return nil }
    let matcher: PatternMatcher = PatternMatcher(
      line: line, terms: terms, context: context, ignoredWords: ["the"])
    let scalars: String.UnicodeScalarView = line.unicodeScalars
    for (values, end) in matcher.matches(of: "RESPELT", at: start) {
      guard end == terms.count || terms[end].startsToken else { continue }
      let suffixOffset: Int = end < terms.count ? terms[end].token.column - 1 : scalars.count
      let rewrittenLine: String =
        String(scalars.prefix(column - 1)) + values[0] + " "
        + String(scalars.dropFirst(suffixOffset))
      do throws(LanguageError) {
        _ = try PromptCommand(parsing: rewrittenLine, in: context.vocabulary)
        return rewrittenLine
      } catch {
        if error.column > column { return rewrittenLine }
      }
    }
    return nil
  }
}
