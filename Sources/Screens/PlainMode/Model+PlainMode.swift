internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// Plain mode, the line-based interface, which reads one line and prints lines in reply.
///
/// It shares the model and the command handling of the full-screen interface. Advancing the
/// simulation prints one sentence per step or, after the `full` command, one line per event.
/// Rewinding prints the new position.
extension Model {
  /// Handles one input line of `--plain` mode and prints the result, without escape codes or
  /// control characters.
  ///
  /// Returns any action that the caller must carry out, such as saving a file or quitting.
  package mutating func handleLine(_ line: String, output: (String) -> Void) -> UpdateEffect {
    func printLine(_ text: String) { output(text.escapingControlCharacters) }
    returnToTab()
    notice = nil
    display.isPlainMode = true
    guard line.utf8.count <= Self.maxLineLength else {
      output("the line has \(line.utf8.count) bytes, but the limit is \(Self.maxLineLength)")
      return .none
    }
    // Ignore comments and Markdown code fences, but not empty lines: pressing Enter advances the
    // lesson or the simulation.
    guard !TextLines.isBlankOrComment(line) || line.allSatisfy(\.isWhitespace) else { return .none }
    var line = TextNormalizer.normalized(line).replacing("\t", with: " ").escapingControlCharacters
      .trimmed
    if isAnswerWithoutKeyword(line.withoutFullWidthForms) {
      line = "answer \(line.withoutFullWidthForms)"
    }
    if startsTask(line) { _ = perform(.next, [], printLine) }
    let startPosition: Moment = positionInHistory(ofStep: history.step)
    let startStop: Int? = latestStopIndex
    let effect: UpdateEffect = respond(to: line, printLine)
    returnToTab()
    printNotice(output)
    let hasMoved: Bool = positionInHistory(ofStep: history.step) != startPosition
    let hasReachedOtherStop: Bool =
      isAtLatestStop && latestStopIndex != startStop
    if hasMoved, !hasReachedOtherStop, upcomingCommand != nil {
      plainModeModel.commentary.upcomingCommandTexts.forEach(printLine)
    }
    return effect
  }

  /// Returns whether the line is the first command for an exercise whose task is yet to be shown.
  private func startsTask(_ line: String) -> Bool {
    guard isJustBeforeTask, lesson?.reachedStops.isEmpty == true,
      TabQuery(line.split(separator: " ").map { $0.lowercased() }) == nil,
      case .statement(.command)? = commands(fromInformalLine: line)?.first
    else { return false }
    return true
  }

  /// Executes one input line.
  ///
  /// Commands and queries that are specific to `--plain` mode are handled here. Other lines go to
  /// the general command prompt.
  mutating func respond(to line: String, _ printLine: (String) -> Void) -> UpdateEffect {
    let plainLine: String = line.withoutFullWidthForms
    if reversesUndo(plainLine) { return redoAndPrintPosition(printLine) }
    let words: [String] = plainLine.split(separator: " ").map { $0.lowercased() }
    // A file's name is taken as it is typed.
    let source: String = PlainModeCommand(words) == .open ? line : plainLine
    let arguments: [String] = source.split(separator: " ").dropFirst().map(String.init)
    if reloadsFile(plainLine) { return .reload }
    // If the argument of `tab` is not a tab's name, try to read the line as an informal command.
    // For example, `tab 2` means `show network`.
    if PlainModeCommand(words) == .tab, let name = arguments.first, Tab(stableName: name) == nil,
      let commands = commands(fromInformalLine: line)
    {
      return executeAndPrint(interpreted: commands, printLine)
    }
    guard let query = TabQuery(words) else {
      return PlainModeCommand(words).map { perform($0, arguments, printLine) }
        ?? executeAndPrint(line, printLine)
    }
    if !world.isAvailable(query) {
      printLine(world.pbftOnlyMessage)
    } else if let lines = query.outputLines(&self, arguments) {
      lines.forEach(printLine)
    } else if !arguments.isEmpty, let commands = commands(fromInformalLine: line) {
      return executeAndPrint(interpreted: commands, printLine)
    } else {
      printLine(
        "expected \(query.usagePattern)"
          + (query.usagePattern.contains("R1") ? "; \(validNamesText)" : ""))
    }
    return .none
  }

