internal import Language
internal import PBFT
internal import PromptLanguage
internal import Simulation

/// Finds the ways in which a line of a written answer can be read: as commands, or as other text.
struct AnswerReader {
  /// One way to read a line; without actions or an error, the line is skipped.
  struct Reading {
    var actions: [Submission.Action] = []
    /// Why the line is an invalid command, which ends the submission.
    var error: String?
    /// The text that is skipped, and why.
    var warnings: [LineWarning] = []
    /// The part of the line that was not understood, such as a remark, a name or a sentence.
    var otherText: String = ""
    /// Whether the commands follow a label such as `Final answer:`.
    var hasLabel: Bool = false
  }

  /// How many lines are read without running them, which is slow for other text.
  static let maxOutlineLines: Int = 100

  /// The numbers of the lines that start like a command other than `step` and `run`.
  private let linesLikeCommands: [Int]

  /// In a quoted reply, an invalid line with more words than this is taken for the question.
  private static let maxWordsOfQuotedCommand: Int = 5
  private static let headingFields: Set<String> = ["id", "student", "group", "team", "date"]

  init(_ lines: [Submission.WrittenLine]) {
    let keywords: Set<String> = Set(Command.table.keywords)
    linesLikeCommands = lines.filter { line in
      let word: Substring = (ListItem(line.text)?.text ?? line.text).drop { !$0.isLetter }
        .prefix(while: \.isLetter)
      return !["step", "run", "wait"].contains(word.lowercased())
        && (word.first?.isLowercase == true || keywords.contains(word.lowercased())
          || LineKind.namesReplica(line.text))
    }.map(\.number)
  }

  /// Returns the readings of a line in the cluster's present state, the likeliest first.
  ///
  /// A line whose meaning is certain has only one. Commands within a sentence are never the
  /// likeliest reading, and are slow to find.
  func readings(of written: Submission.WrittenLine, in world: World, searchesSentences: Bool = true)
    -> [Reading]
  {
    let context: PromptContext = PromptContext(world)
    let line: AnswerLine = AnswerLine(written.text, in: context)
    func skipping(_ text: String, because reason: String) -> [LineWarning] {
      text.isEmpty
        ? []
        : [LineWarning(line: written.number, text: "skipped `\(text.excerpt)`, because \(reason)")]
    }
    func skipped(because reason: String) -> Reading {
      Reading(warnings: skipping(written.text, because: reason))
    }
    guard line.text.contains(where: { $0.isLetter || $0.isNumber }),
      !TextLines.isBlankOrComment(line.text)
    else {
      return [skipped(because: line.remark.isEmpty ? "it has no command" : "it is a comment")]
    }
    if written.text.trimmed.hasPrefix("~~"), written.text.trimmed.hasSuffix("~~") {
      return [skipped(because: "it is struck out")]
    }
    // At the prompt, `ID=1234` would be a request.
    if line.text.contains("="),
      Self.headingFields.contains(line.text.prefix(while: \.isLetter).lowercased())
    {
      return [skipped(because: "it is a heading")]
    }
    var prose: Reading = skipped(because: "it looks like a name, a heading or a remark")
    prose.otherText = line.text + line.remark
    let commands: [PromptCommand] =
      (line.text.contains(";")
        ? try? PromptCommand.interpret(line.text[...], in: context)
        : PromptCommand.commands(meantBy: line.text, in: context)) ?? []
    if !commands.isEmpty, let actions = try? Submission.Action.actions(of: commands) {
      let warnings: [LineWarning] =
        skipping(line.marker, because: "it is not part of the command")
        + skipping(line.remark, because: "it is a comment")
      let others: [[Submission.Action]] = Submission.Action.alternatives(
        to: actions, qualifiedBy: line.marker + " " + line.remark, in: context)
      let readings: [Reading] = ([actions] + others).map {
        Reading(
          actions: $0, warnings: warnings, otherText: line.remark,
          hasLabel: line.marker.contains(":"))
      }
      return readings
        + (couldBeProse(line.text, number: written.number, commands, in: context) ? [prose] : [])
    }

    let actions: [Submission.Action] =
      searchesSentences ? Submission.Action.actions(within: line.text, in: context) : []
    let note: LineWarning = LineWarning(
      line: written.number, text: "ran only the commands in `\(line.text.excerpt)`")
    let embedded: [Reading] = actions.isEmpty ? [] : [Reading(actions: actions, warnings: [note])]
    let isQuoted: Bool = line.marker.contains(">")
    let isLong: Bool = line.text.split(separator: " ").count > Self.maxWordsOfQuotedCommand
    switch LineKind(of: line.text, meaning: commands.first, in: context) {
    case .forbidden: return [Self.error(in: line.text, context)]
    case .display where commands.count > 1: return [Self.error(in: line.text, context)] + embedded
    case .display:
      var display: Reading = skipped(because: "it does not change the cluster")
      // A sentence can start with `why`, and `R3` can be meant as the answer rather than `focus R3`.
      let isCanonical: Bool =
        (try? PromptCommand(parsing: line.text, in: context.vocabulary)) != nil
      if commands.isEmpty ? isLong : !isCanonical && LineKind.namesReplica(line.text) {
        display.otherText = prose.otherText
      }
      return [display] + (commands.isEmpty ? embedded : [])
    case .playback:
      return [skipped(because: "it has no duration; to wait, write for example `run 1s`")]
        + embedded
    case .prose where isQuoted, .doubtful where isQuoted && isLong:
      prose.warnings = skipping(written.text, because: "it is quoted text")
      return [prose] + embedded
    case .doubtful where !line.text.hasSuffix(":"):
      var invalid: Reading = Self.error(in: line.text, context)
      invalid.otherText = prose.otherText
      return [invalid] + embedded + [prose]
    case .prose, .doubtful: return [prose] + embedded
    }
  }

