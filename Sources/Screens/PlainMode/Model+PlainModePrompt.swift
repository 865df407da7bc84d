internal import Cells
internal import Language
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// Execution of typed commands in the line-based `--plain` mode, which reuses the full-screen
/// interface's command prompt.
extension Model {
  /// Executes a command or evaluates a condition, and prints the result; prints an error if the
  /// line is neither.
  mutating func executeAndPrint(_ line: String, _ printLine: (String) -> Void) -> UpdateEffect {
    let vocabulary: Vocabulary = Vocabulary(world.configuration)
    let parseError: LanguageError
    do throws(LanguageError) {
      return executeAndPrint(try PromptCommand(parsing: line, in: vocabulary), printLine)
    } catch { parseError = error }
    if let condition = try? Condition(parsing: line, in: vocabulary) {
      printTruthValue(of: condition, printLine)
      return .none
    }
    do throws(LanguageError) {
      return executeAndPrint(
        interpreted: try PromptCommand.interpretInformalLine(
          line, rejectedWith: parseError, in: promptContext),
        printLine)
    } catch {
      printError(error, in: line, printLine)
      return .none
    }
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
  )
    -> UpdateEffect
  {
    printLine("read as: \(Self.canonicalText(of: commands))")
    guard commands.count > 1 else { return executeAndPrint(commands[0], printLine) }
    guard commands.allSatisfy(\.actsAtOnce) else {
      return executeAndPrintInOrder(commands, printLine)
    }
    let effect: UpdateEffect = runAndPrintSteps(printLine) { $0.performAndRefresh(commands) }
    if let rejection = prompt.rejectionReason { showError(rejection) }
    prompt.replace(with: "")
    return effect
  }

  /// Executes commands until one fails, or needs the caller to act, as `save` does.
  private mutating func executeAndPrintInOrder(
    _ commands: [PromptCommand], _ printLine: (String) -> Void
  ) -> UpdateEffect {
    for (index, command) in commands.enumerated() {
      if let notice, index > 0 { printLine(notice.text) }
      notice = nil
      let effect: UpdateEffect = executeAndPrint(command, printLine)
      guard effect != .none || notice?.isError == true else { continue }
      let skipped: [PromptCommand] = Array(commands[(index + 1)...])
      guard !skipped.isEmpty else { return effect }
      let note: String = "skipped: \(Self.canonicalText(of: skipped))"
      if let notice, notice.isError {
        showError("\(notice.text); \(note)")
      } else {
        printLine("\(note), because `\(command.text)` must be last on its line")
      }
      return effect
    }
    return .none
  }

  private mutating func performAndRefresh(_ commands: [PromptCommand]) -> UpdateEffect {
    let previousState: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(previousState) }
    return execute(commands)
  }

  private mutating func executeAndPrint(_ command: PromptCommand, _ printLine: (String) -> Void)
    -> UpdateEffect
  {
    let line: String = command.text
    switch command {
    case .query(let query):
      answerWithEvidence(query).forEach(printLine)
      return .none
    case .search(.outcome) where presentation.isPlayingLessonAnswer:
      defer { roundLines.forEach(printLine) }
      return submitToPrompt(line, printLine)
    case .file, .search: return submitToPrompt(line, printLine)
    case .screen(let command): return executeAndPrint(command, printLine)
    case .classroom(.continueLesson, _) where lesson == nil:
      return executeAndPrint(ScreenCommand.withoutArguments(.play), printLine)
    case .classroom: return executeAndPrint(classroomLine: line, printLine)
    case .statement(.historyCommand(.next(.round))), .statement(.historyCommand(.previous(.round))):
      let effect: UpdateEffect = submitToPrompt(line, printLine)
      if notice?.isError != true {
        (shownRound == nil ? [positionText] : roundLines).forEach(printLine)
      }
      return effect
    case .statement(.historyCommand(.goTo)): return navigateAndPrintPosition(line, printLine)
    case .statement(.lesson(.show(let tabSelection))):
      let effect: UpdateEffect = submitToPrompt(line, printLine)
      guard notice?.isError != true, let shownTab = Tab(tabSelection) else { return effect }
      return perform(.tab, [shownTab.stableName], printLine)
    case .statement:
      let oldStatus: String = assignmentStatusText
      let effect: UpdateEffect = runAndPrintSteps(printLine) { $0.submitToPrompt(line, printLine) }
      // Omit a status message that only repeats the command, because the printed events already
      // confirm it.
      if notice?.text == line { notice = nil }
      let newStatus: String = assignmentStatusText
      if notice == nil, newStatus != oldStatus, !newStatus.isEmpty { printLine("# \(newStatus)") }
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

  private mutating func executeAndPrint(classroomLine line: String, _ printLine: (String) -> Void)
    -> UpdateEffect
  {
    let previousLessonStopIndex: Int? = latestStopIndex
    let effect: UpdateEffect = moveInLesson(printLine) { $0.submitToPrompt(line, printLine) }
    guard effect == .none else { return effect }
    if latestStopIndex != previousLessonStopIndex {
      printNarration(printLine)
    } else if notice == nil {
      printQuestion(printLine)
    }
    return effect
  }

  private mutating func executeAndPrint(_ command: ScreenCommand, _ printLine: (String) -> Void)
    -> UpdateEffect
  {
    switch command {
    // These commands only show information, so print that information as text.
    case .help, .state, .log, .withoutArguments(.whereAmI), .withoutArguments(.faults),
      .withoutArguments(.invariants):
      return respond(to: command.text, printLine)
    case .withoutArguments(.play):
      printLine("plain mode does not run by itself; running `run 1s`")
      return executeAndPrint("run 1s", printLine)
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
      let effect: UpdateEffect = submitToPrompt(command.text, printLine)
      if !isWorking, notice?.isError != true { roundLines.forEach(printLine) }
      return effect
    case .withoutArguments(.replay): return navigateAndPrintPosition("goto 0", printLine)
    case .withoutArguments(.faster), .withoutArguments(.slower), .withoutArguments(.zoom),
      .withoutArguments(.redraw), .withoutArguments(.legend),
      .withoutArguments(.tour):
      printLine("`\(command.text)` works only in the full-screen display; try `help`")
      return .none
    case .parts, .theme, .setSpeed, .setOption, .withoutArguments(.pause),
      .withoutArguments(.picture),
      .withoutArguments(.quit), .withoutArguments(.newSession),
      .withoutArguments(.saveAndQuit):
      return submitToPrompt(command.text, printLine)
    }
  }

  /// Types the line into the prompt, presses Enter, and reports any error.
  mutating func submitToPrompt(_ line: String, _ printLine: (String) -> Void) -> UpdateEffect {
    setOverlay(.prompt)
    prompt.replace(with: line)
    let effect: UpdateEffect = update(.key(.enter))
    if let error = prompt.error { printError(error, in: line, printLine) }
    if let rejection = prompt.rejectionReason { showError(rejection) }
    prompt.replace(with: "")
    return effect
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
