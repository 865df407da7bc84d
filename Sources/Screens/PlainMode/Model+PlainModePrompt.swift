internal import Cells
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Questions
internal import Scenarios
internal import Simulation

/// Executes the command language in plain mode, and prints what each command has done.
extension Model {
  /// Executes a command or evaluates a condition, and prints the result; prints an error if the
  /// line is neither.
  mutating func executeAndPrint(_ line: String, _ printLine: (String) -> Void) throws(InputRefusal)
    -> UpdateEffect
  {
    let command: PromptCommand
    do throws(LanguageError) {
      command = try PromptCommand(parsing: line, in: Vocabulary(world.configuration))
    } catch {
      return try interpretAndPrint(line, rejectedWith: error, printLine)
    }
    return try executeAndPrint(command, printLine)
  }

  private mutating func interpretAndPrint(
    _ line: String, rejectedWith rejection: LanguageError, _ printLine: (String) -> Void
  ) throws(InputRefusal) -> UpdateEffect {
    if let condition = try? Condition(parsing: line, in: Vocabulary(world.configuration)) {
      printTruthValue(of: condition, printLine)
      return .none
    }
    guard stopNumber(in: line) == nil else {
      throw InputRefusal("Enter and `previous` go from stop to stop; `crash` stops a replica")
    }
    let commands: [PromptCommand]
    do throws(LanguageError) {
      commands = try PromptCommand.interpretInformalLine(
        line, rejectedWith: rejection, in: promptContext)
    } catch {
      printError(error, in: line, printLine)
      return .none
    }
    return try executeAndPrint(interpreted: commands, printLine)
  }

  /// Translates informal input into commands, such as `select R1` into `focus R1`; returns nil if
  /// the line cannot be understood.
  func commands(fromInformalLine line: String) -> [PromptCommand]? {
    try? PromptCommand.interpretInformalLine(
      line, rejectedWith: LanguageError(line: 1, column: 1, problem: ""), in: promptContext)
  }

  /// Tells the user how their input was interpreted (`read as: …`), and then executes the commands.
  mutating func executeAndPrint(
    interpreted commands: [PromptCommand], _ printLine: (String) -> Void
  ) throws(InputRefusal)
    -> UpdateEffect
  {
    printLine("read as: \(Self.canonicalText(of: commands))")
    guard commands.count > 1 else { return try executeAndPrint(commands[0], printLine) }
    guard commands.allSatisfy(\.actsAtOnce) else {
      return try executeAndPrintInOrder(commands, printLine)
    }
    return try submitAndPrintSteps(commands, printLine)
  }

  /// Executes commands until one fails, or needs the caller to act, as `save` does.
  private mutating func executeAndPrintInOrder(
    _ commands: [PromptCommand], _ printLine: (String) -> Void
  ) throws(InputRefusal) -> UpdateEffect {
    for (index, command) in commands.enumerated() {
      if let notice, index > 0 { printLine(notice.text) }
      notice = nil
      let remaining = Array(commands[(index + 1)...])
      guard !remaining.isEmpty else { return try executeAndPrint(command, printLine) }
      let note = "skipped: \(Self.canonicalText(of: remaining))"
      let effect: UpdateEffect
      do throws(InputRefusal) {
        effect = try executeAndPrint(command, printLine)
        // Unlike an outcome, a search needs the caller's clock.
        if workQueue.outcome != nil { try finishJobAndPrint(output: printLine) }
      } catch {
        throw InputRefusal("\(error.reason); \(note)")
      }
      guard effect != .none || isWorking else { continue }
      printLine("\(note), because `\(command.text)` must be last on its line")
      return effect
    }
    return .none
  }

  mutating func executeAndPrint(_ command: PromptCommand, _ printLine: (String) -> Void)
    throws(InputRefusal)
    -> UpdateEffect
  {
    switch command {
    case .query(let query):
      answerWithEvidence(query).forEach(printLine)
      return .none
    case .search(.outcome) where presentation.isPlayingLessonAnswer:
      defer { roundLines.forEach(printLine) }
      return try submit([command])
    case .file, .search: return try submit([command])
    case .screen(let command): return try executeAndPrint(command, printLine)
    case .classroom(.continueLesson, _) where lesson == nil:
      return try executeAndPrint(ScreenCommand.withoutArguments(.play), printLine)
    case .classroom(let command, let line):
      return try executeAndPrint(command, typedAs: line, printLine)
    case .statement(.historyCommand(.next(.round))), .statement(.historyCommand(.previous(.round))):
      let effect: UpdateEffect = try submit([command])
      let lines = shownRound == nil ? [positionText] : roundLines
      lines.forEach(printLine)
      return effect
    case .statement(.historyCommand(.goTo(let step, let branch))):
      return try goAndPrintPosition(.goTo(step: step, branch: branch), printLine)
    case .statement(.lesson(.show(let tabSelection))):
      let effect: UpdateEffect = try submit([command])
      guard let shownTab = Tab(tabSelection) else { return effect }
      return try perform(.tab, [shownTab.stableName], printLine)
    case .statement:
      let oldStatus: String = assignmentStatusText
      let effect: UpdateEffect = try submitAndPrintSteps([command], printLine)
      // Omit a status message that only repeats the command, because the printed events already
      // confirm it.
      if notice?.repeatsEvent ?? false { notice = nil }
      let newStatus: String = assignmentStatusText
      let isWorthPrinting: Bool = notice == nil || gradedAttempt?.restrictionViolation != nil
      if isWorthPrinting, newStatus != oldStatus, !newStatus.isEmpty { printLine("# \(newStatus)") }
      return effect
    }
  }

  private var assignmentStatusText: String {
    LessonDrawing(scene: Scene(plainModeModel)).assignmentStatusText
  }

