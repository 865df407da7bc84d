internal import Cells
internal import Explanations
internal import Language
internal import PBFT
internal import PromptLanguage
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
    do throws(InputRefusal) { try Self.checkLength(of: line) } catch {
      output(error.reason)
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
    if startsTask(line) {
      do throws(InputRefusal) { _ = try moveAndPrint(.enter, printLine) } catch {
        printLine(error.reason)
      }
    }
    let startPosition: Moment = positionInHistory(ofStep: history.step)
    let startStop: Int? = latestStopIndex
    var effect = UpdateEffect.none
    do throws(InputRefusal) { effect = try respond(to: line, printLine) } catch { report(error) }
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
  /// Command words and the tabs' reports are handled here. Other lines go to
  /// the command language.
  mutating func respond(to line: String, _ printLine: (String) -> Void) throws(InputRefusal)
    -> UpdateEffect
  {
    let words = line.lowercasedWords
    let word = commandWord(in: words)
    // A file's name is taken as it is typed.
    let arguments = (word == .open ? line : line.withoutFullWidthForms).arguments
    // If the argument of `tab` is not a tab's name, try to read the line as an informal command.
    // For example, `tab 2` means `show network`.
    if word == .tab, let name = arguments.first, Tab(stableName: name) == nil,
      let commands = commands(fromInformalLine: line)
    {
      return try executeAndPrint(interpreted: commands, printLine)
    }
    guard let query = TabQuery(words) else {
      guard let word else { return try executeAndPrint(line, printLine) }
      return try perform(word, arguments, printLine)
    }
    if !world.isAvailable(query) {
      printLine(world.pbftOnlyMessage)
    } else if let lines = query.outputLines(&self, arguments) {
      lines.forEach(printLine)
    } else if !arguments.isEmpty, let commands = commands(fromInformalLine: line) {
      return try executeAndPrint(interpreted: commands, printLine)
    } else {
      printLine(
        "expected \(query.usagePattern)"
          + (query.usagePattern.contains("R1") ? "; \(validNamesText)" : ""))
    }
    return .none
  }

  private var validNamesText: String {
    let clients: String = world.clients.map(\.id.description).joined(separator: ", ")
    return "valid names are R0 to R\(totalReplicaCount - 1), \(clients)"
  }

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
}
