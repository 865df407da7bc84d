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
    /// Whether the line changes the run in plain mode, in a way that the grader cannot follow.
    var needsReview: Bool = false

    var skipsLine: Bool { actions.isEmpty && error == nil }
  }

  /// The numbers of the lines that start like a command other than one that only lets time pass.
  private let linesLikeCommands: [Int]

  /// In a quoted reply, an invalid line with more words than this is taken for the question.
  private static let maxWordsOfQuotedCommand: Int = 5
  private static let headingFields: Set<String> = ["id", "student", "group", "team", "date"]

  init(_ lines: [Submission.WrittenLine]) {
    let keywords: Set<String> = Set(Command.table.keywords)
    linesLikeCommands = lines.filter { line in
      let word: Substring = (ListItem(line.text)?.text ?? line.text).drop { !$0.isLetter }
        .prefix(while: \.isLetter)
      return !["step", "run", "wait", "next", "round", "outcome"].contains(word.lowercased())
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
    let warnings = written.skipping(written.struckOutText, because: "it is struck out")
    return readings(ofTextIn: written, PromptContext(world), searchesSentences: searchesSentences)
      .map { reading in
        var reading = reading
        reading.warnings = warnings + reading.warnings
        return reading
      }
  }

  private func readings(
    ofTextIn written: Submission.WrittenLine, _ context: PromptContext, searchesSentences: Bool
  ) -> [Reading] {
    let line: AnswerLine = AnswerLine(written.text, in: context)
    guard line.text.contains(where: { $0.isLetter || $0.isNumber }),
      !TextLines.isBlankOrComment(line.text)
    else {
      return [
        written.skipped(because: line.comment.isEmpty ? "it has no command" : "it is a comment")
      ]
    }
    // At the prompt, `ID=1234` would be a request.
    if line.text.contains("="),
      Self.headingFields.contains(line.text.prefix(while: \.isLetter).lowercased())
    {
      return [written.skipped(because: "it is a heading")]
    }
    if let jump = Submission.Jump(word: line.text) { return [Reading(actions: [.jump(jump)])] }
    if Submission.Jump.needsSession(line.text) {
      var reading: Reading = written.skipped(because: "only a saved session shows its effect")
      reading.needsReview = true
      return [reading]
    }
    let commands: [PromptCommand] = Self.commands(in: line.text, context)
    if !commands.isEmpty, let actions = try? Submission.Action.actions(of: commands),
      // At the prompt, a heading such as `Outcome` or a student number would be a jump too.
      !actions[0].isJump || line.text.first?.isLowercase == true
    {
      let warnings: [LineWarning] =
        written.skipping(line.marker, because: "it is not part of the command")
        + written.skipping(line.remark + line.comment, because: "it is a comment")
      let others: [[Submission.Action]] = Submission.Action.alternatives(
        to: actions, qualifiedBy: line.marker + " " + line.remark, in: context)
      let readings: [Reading] = ([actions] + others).map {
        Reading(
          actions: $0, warnings: warnings, otherText: line.remark,
          hasLabel: line.marker.contains(":"))
      }
      return readings
        + (couldBeProse(line.text, number: written.number, commands, in: context)
          ? [written.skippedAsProse] : [])
    }
    return readings(
      ofOtherText: line, written, meaning: commands, in: context,
      searchesSentences: searchesSentences)
  }

  private static func commands(in text: String, _ context: PromptContext) -> [PromptCommand] {
    let commands: [PromptCommand]? =
      text.contains(";")
      ? try? PromptCommand.interpret(text[...], in: context)
      : PromptCommand.commands(meantBy: text, in: context)
    return commands ?? []
  }

  /// Returns the readings of a line that is not a command that a submission can run.
  private func readings(
    ofOtherText line: AnswerLine, _ written: Submission.WrittenLine,
    meaning commands: [PromptCommand],
    in context: PromptContext, searchesSentences: Bool
  ) -> [Reading] {
    var prose: Reading = written.skippedAsProse
    prose.otherText = line.text
    let actions: [Submission.Action] =
      searchesSentences ? Submission.Action.actions(within: line.text, in: context) : []
    func interpreted(as actions: [Submission.Action]) -> [Reading] {
      let commands: String = actions.map(\.text).joined(separator: "; ")
      let note: LineWarning = LineWarning(
        line: written.number, text: "read `\(line.text.excerpt)` as `\(commands.excerpt)`")
      return actions.isEmpty ? [] : [Reading(actions: actions, warnings: [note])]
    }
    let embedded: [Reading] = interpreted(as: actions)
    let isQuoted: Bool = line.marker.contains(">")
    let isLong: Bool = line.text.split(separator: " ").count > Self.maxWordsOfQuotedCommand
    switch LineKind(of: line.text, meaning: commands.first, in: context) {
    case .forbidden: return [Self.error(in: line.text, context)]
    case .display where commands.count > 1: return [Self.error(in: line.text, context)] + embedded
    case .display:
      var display: Reading = written.skipped(because: "it does not change the cluster")
      // A sentence can start with `why`, and `R3` can be meant as the answer rather than `focus R3`.
      let isCanonical: Bool =
        (try? PromptCommand(parsing: line.text, in: context.vocabulary)) != nil
      if commands.isEmpty ? isLong : !isCanonical && LineKind.namesReplica(line.text) {
        display.otherText = prose.otherText
      }
      return [display] + (commands.isEmpty ? embedded : [])
    case .playback:
      return [written.skipped(because: "it has no duration; to wait, write for example `run 1s`")]
        + embedded
    case .prose where isQuoted, .doubtful where isQuoted && isLong:
      prose.warnings = written.skipping(written.text, because: "it is quoted text")
      return [prose] + embedded
    case .doubtful where !line.text.hasSuffix(":"):
      var invalid: Reading = Self.error(in: line.text, context)
      invalid.otherText = prose.otherText
      // One capitalised word beside other commands, such as `Neal`, is no misspelt `heal`.
      let isName: Bool =
        line.text.first?.isUppercase == true && line.text.allSatisfy(\.isLetter)
        && linesLikeCommands.contains { $0 != written.number }
      let corrected: [Submission.Action] =
        searchesSentences && !isName
        ? Submission.Action.actions(correcting: line.text, in: context) : []
      prose.warnings = written.skipping(written.text, because: "it is not a valid command")
      return [invalid] + interpreted(as: corrected) + embedded + [prose]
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
    }
    return PromptCommand.parts(of: text).map { .init(number: written.number, text: String($0)) }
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

extension Submission.WrittenLine {
  var skippedAsProse: AnswerReader.Reading {
    skipped(because: "it looks like a name, a heading or a remark")
  }

  fileprivate func skipped(because reason: String) -> AnswerReader.Reading {
    AnswerReader.Reading(warnings: skipping(text, because: reason))
  }

  /// Returns the warning for a skipped part of the line, unless that part is empty.
  fileprivate func skipping(_ part: String, because reason: String) -> [LineWarning] {
    part.isEmpty
      ? [] : [LineWarning(line: number, text: "skipped `\(part.excerpt)`, because \(reason)")]
  }
}

extension String {
  /// The start of a student's line, for a report.
  var excerpt: String {
    let scalars: String.UnicodeScalarView = trimmed.unicodeScalars
    return String(scalars.prefix(60)) + (scalars.count > 60 ? "…" : "")
  }
}