  private mutating func redoAndPrintPosition(_ printLine: (String) -> Void) -> UpdateEffect {
    let previousState: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(previousState) }
    let effect: UpdateEffect = redo()
    if effect == .none { printLine(positionText) }
    return effect
  }

  private var validNamesText: String {
    let clients: String = world.clients.map(\.id.description).joined(separator: ", ")
    return "valid names are R0 to R\(totalReplicaCount - 1), \(clients)"
  }

  /// Returns whether the line answers the current quiz question without the `answer` keyword, such
  /// as `3` for `answer 3`.
  ///
  /// Answers that are words or digests need the keyword, because they could be mistaken for
  /// commands.
  func isAnswerWithoutKeyword(_ line: String) -> Bool {
    guard let activeQuestion, !activeQuestion.isRevealed, !line.isEmpty else { return false }
    if Int(line) != nil { return true }
    return activeQuestion.question.answerKind != .word
      && activeQuestion.question.answerKind != .digest
      && PlainModeCommand([line]) == nil
      && (try? activeQuestion.question.studentAnswer(
        parsing: line, in: Vocabulary(world.configuration)))
        != nil
  }

  /// The maximum length of an input line in UTF-8 bytes.
  ///
  /// It leaves room for a command with the longest possible file path.
  static let maxLineLength = 10_000

  /// Prints and clears the pending status or error message.
  ///
  /// If a window with paragraphs of text is open, also prints its text and closes it.
  package mutating func printNotice(_ output: (String) -> Void) {
    if let notice { output(notice.text.escapingControlCharacters) }
    notice = nil
    guard let report = window as? TextWindow, report.linesAreParagraphs else { return }
    for line in report.lines { output(line.escapingControlCharacters) }
    returnToTab()
  }

  /// Prints the introductory lines that precede the first input.
  package func printGreeting(_ output: (String) -> Void) {
    if let title = partHeading ?? lesson?.scenario.title { output(title.escapingControlCharacters) }
    if hasPlainFile {
      output(NextStepHint.playFile.plainModeText)
    } else if let lesson {
      output(
        "this lesson has \(pluralised(lesson.stopCount, "stop")); press Enter for the next stop")
    } else {
      output("press Enter to run the next event")
    }
    output("type `help` to list the commands or `quit` to quit")
    guard !lessonOmitsSteps else { return }
    for line in plainModeModel.commentary.statusReportLines { output(line) }
  }

  /// The input prompt shown on a terminal, such as `step 12 main> `.
  package var plainModePrompt: String {
    "step \(history.step) \(history.branches[history.branch].name)> "
  }

  /// A copy of the model set to line-based `--plain` output and ASCII symbols, so that a screen
  /// reader can speak all of its output.
  var plainModeModel: Model {
    var model = self
    (model.preferences.glyphs, model.display.isPlainMode) = (.ascii, true)
    return model
  }

  /// Returns the lines that answer a query.
  ///
  /// To explain how a replica reached a phase such as committed, the answer cites the replica's
  /// certificate. VR and Multi-Paxos keep no certificates, so the answer then uses the run's
  /// history.
  func answer(_ query: Query) -> [String] {
    let lines = exactTimeFormatter.answer(
      query, in: world, from: Scene(self).diagnosis(query.subject(in: world)))
    guard !world.supports(.certificates),
      case .replicaPhase(let replica, let phase, let n) = query,
      replica.index < world.machines.count, world.hasReached(phase, n, at: replica)
    else { return lines }
    var model = plainModeModel
    model.cursor.replica = replica
    let reasons = WhyWindowDrawing(scene: Scene(model)).explainReachedPhase(PhaseGridCell(n, phase))
    return reasons == lines ? lines : lines + reasons.map { "  " + $0 }
  }

  // MARK: Reporting steps

  /// Runs `body`, then prints the simulation steps that it performed.
  ///
  /// If `body` deleted a history branch, or rewound without advancing again, prints the new
  /// position instead, in the second case after `rewindPrefix`.
  mutating func runAndPrintSteps(
    _ printLine: (String) -> Void, rewindPrefix: String = "", _ body: (inout Model) -> UpdateEffect
  ) -> UpdateEffect {
    let (startPosition, branchCount) = (
      positionInHistory(ofStep: history.step), history.branches.count
    )
    let effect = body(&self)
    guard history.branches.count >= branchCount else {
      printLine(positionText)
      return effect
    }
    let commonStep = lastCommonStep(with: startPosition)
    if commonStep < startPosition.step, commonStep < history.step {
      printLine("going back to step \(commonStep) and continuing from there:")
    }
    if history.step > commonStep {
      printSteps((commonStep + 1)...history.step, printLine)
    } else if commonStep < startPosition.step {
      printLine(rewindPrefix + positionText)
    }
    return effect
  }

  /// Prints the events of the given steps, unless the user interrupts.
  private func printSteps(_ steps: ClosedRange<Int>, _ printLine: (String) -> Void) {
    let formatter: EventFormatter = exactTimeFormatter
    let omitsVoteCounts: Bool = currentLessonDisplay.omittedParts.contains(.neededVotes)
    var nextStep = steps.lowerBound
    var recentSteps: [[TraceEvent]] = history.traceEvents(
      in: (nextStep - History.maxLookbackSteps)...(nextStep - 1))
    while nextStep <= steps.upperBound {
      if workQueue.isInterruptRequested() {
        printLine("steps \(nextStep) to \(steps.upperBound) were not printed")
        return
      }
      // The history rebuilds past steps by replaying from a snapshot. Print one snapshot interval
      // at a time, so that no step is replayed twice.
      let lastStep = min(
        steps.upperBound, (nextStep / History.snapshotInterval + 1) * History.snapshotInterval)
      history.visit(nextStep...lastStep) { events in
        if !preferences.printsStepSummaries {
          for traceEvent in events { printLine(formatter.traceLine(traceEvent)) }
        } else if let first = events.first {
          if recentSteps.count > History.maxLookbackSteps { recentSteps.removeFirst() }
          recentSteps.append(events)
          // The shortest sentence gives no reason, and so no number of votes.
          let sentences: [String] = Narrator(world).sentences(forLastOf: recentSteps[...])
          let sentence: String = sentences[omitsVoteCounts ? sentences.count - 1 : 0]
          printLine(
            "step \(first.step), \(first.time.roundedSecondsText) s: \(sentence)"
          )
        }
      }
      nextStep = lastStep + 1
    }
  }

  /// Executes a navigation command and, if it succeeds, prints the new position instead of each
  /// step.
  mutating func navigateAndPrintPosition(_ line: String, _ printLine: (String) -> Void)
    -> UpdateEffect
  {
    let effect = submitToPrompt(line, printLine)
    if notice?.isError != true { printLine(positionText) }
    return effect
  }

  /// Returns the step of the latest common ancestor of `earlier` and the current position in the
  /// history tree.
  private func lastCommonStep(with earlier: Moment) -> Int {
    var step = min(earlier.step, history.step)
    while step > 0 {
      let earlierBranch = history.indexOfBranch(storing: Moment(branch: earlier.branch, step: step))
      if earlierBranch == history.indexOfBranch(storing: step) { break }
      // The branches differ at this step, so skip back to the later of their two fork points.
      step = max(
        history.branches[earlierBranch].forkStep,
        history.branches[history.indexOfBranch(storing: step)].forkStep
      )
    }
    return step
  }

  /// The current step, branch and simulated time, as one line.
  var positionText: String {
    "step \(history.step) of \(history.end) on branch \(history.branches[history.branch].name), "
      + "\(world.now.roundedSecondsText) s"
  }
}