  /// Returns the reading of a line as a command that is invalid, or that no submission may use.
  private static func error(in text: String, _ context: PromptContext) -> Reading {
    do throws(LanguageError) {
      return Reading(
        actions: try Submission.Action.actions(of: PromptCommand.interpret(text[...], in: context)))
    } catch { return Reading(error: error.message) }
  }

  /// Splits a line such as `crash R0; recover R0`, whose later commands depend on the earlier ones.
  static func separatingDependentCommands(of written: Submission.WrittenLine, in world: World)
    -> [Submission.WrittenLine]
  {
    guard written.text.contains(";") else { return [written] }
    let context: PromptContext = PromptContext(world)
    let text: String = AnswerLine(written.text, in: context).text
    do throws(LanguageError) {
      _ = try PromptCommand.interpret(text[...], in: context)
      return [written]
    } catch {
      guard error.kind == .dependsOnState else { return [written] }
      return PromptCommand.parts(of: text).map { .init(number: written.number, text: String($0)) }
    }
  }

  /// Returns whether a valid wording could be a name or a heading, like `Del Rio` or `Step 1`.
  private func couldBeProse(
    _ text: String, number: Int, _ commands: [PromptCommand], in context: PromptContext
  ) -> Bool {
    let isCapitalised: Bool = text.first?.isUppercase == true
    let hasOtherCommands: Bool = linesLikeCommands.contains { $0 != number }
    if case .statement(.historyCommand) = commands[0] { return isCapitalised && hasOtherCommands }
    guard (try? Command(parsing: text, in: context.vocabulary)) == nil,
      !text.contains(where: \.isNumber),
      !text.split(separator: " ").contains(where: { ClientID.names.contains(String($0)) })
    else { return false }
    if case .statement(.command(.request)) = commands[0],
      text.split(separator: " ").allSatisfy({ $0.count > 1 })
    {
      return true
    }
    return isCapitalised && hasOtherCommands
  }
}

extension String {
  /// The start of a student's line, for a report.
  var excerpt: String {
    let scalars: String.UnicodeScalarView = trimmed.unicodeScalars
    return String(scalars.prefix(60)) + (scalars.count > 60 ? "…" : "")
  }
}
