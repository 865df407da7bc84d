internal import Cells
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// A navigation or display command of the line-based `--plain` mode.
///
/// Most of these commands replace a key press in the full-screen interface. `TabQuery` defines
/// further commands, which print information from the tabs.
enum PlainModeCommand: String, CaseIterable {
  case next
  case previous
  case forward
  case backward
  /// Jumps to the next protocol phase of a request.
  case phase
  case round
  case event
  case start
  case end
  case whatIf = "what-if"
  case takeBack = "take-back"
  case undoLast = "undo-last"
  case playChoice = "play-choice"
  case whereAmI = "where"
  case tab = "tab"
  /// Saves a screenshot of the full-screen display as SVG and as text.
  case picture
  case open
  /// Selects brief output, with one sentence per step.
  case brief
  /// Selects detailed output, with one line per event.
  case full
  case help
  case quit

  /// The usage pattern shown in help.
  var usagePattern: String {
    switch self {
    case .tab: "tab ladder [100x28]"
    case .whatIf: "what-if lose new"
    case .playChoice: "play-choice [1]"
    case .open: "open FILE"
    case .help: "help [crash]"
    default: rawValue
    }
  }

  /// The description shown in help.
  var explanation: String {
    switch self {
    case .next:
      "step forward one event, or go to the lesson's next stop (same as an empty line)"
    case .previous: "go back to the lesson's previous stop"
    case .forward:
      "step to the next event that changes protocol state, skipping STATUS and duplicates"
    case .backward: "step back to the previous event that changed protocol state"
    case .round: "go to the end of the next round, and sum it up (`back round` returns)"
    case .phase: "jump to the next phase of a request (same as `next phase`)"
    case .event:
      "jump to the next view change, fault, timeout, rejected message, stable checkpoint, "
        + "state transfer or violation"
    case .whatIf:
      "apply the first line of `fault-menu` that fits all these words; then type `outcome`"
        + " (after an outcome, you can add `\(Model.duringQuestionSuffix)`)"
    case .takeBack: "take back the latest question or fault (`redo` brings it back)"
    case .undoLast: "undo your last command of any kind, such as a request or a repair"
    case .playChoice:
      "replay the view change with VIEW-CHANGEs that give a sequence number its other fate"
    case .start: "go to step 0"
    case .end: "go to the last step simulated so far"
    case .whereAmI: "show the current step, branch, view, primary, faults, safety and next event"
    case .tab: "print a tab of the full-screen display as text (`page` also works)"
    case .picture: "save a screenshot of the full-screen display as SVG and as text"
    case .open: "open a scenario or a saved session"
    case .brief: "print one sentence per step (the default)"
    case .full: "print a line for every event within a step"
    case .help: "list the commands, or show the arguments of one command"
    case .quit: "quit (Ctrl-C also quits, but during a long run it only stops the run)"
    }
  }