  /// On an outcome, `why` first gives the evidence for its reason.
  private mutating func answerWithEvidence(_ query: Query) -> [String] {
    let evidence: [String] =
      (query == .pendingRequests && shownOutcome?.isCurrent(in: history) == true
      ? shownOutcome?.evidence ?? [] : [])
      .flatMap { [$0.heading] + $0.lines.map { "  " + $0 } }.map(\.escapingControlCharacters)
    return evidence + (evidence.isEmpty || world.hasWaitingRequest(of: nil) ? answer(query) : [])
  }

  private mutating func executeAndPrint(
    _ command: ClassroomCommand, typedAs line: String, _ printLine: (String) -> Void
  ) throws(InputRefusal) -> UpdateEffect {
    let start = PrintedPosition(history)
    let startStop = latestStopIndex
    // A lesson reaches its next stop despite a line with an error.
    defer { if latestStopIndex != startStop { printNarration(printLine) } }
    var effect = UpdateEffect.none
    do throws(InputRefusal) {
      defer { printLessonSteps(since: start, printLine) }
      effect = try submit([.classroom(command, line)])
    } catch {
      guard case .syntax(let syntaxError) = error else { throw error }
      printError(syntaxError, in: line, printLine)
    }
    let repliesWithNotice = [.hint, .solution, .reset].contains(command)
    if effect == .none, latestStopIndex == startStop, !repliesWithNotice {
      printQuestion(printLine)
    }
    return effect
  }

  private mutating func executeAndPrint(_ command: ScreenCommand, _ printLine: (String) -> Void)
    throws(InputRefusal)
    -> UpdateEffect
  {
    switch command {
    // These commands only show information, so print that information as text.
    case .help, .state, .log, .withoutArguments(.whereAmI), .withoutArguments(.faults),
      .withoutArguments(.invariants):
      return try respond(to: command.text, printLine)
    case .withoutArguments(.play):
      printLine("plain mode does not run by itself; running `run 1s`")
      return try executeAndPrint(.statement(.command(.run(.seconds(1)))), printLine)
    case .withoutArguments(.demos), .withoutArguments(.exercises):
      let kind: DemoFile.Kind = command == .withoutArguments(.demos) ? .lesson : .exercise
      for demo in scenarioLibrary.demos where demo.kind == kind {
        printLine("open \(demo.name)  # \(demo.title)")
      }
      return .none
    case .withoutArguments(.questions):
      let questions: [RecordedQuestion] = history.recordedQuestions
      if questions.isEmpty { printLine("no question has been asked in this session") }
      for (index, asked) in questions.enumerated() {
        printLine("play-answer \(index + 1)  # \(asked.question.words)")
      }
      return .none
    case .parts(.list):
      if parts.entries.isEmpty { printLine(Self.noPartsText) }
      for (index, entry) in parts.entries.enumerated() {
        printLine("parts play \(index + 1)  # \(entry.part.title)")
      }
      return .none
    case .playAnswer:
      let effect: UpdateEffect = try submit([.screen(command)])
      if !isWorking { roundLines.forEach(printLine) }
      return effect
    case .withoutArguments(.redo):
      let effect: UpdateEffect = try submit([.screen(command)])
      if effect == .none { printLine(positionText) }
      return effect
    case .withoutArguments(.replay):
      return try goAndPrintPosition(.goTo(step: 0, branch: nil), printLine)
    case .withoutArguments(.faster), .withoutArguments(.slower), .withoutArguments(.zoom),
      .withoutArguments(.redraw), .withoutArguments(.legend),
      .withoutArguments(.tour):
      printLine("`\(command.text)` works only in the full-screen display; try `help`")
      return .none
    case .parts, .theme, .setSpeed, .setOption, .withoutArguments(.pause),
      .withoutArguments(.picture), .withoutArguments(.undo),
      .withoutArguments(.quit), .withoutArguments(.newSession),
      .withoutArguments(.saveAndQuit):
      return try submit([.screen(command)])
    }
  }

  /// Executes commands as one change, so that what is printed next is up to date.
  mutating func submit(_ commands: [PromptCommand]) throws(InputRefusal) -> UpdateEffect {
    notice = nil
    return try change { model throws(InputRefusal) in try model.execute(commands) }
  }

  /// Does the same for the action of a key.
  mutating func submit(_ action: Action) throws(InputRefusal) -> UpdateEffect {
    try change { model throws(InputRefusal) in try model.perform(action) }
  }

  /// Executes commands and prints their steps, also those before a refusal.
  private mutating func submitAndPrintSteps(
    _ commands: [PromptCommand], _ printLine: (String) -> Void
  ) throws(InputRefusal) -> UpdateEffect {
    let start = PrintedPosition(history)
    defer { printSteps(since: start, printLine) }
    return try submit(commands)
  }

  private func printTruthValue(of condition: Condition, _ printLine: (String) -> Void) {
    do throws(CommandError) {
      try world.validate(condition)
      printLine("\(world.holds(condition) ? "yes" : "no"): \(condition.text)")
    } catch {
      printLine(error.description)
    }
  }

  private func printError(_ error: LanguageError, in line: String, _ printLine: (String) -> Void) {
    // Print at most 60 columns of the line on each side of the error.
    let textBeforeError: String = String(line.unicodeScalars.prefix(error.column - 1)).suffix(
      columns: 60)
    let textStartingAtError: String = String(line.unicodeScalars.dropFirst(error.column - 1))
      .prefix(
        columns: 60)
    printLine(textBeforeError + textStartingAtError)
    printLine(String(repeating: " ", count: textBeforeError.columns) + "^")
    printLine("column \(error.column): \(error.message)")
    if error.column == 1, error.suggestions.isEmpty {
      printLine("type `help` to list the commands")
    }
  }
}
