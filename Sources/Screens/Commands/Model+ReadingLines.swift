internal import Language
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// Finds out what a line at the screen's prompt means.
extension Model {
  /// The maximum length of an input line in UTF-8 bytes.
  ///
  /// It leaves room for a command with the longest possible file path.
  private static let maxLineLength: Int = 10_000

  static func checkLength(of line: String) throws(InputRefusal) {
    guard line.utf8.count <= maxLineLength else {
      throw .line("the line has \(line.utf8.count) bytes, but the limit is \(maxLineLength)")
    }
  }

  /// Reads a line as a shared word, a command, the name of a key or another wording, in that order.
  mutating func execute(line: String) throws(InputRefusal) -> UpdateEffect {
    if let effect = try executeSharedWord(line) { return effect }
    if let number = stopNumber(in: line) {
      try goTo(stopNumber: number)
      return .none
    }
    let command: PromptCommand
    do throws(LanguageError) {
      command = try PromptCommand(parsing: line, in: Vocabulary(world.configuration))
    } catch {
      // The line is not a command, but it may name a key binding. Exclude the Space key's binding,
      // whose name is `run`. Space can advance a lesson, whereas typing `run` should run
      // the simulation.
      if let binding = bindingWithoutCommand(line), binding.action != .continueOrPause {
        return try perform(binding, typed: line)
      }
      return try executeWithLenientParsing(line, rejectedWith: error)
    }
    return try execute([command])
  }

  /// Reads `stop 2` in a lesson, where the number is a stop's, and not that of a replica to crash.
  func stopNumber(in line: String) -> Int? {
    let words = line.lowercasedWords
    guard lesson?.isTaught == true, words.count == 2, words[0] == "stop" else { return nil }
    return Int(words[1])
  }

  private mutating func goTo(stopNumber number: Int) throws(InputRefusal) {
    let count = lesson?.stopCount ?? 0
    guard number >= 1, number <= count else {
      throw .line("there is no stop \(number); this lesson has \(pluralised(count, "stop"))")
    }
    returnToTab()
    try goTo(stop: number - 1)
  }

  /// Performs the action of a key binding whose name the user typed.
  ///
  /// If the name is ambiguous, such as `status`, a notice suggests the command that the user may
  /// have wanted.
  private mutating func perform(_ binding: KeyBinding, typed line: String) throws(InputRefusal)
    -> UpdateEffect
  {
    guard let suggestion = Self.hintsForAmbiguousNames[line.lowercased().filter(\.isLetter)] else {
      return try closePromptAndPerform(binding.action)
    }
    do throws(InputRefusal) {
      let effect = try closePromptAndPerform(binding.action)
      appendNotice(suggestion)
      return effect
    } catch {
      notice = Notice("\(suggestion); \(error.reason)", .lasting)
      return .none
    }
  }

  private static let hintsForAmbiguousNames: [String: String] = [
    "status": "`where` shows the cluster's status",
    "viewchange": "`force view change` starts a view change",
  ]

  /// Tries to interpret and execute a line that the strict command parser rejected.
  private mutating func executeWithLenientParsing(
    _ line: String, rejectedWith rejection: LanguageError
  ) throws(InputRefusal) -> UpdateEffect {
    if isAnswerWithoutKeyword(line) { return try execute(line: "answer \(line)") }
    let commands: [PromptCommand]
    do throws(LanguageError) {
      commands = try PromptCommand.interpretInformalLine(
        line, rejectedWith: rejection, in: promptContext)
    } catch {
      // The line may be the name of a key binding from the settings file, such as `run back`.
      if let binding = keyBinding(named: String(line.trimmingPrefix("toggle "))),
        binding.command == nil || binding.group == .playback
      {
        return try perform(binding, typed: line)
      }
      try answerWordOfPlainMode(line, rejectedWith: error)
      return .none
    }
    guard commands.count == 1 || commands.allSatisfy(\.actsAtOnce) else {
      return runInOrder(commands.map(\.text))
    }
    return try execute(interpreted: commands)
  }

  /// Executes commands, and begins the notice or the refusal with them, to show how a line was read.
  private mutating func execute(interpreted commands: [PromptCommand])
    throws(InputRefusal) -> UpdateEffect
  {
    // The reply to `expect` states the condition anyway.
    if case .statement(.expect) = commands[0] { return try execute(commands) }
    let reading = Self.canonicalText(of: commands)
    let effect: UpdateEffect
    do throws(InputRefusal) { effect = try execute(commands) } catch {
      if case .syntax = error { throw error }
      throw isPromptOpen
        ? .line("\(reading): \(error.reason)") : InputRefusal(error.reason.introduced(by: reading))
    }
    notice = notice ?? Notice(reading)
    notice?.introduce(by: reading)
    return effect
  }

  /// Returns whether the line answers the current quiz question without the `answer` keyword, such
  /// as `3` for `answer 3`.
  ///
  /// Answers that are words or digests need the keyword, because they could be mistaken for
  /// commands.
  func isAnswerWithoutKeyword(_ line: String) -> Bool {
    guard let activeQuiz, !activeQuiz.isRevealed, !line.isEmpty else { return false }
    if Int(line) != nil { return true }
    return activeQuiz.question.answerKind != .word
      && activeQuiz.question.answerKind != .digest
      && CommandWord([line]) == nil
      && (try? activeQuiz.question.studentAnswer(
        parsing: line, in: Vocabulary(world.configuration)))
        != nil
  }

  var promptContext: PromptContext {
    var context: PromptContext = PromptContext(world)
    context.currentTabName = tab.hyphenatedTitle
    return context
  }

  /// Returns the commands of one input line in their standard spelling, with a repeat count if they
  /// are all the same.
  static func canonicalText(of commands: [PromptCommand]) -> String {
    commands.count > 1 && Set(commands).count == 1
      ? "\(commands[0].text) (\(commands.count) times)"
      : commands.map(\.text).joined(separator: "; ")
  }
}