  /// Parses the words of an input line; returns nil if they match none of these commands.
  ///
  /// An empty line means `next`.
  init?(_ words: [String]) {
    guard let first = words.first else {
      self = .next
      return
    }
    guard let command = Self.aliases[first] ?? Self(rawValue: first) else { return nil }
    switch command {
    // If one of these commands has an argument, as in `next view`, leave the line to the general
    // command parser.
    case .next, .previous, .forward, .backward, .phase, .round, .event, .start, .end:
      guard words.count == 1 else { return nil }
    // Only an unquoted file path is handled here. Quoted paths, demo names and `open again` are
    // left to the general command parser.
    case .open where words.count > 1:
      guard !words[1].hasPrefix("\""), words.contains(where: { $0.contains(#/[\/.]/#) }) else {
        return nil
      }
    default: break
    }
    self = command
  }

  private static let aliases: [String: PlainModeCommand] = [
    "?": .help, "page": .tab, "exit": .quit, "q": .quit,
  ]
}

/// Executes plain-mode commands.
extension Model {
  mutating func perform(
    _ command: PlainModeCommand, _ arguments: [String], _ printLine: (String) -> Void
  ) -> UpdateEffect {
    switch command {
    case .round: return executeAndPrint("next round", printLine)
    case .next: return moveAndPrint(.enter, printLine)
    case .previous: return moveAndPrint(.pageUp, printLine)
    case .forward, .backward:
      playback.skippedEventCount = 0
      _ = performAndRefresh(.stepToSignificantEvent(command == .forward ? 1 : -1))
      guard notice?.isError != true else { break }
      printLine(
        "step \(history.step), \(world.now.roundedSecondsText) s: \(plainModeModel.commentary.lastEventTexts[0])"
          + (playback.skippedEventCount > 0 ? " (\(playback.skippedEventsText))" : ""))
      playback.skippedEventCount = 0
    case .phase: return runAndPrintSteps(printLine) { $0.perform(.next(.phase)) }
    case .event: return runAndPrintSteps(printLine) { $0.perform(.next(.event)) }
    case .start: return navigateAndPrintPosition("goto 0", printLine)
    case .end: return navigateAndPrintPosition("goto end", printLine)
    case .whereAmI: plainModeModel.commentary.statusReportLines.forEach(printLine)
    case .whatIf:
      guard arguments.isEmpty else { return ask(arguments.joined(separator: " "), printLine) }
      printLine(
        "`what-if` needs a few words, as in `what-if lose new`; `fault-menu` lists the choices")
    case .takeBack:
      let previousState: (moment: Moment, world: World) = stateSnapshot
      defer { refreshDerivedState(previousState) }
      return takeBack()
    case .undoLast: return performAndRefresh(.undo)
    case .playChoice: playOtherChoice(arguments, printLine)
    case .tab: printTab(arguments, printLine)
    case .picture: return .screenshot
    case .open:
      guard !arguments.isEmpty else {
        printLine("`open` needs a file or a demo, for example `open demos/2-primary-crash.pbft`")
        return .none
      }
      return .open(arguments.joined(separator: " "))
    case .brief, .full:
      preferences.printsStepSummaries = command == .brief
      printLine(
        preferences.printsStepSummaries
          ? "printing one sentence per step" : "printing a line for every event within a step")
    case .help: plainModeHelpLines(arguments).forEach(printLine)
    case .quit: return .quit
    }
    return .none
  }

  mutating func performAndRefresh(_ action: Action) -> UpdateEffect {
    let previousState = stateSnapshot
    defer { refreshDerivedState(previousState) }
    return perform(action)
  }

  private mutating func playOtherChoice(_ arguments: [String], _ printLine: (String) -> Void) {
    guard world.supports(.certificates) else { return showError(world.pbftOnlyMessage) }
    let n: SequenceNumber? = arguments.firstWordAsNumber.map { SequenceNumber($0) }
    guard arguments.count == (n == nil ? 0 : 1) else {
      return showError("expected \(PlainModeCommand.playChoice.usagePattern)")
    }
    let previousState: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(previousState) }
    withContext { ViewChangeTab.playOtherChoice(for: n, &$1) }
    guard notice?.isError != true else { return }
    roundLines.forEach(printLine)
    printLine(hint(.outcome))
  }

  private func printTab(_ arguments: [String], _ printLine: (String) -> Void) {
    guard let name = arguments.first, let requestedTab = Tab(stableName: name) else {
      printLine("expected \(PlainModeCommand.tab.usagePattern); the tabs are \(Tab.nameList)")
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

  // MARK: Help

  /// The help entry of each `PlainModeCommand` and `TabQuery`, in the order in which `help` lists
  /// them.
  private var plainModeHelpEntries: [(name: String, pattern: String, explanation: String)] {
    let commandEntries = PlainModeCommand.allCases.map {
      ($0.rawValue, $0.usagePattern, $0.explanation)
    }
    let tabQueryEntries = TabQuery.all.map { ($0.name, $0.usagePattern, $0.explanation) }
    let insertionIndex = PlainModeCommand.allCases.firstIndex(of: .tab) ?? 0
    return commandEntries[..<insertionIndex] + tabQueryEntries + commandEntries[insertionIndex...]
  }

  private func plainModeHelpLines(_ words: [String]) -> [String] {
    guard !words.isEmpty else {
      let width = plainModeHelpEntries.map(\.pattern.count).max() ?? 0
      return ["commands for navigation and display:"]
        + plainModeHelpEntries.map { "  \($0.pattern.leftAligned(width))  \($0.explanation)" }
        + ["scenario commands (type `help COMMAND` for the arguments):"]
        + completionHelpLines("", except: Self.displayKeywords)
        + ["type a condition such as `R2 prepared 1` to get yes or no; # starts a comment"]
        + [
          "other wordings work too, such as `kill primary`; type `help commands` for every command"
        ]
    }
    let line = words.joined(separator: " ")
    let firstWord: String = words[0].lowercased()
    let name: String = PlainModeCommand([firstWord])?.rawValue ?? firstWord
    let summaryLines = plainModeHelpEntries.filter { $0.name == name }
      .map { "\($0.pattern): \($0.explanation)" }
    // The commands in this array also exist in the full-screen interface, so show their full-screen
    // help too.
    let isPlainModeOnly: Bool =
      !summaryLines.isEmpty && !["next", "rule", "open", "help", "state", "log"].contains(name)
    let usageLines: [String] =
      isPlainModeOnly ? ["example: \(example(of: name))"] : help(on: line) ?? []
    let argumentLines = isPlainModeOnly ? [] : completionHelpLines(line + " ")
    let lines =
      summaryLines + usageLines + (argumentLines.isEmpty ? [] : ["arguments:"] + argumentLines)
    if !lines.isEmpty { return lines }
    let completions = completionHelpLines(line)
    return completions.isEmpty ? [noHelpMessage(on: line)] : completions
  }

  /// Returns a command's usage pattern without the brackets around its optional parts.
  private func example(of name: String) -> String {
    plainModeHelpEntries.first { $0.name == name }?.pattern.filter { $0 != "[" && $0 != "]" }
      ?? name
  }

  /// The commands that control the display, which plain mode describes in its own words or lacks.
  private static let displayKeywords: [String] =
    ScreenCommand.table.keywords.filter {
      !["parts", "questions", "play-answer", "new-session"].contains($0)
    } + [
      "focus", "big", "values",
    ]

  /// Returns one help line for each completion of `line`.
  private func completionHelpLines(_ line: String, except excluded: [String] = []) -> [String] {
    var model = self
    model.prompt.replace(with: line)
    let candidates = model.promptCompletions.filter { !excluded.contains($0.text) }
    let width = min(candidates.map(\.text.columns).max() ?? 0, 24)
    return candidates.map { "  \($0.text.leftAligned(width))  \($0.explanation)" }
  }
}
