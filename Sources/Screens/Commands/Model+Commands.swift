internal import Cells
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Scenarios
internal import Simulation

/// Carries out the line that is entered at the prompt.
extension Model {
  /// Returns whether a line reads the open file again and keeps the place in it.
  func reloadsFile(_ line: String) -> Bool {
    // Outside lectures, plain mode's scripts rely on `reload` to start again.
    let keepsPlace: Bool = !display.isPlainMode || parts.lecturePath != nil
    return keepsPlace && line.trimmed.lowercased() == "reload" && pathToReload != nil
  }

  mutating func execute(line: String) -> UpdateEffect {
    if reversesUndo(line) { return redo() }
    if reloadsFile(line) {
      // An error is in the file, so there is nothing to correct at the prompt.
      returnToTab()
      return .reload
    }
    do throws(LanguageError) {
      return execute(try PromptCommand(parsing: line, in: Vocabulary(world.configuration)))
    } catch {
      // The line is not a command, but it may name a key binding. Exclude the Space key's binding,
      // whose name is `run`. Space can advance a lesson, whereas typing `run` should run
      // the simulation.
      if let binding = bindingWithoutCommand(line), binding.action != .continueOrPause {
        return perform(binding, typed: line)
      }
      return executeWithLenientParsing(line, rejectedWith: error)
    }
  }

  /// Performs the action of a key binding whose name the user typed.
  ///
  /// If the name is ambiguous, such as `status`, a notice suggests the command that the user may
  /// have wanted.
  private mutating func perform(_ binding: KeyBinding, typed line: String) -> UpdateEffect {
    let effect: UpdateEffect = closePromptAndPerform(binding.action)
    if let commandSuggestion = Self.hintsForAmbiguousNames[line.lowercased().filter(\.isLetter)] {
      notice = Notice(commandSuggestion + (notice.map { "; " + $0.text } ?? ""))
    }
    return effect
  }

  private static let hintsForAmbiguousNames: [String: String] = [
    "status": "`where` shows the cluster's status",
    "viewchange": "`force view change` starts a view change",
  ]

  /// Tries to interpret and execute a line that the strict command parser rejected.
  private mutating func executeWithLenientParsing(
    _ line: String, rejectedWith rejection: LanguageError
  )
    -> UpdateEffect
  {
    if isAnswerWithoutKeyword(line) { return execute(line: "answer \(line)") }
    do throws(LanguageError) {
      let commands: [PromptCommand] = try PromptCommand.interpretInformalLine(
        line, rejectedWith: rejection, in: promptContext)
      guard commands.count == 1 || commands.allSatisfy(\.actsAtOnce) else {
        return runInOrder(commands.map(\.text))
      }
      let effect: UpdateEffect = execute(commands)
      showInterpretation(commands)
      return effect
    } catch {
      // As a last resort, treat the line as the name of a key binding from the settings file, such
      // as `run back`.
      if let binding = keyBinding(named: String(line.trimmingPrefix("toggle "))),
        binding.command == nil || binding.group == .playback
      {
        return perform(binding, typed: line)
      }
      prompt.error = error
      return .none
    }
  }

  /// Executes one command, or several that act at once: if any is rejected, none takes effect.
  mutating func execute(_ commands: [PromptCommand]) -> UpdateEffect {
    guard commands.count > 1 else { return execute(commands[0]) }
    var updatedModel: Model = self
    for command in commands {
      _ = updatedModel.execute(command)
      if let rejection = updatedModel.prompt.rejectionReason {
        prompt.rejectionReason = rejection
        return .none
      }
    }
    let didCreateBranch: Bool = updatedModel.history.branches.count > history.branches.count
    updatedModel.notice = didCreateBranch ? Notice("on a new branch, keeping the old one") : nil
    updatedModel.playback.undoLog.record(from: history.step, in: updatedModel.history)
    self = updatedModel
    return .none
  }

