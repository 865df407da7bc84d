internal import Cells
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// Carries out a `CommandWord`, for plain mode and for the screen's prompt.
extension Model {
  /// Returns the word with which a line begins, unless the command language reads it at present.
  func commandWord(in words: [String]) -> CommandWord? {
    switch CommandWord(words) {
    case .reload:
      // Outside lectures, plain mode's scripts rely on `reload` to start again.
      let keepsPlace = !display.isPlainMode || parts.lecturePath != nil
      return keepsPlace && pathToReload != nil ? .reload : nil
    case let word: return word
    }
  }

  /// A word that changes the model does so through `submit` or `change`, before it prints.
  mutating func perform(_ word: CommandWord, _ arguments: [String], _ printLine: (String) -> Void)
    throws(InputRefusal) -> UpdateEffect
  {
    switch word {
    case .next: return try moveAndPrint(.enter, printLine)
    case .previous: return try moveAndPrint(.pageUp, printLine)
    case .forward: try stepAndPrint(1, printLine)
    case .backward: try stepAndPrint(-1, printLine)
    case .round: return try executeAndPrint(.statement(.historyCommand(.next(.round))), printLine)
    case .phase: return try performAndPrintSteps(.next(.phase), printLine)
    case .event: return try performAndPrintSteps(.next(.event), printLine)
    case .start: return try goAndPrintPosition(.goTo(step: 0, branch: nil), printLine)
    case .end: return try goAndPrintPosition(.goTo(step: nil, branch: nil), printLine)
    case .whereAmI: plainModeModel.commentary.statusReportLines.forEach(printLine)
    case .whatIf where arguments.isEmpty:
      guard display.isPlainMode else { return try perform(.faultMenu) }
      printLine(
        "`what-if` needs a few words, as in `what-if lose new`; `fault-menu` lists the choices")
    case .whatIf:
      let text = arguments.joined(separator: " ")
      return try change { model throws(InputRefusal) in try model.ask(text, printLine) }
    case .takeBack: return try change { model throws(InputRefusal) in try model.takeBack() }
    case .reload: return .reload
    case .playChoice: try playOtherChoice(arguments, printLine)
    case .tab: printTab(arguments, printLine)
    case .picture: return .screenshot
    case .open where arguments.isEmpty:
      printLine("`open` needs a file or a demo, for example `open demos/2-primary-crash.pbft`")
    case .open: return .open(arguments.joined(separator: " "))
    case .brief:
      preferences.printsStepSummaries = true
      printLine("printing one sentence per step")
    case .full:
      preferences.printsStepSummaries = false
      printLine("printing a line for every event within a step")
    case .help: plainModeHelpLines(arguments).forEach(printLine)
    case .quit: return .quit
    }
    return .none
  }

  private mutating func stepAndPrint(_ direction: Int, _ printLine: (String) -> Void)
    throws(InputRefusal)
  {
    defer { playback.skippedEventCount = 0 }
    _ = try submit(.stepToSignificantEvent(direction))
    let event = plainModeModel.commentary.lastEventTexts[0]
    let skipped = playback.skippedEventCount > 0 ? " (\(playback.skippedEventsText))" : ""
    printLine("step \(history.step), \(world.now.roundedSecondsText) s: \(event)\(skipped)")
  }

  private mutating func playOtherChoice(_ arguments: [String], _ printLine: (String) -> Void)
    throws(InputRefusal)
  {
    guard world.supports(.certificates) else { throw InputRefusal(world.pbftOnlyMessage) }
    let n = arguments.firstWordAsNumber.map { SequenceNumber($0) }
    guard arguments.count == (n == nil ? 0 : 1) else {
      throw InputRefusal("expected \(CommandWord.playChoice.entry.usagePattern)")
    }
    _ = try change { model throws(InputRefusal) in
      try model.withContext { ViewChangeTab.playOtherChoice(for: n, &$1) }
    }
    roundLines.forEach(printLine)
    printLine(hint(.outcome))
  }

  private func printTab(_ arguments: [String], _ printLine: (String) -> Void) {
    guard let name = arguments.first, let requestedTab = Tab(stableName: name) else {
      printLine("expected \(CommandWord.tab.entry.usagePattern); the tabs are \(Tab.nameList)")
      return
    }
    let size: Size? = arguments.count > 1 ? Size(ofScreen: arguments[1].lowercased()) : display.size
    guard let size, size.columns >= minimumScreenSize.columns, size.rows >= minimumScreenSize.rows
    else {
      printLine(
        "expected a size from \(minimumScreenSize.columns)x\(minimumScreenSize.rows) to 400x200, such as 100x28"
      )
      return
    }
    if !world.isAvailable(requestedTab) {
      printLine(world.pbftOnlyMessage)
      return
    }
    var model = plainModeModel
    model.show(requestedTab, at: size)
    model.finishHistoryScans()
    for row in draw(model, size).text.split(separator: "\n", omittingEmptySubsequences: false) {
      printLine(String(row))
    }
  }

  // MARK: At the screen's prompt

  /// Carries out a word that both front ends share; returns nil if the line begins with none.
  ///
  /// The screen shows the result itself, so printed lines appear only as a list of candidates after a refusal.
  mutating func executeSharedWord(_ line: String) throws(InputRefusal) -> UpdateEffect? {
    guard let word = commandWord(in: line.lowercasedWords), word.entry.onScreen == .shared else {
      return nil
    }
    let arguments = line.withoutFullWidthForms.arguments
    guard arguments.isEmpty || word.entry.takesArguments else {
      throw .line("`\(word.rawValue)` takes no arguments")
    }
    returnToTab()
    var lines: [String] = []
    do throws(InputRefusal) {
      return try perform(word, arguments) { lines.append($0) }
    } catch {
      if lines.count > 1 {
        window = TextWindow(title: line, lines: lines)
      } else if !arguments.isEmpty {
        // The user can correct the line.
        setOverlay(.prompt)
      }
      throw .line(error.reason)
    }
  }

  /// Shows a report of plain mode that the prompt could not read, or says why the line is refused.
  mutating func answerWordOfPlainMode(_ line: String, rejectedWith error: LanguageError)
    throws(InputRefusal)
  {
    guard let query = TabQuery(line.lowercasedWords) else {
      let word = commandWord(in: line.lowercasedWords)
      // The prompt's own advice on the name of a tab is more useful.
      let needsTabName = word == .tab && line.arguments.first.flatMap(Tab.init(stableName:)) == nil
      guard let difference = word?.entry.difference, !needsTabName else { throw .syntax(error) }
      throw .line(difference)
    }
    // Nobody would see a report among pasted lines, and it may be a mistyped command such as `rule`.
    let meansReport = CommandWord.entry(named: query.name)?.onScreen == .equivalent
    guard meansReport, workQueue.pastedLines == nil else { throw .syntax(error) }
    guard world.isAvailable(query) else { throw .line(world.pbftOnlyMessage) }
    guard let lines = query.outputLines(&self, line.withoutFullWidthForms.arguments) else {
      let isCommandToo = CommandGuide(meaning: query.name) != nil
      throw isCommandToo ? .syntax(error) : .line("expected \(query.usagePattern)")
    }
    window = TextWindow(title: line, lines: lines)
  }
}

extension String {
  /// The words of a line, in the form in which they are compared with command words.
  var lowercasedWords: [String] {
    withoutFullWidthForms.split(separator: " ").map { $0.lowercased() }
  }

  /// The words of a line after the first, as they were typed.
  var arguments: [String] { split(separator: " ").dropFirst().map(String.init) }
}