  private mutating func execute(_ command: PromptCommand) -> UpdateEffect {
    switch command {
    case .statement(let statement): return execute(statement)
    case .query(let query): showAnswer(query)
    case .file(let command): return execute(command)
    case .screen(let command): return execute(command)
    case .search(let command): beginSearch(command)
    case .classroom(let command, _):
      do throws(LanguageError) {
        let effect: UpdateEffect = try execute(command)
        returnToTab()
        // Outside an exercise, `reset` restarts the current run, unless the start menu is showing.
        guard command == .reset, notice?.isError == true, tab != .start else { return effect }
        notice = nil
        return execute(FileCommand.openAgain)
      } catch {
        prompt.error = error
      }
    }
    return .none
  }

  /// Opens the window that answers a query.
  private mutating func showAnswer(_ query: Query) {
    if case .replicaPhase(let queriedReplica, let queriedPhase, let n) = query,
      queriedReplica.index < world.machines.count
    {
      cursor.replica = queriedReplica
      window = WhyWindow(cell: PhaseGridCell(n, queriedPhase))
    } else if query == .pendingRequests, shownOutcome?.evidence.isEmpty == false,
      !world.hasWaitingRequest(of: nil)
    {
      presentation.reopenOutcome()
      window = EvidenceWindow()
    } else {
      window = QueryWindow(query: query)
    }
  }

  /// Executes a scenario statement typed at the prompt; an `expect` reports whether its condition
  /// holds.
  private mutating func execute(_ statement: Scenario.Statement) -> UpdateEffect {
    switch statement {
    case .command(let command) where command.isPlanned:
      notice = nil
      performPlanned(command)
      if let notice, notice.isError {
        setOverlay(.prompt)
        prompt.rejectionReason = notice.text
      }
    case .command(let command):
      begin(typed: PendingWork(command, in: history))
    case .expect(let condition), .expectWithAllRules(let condition):
      returnToTab()
      do throws(CommandError) {
        notice =
          try world.check(expectation: condition)
          ? Notice("\(hint(.conditionHolds)): \(condition.text)")
          : Notice(error: "\(hint(.conditionFails)): \(condition.text)")
      } catch {
        showError(error.description)
      }
    case .historyCommand(let command):
      begin(typed: PendingWork(command, in: history))
    case .lessonStop(nil): return execute(ScreenCommand.withoutArguments(.pause))
    case .say, .lessonStop:
      prompt.rejectionReason =
        "say and stop can only be used in a lesson file; try `note \"Look here.\"`"
    case .lesson(.show(let tabSelection)): switchTab(to: tabSelection)
    case .lesson(.focus(let replica)):
      select(replica)
      notice = Notice("\(replica) is selected")
    case .lesson(.bigMode(let isBigMode)):
      return closePromptAndPerform(isBigMode ? .enterBigMode : .leaveBigMode)
    case .lesson(.storedValues(let isOn)):
      display.wantsValues = isOn
      showNotice("each replica's stored values are \(isOn ? "shown" : "hidden")")
    case .lesson(let line):
      prompt.rejectionReason = "\(line.text.prefix { $0 != " " }) can only be used in a lesson file"
    }
    return .none
  }

  /// Closes the prompt, and performs an action as if its key had been pressed.
  mutating func closePromptAndPerform(_ action: Action) -> UpdateEffect {
    returnToTab()
    return perform(action)
  }

  // MARK: Showing how a typed line was understood

  var promptContext: PromptContext {
    var context: PromptContext = PromptContext(world)
    context.undoSteps = playback.undoLog.stepsBack(in: history)
    context.redoSteps = playback.undoLog.stepsForward(in: history)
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

  /// Shows the user how the typed line was interpreted, as a prefix to any current notice or error
  /// message.
  ///
  /// Does nothing if the line is an assertion (`expect`).
  private mutating func showInterpretation(_ commands: [PromptCommand]) {
    if case .statement(.expect) = commands[0] { return }
    let text: String = Self.canonicalText(of: commands)
    if let rejection = prompt.rejectionReason {
      (prompt.rejectionReason, notice) = ("\(text): \(rejection)", nil)
    } else if let currentNotice = notice {
      guard !currentNotice.text.hasPrefix(text) else { return }
      let prefixedText: String = "\(text): \(currentNotice.text)"
      notice = currentNotice.isError ? Notice(error: prefixedText) : Notice(prefixedText)
    } else {
      notice = Notice(text)
    }
  }
}

/// Executes the prompt commands that control the display and the program, rather than the
/// simulation.
extension Model {
  mutating func execute(_ command: ScreenCommand) -> UpdateEffect {
    switch command {
    case .help(let topic): return showHelp(on: topic)
    case .withoutArguments(let simpleCommand): return execute(simpleCommand)
    case .playAnswer(let number):
      playAnswer(toQuestion: number)
      return .none
    case .parts(let command):
      returnToTab()
      return execute(command)
    case .state(let replica):
      select(replica)
      return perform(.showReplicaState)
    case .log(let replica):
      select(replica)
      (cursor.tab, display.isZoomed) = (.cluster, false)
      return perform(.togglePaneZoom)
    case .theme(let name):
      (preferences.theme, preferences.themeFollowsTerminal) = (
        Themes.named(name) ?? preferences.theme, false
      )
    case .setSpeed(let speedLabel):
      preferences.speed = Speed.allCases.first { $0.label == speedLabel } ?? preferences.speed
    case .setOption(.ascii, let isOn): preferences.glyphs = isOn ? .ascii : .unicode
    case .setOption(.motion, let isOn): preferences.showsAnimations = isOn
    case .setOption(.details, let isOn): display.showsDetails = isOn
    case .setOption(.mouse, let isOn):
      if isOn != preferences.capturesMouse { return closePromptAndPerform(.toggleMouse) }
    }
    showNotice(command.text)
    return .none
  }

  private mutating func execute(_ simpleCommand: ScreenCommand.SimpleCommand) -> UpdateEffect {
    switch simpleCommand {
    case .play where playback.direction == .forwards: returnToTab()
    case .play: return closePromptAndPerform(.runOrPause)
    case .pause:
      isRunning = false
      showNotice("paused")
    case .whereAmI:
      // While a question is unanswered, hide the last two lines. They name the next event and what
      // the cluster is waiting for, which could reveal the answer.
      let hiddenLineCount: Int = hasOpenQuestion ? 2 : 0
      window = TextWindow(
        title: "where", lines: commentary.statusReportLines.dropLast(hiddenLineCount))
    case .saveAndQuit where !scenarioLibrary.isAutosaved:
      prompt.rejectionReason =
        "this session is not autosaved; try `save \"session.pbft\"`, then `quit`"
    case .quit, .saveAndQuit: return closePromptAndPerform(.quit)
    case .newSession: return startOver()
    case .replay: return closePromptAndPerform(.runFromStart)
    case .faster: return closePromptAndPerform(.faster)
    case .slower: return closePromptAndPerform(.slower)
    case .zoom: return closePromptAndPerform(.togglePaneZoom)
    case .redraw: return closePromptAndPerform(.redraw)
    case .picture: return closePromptAndPerform(.screenshot)
    case .faults: return closePromptAndPerform(.faultMenu)
    case .invariants: return closePromptAndPerform(.invariants)
    case .legend: return closePromptAndPerform(.legend)
    case .tour: return closePromptAndPerform(.tour)
    case .questions: return closePromptAndPerform(.listParts)
    case .demos: return closePromptAndPerform(.showTab(.start))
    case .exercises: return closePromptAndPerform(.exercises)
    }
    return .none
  }

  /// Closes the prompt, and selects a replica.
  mutating func select(_ replica: ReplicaID) {
    returnToTab()
    selectReplica(replica)
  }

  /// Closes the prompt and switches to a tab, or shows an error if the tab or the selected message
  /// is unavailable.
  mutating func switchTab(to tabSelection: TabSelection) {
    if case .message(let reference?) = tabSelection,
      let reason = HighlightTarget.message(reference).whyMissing(in: world)
    {
      prompt.rejectionReason = reason
      return
    }
    returnToTab()
    guard let selectedTab = Tab(tabSelection) else { return }
    guard world.isAvailable(selectedTab) else { return showError(world.pbftOnlyMessage) }
    start(on: selectedTab)
    if tabSelection.text != selectedTab.stableName { show(tabSelection) }
  }
}

extension Tab {
  init?(_ tabSelection: TabSelection) {
    self.init(stableName: String(tabSelection.text.prefix { $0 != " " }))
  }
}
