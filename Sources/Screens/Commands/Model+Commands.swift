internal import Cells
internal import Language
internal import PBFT
internal import PromptLanguage
internal import Questions
internal import Scenarios
internal import Simulation

/// Carries out parsed commands, for the prompt and for plain mode.
extension Model {
  /// Executes one command, or several that act at once: if any is rejected, none takes effect.
  mutating func execute(_ commands: [PromptCommand]) throws(InputRefusal) -> UpdateEffect {
    guard commands.count > 1 else { return try execute(commands[0]) }
    var given: [Command] = []
    for case .statement(.command(let command)) in commands { given.append(command) }
    precondition(given.count == commands.count, "only the simulation's commands act at once")
    try give(.typed(given))
    return .none
  }

  private mutating func execute(_ command: PromptCommand) throws(InputRefusal) -> UpdateEffect {
    switch command {
    case .statement(let statement): return try execute(statement)
    case .query(let query): showAnswer(query)
    case .file(let command): return execute(command)
    case .screen(let command): return try execute(command)
    case .search(let command): try beginSearch(command)
    case .classroom(let command, _): return try execute(command)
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
  private mutating func execute(_ statement: Scenario.Statement) throws(InputRefusal)
    -> UpdateEffect
  {
    switch statement {
    case .command(let command): try give(.typed([command]))
    case .expect(let condition), .expectWithAllRules(let condition):
      returnToTab()
      let holds: Bool
      do throws(CommandError) { holds = try world.check(expectation: condition) } catch {
        throw InputRefusal(error)
      }
      guard holds else { throw InputRefusal("\(hint(.conditionFails)): \(condition.text)") }
      notice = Notice("\(hint(.conditionHolds)): \(condition.text)")
    case .historyCommand(.note(let text)): try writeNote(text)
    case .historyCommand(let command):
      try begin(typed: PendingWork(command, in: history))
    case .lessonStop(nil): return try execute(ScreenCommand.withoutArguments(.pause))
    case .say, .lessonStop:
      throw InputRefusal.line(
        "say and stop can only be used in a lesson file; try `note \"Look here.\"`")
    case .lesson(.show(let tabSelection)): try switchTab(to: tabSelection)
    case .lesson(.focus(let replica)):
      select(replica)
      notice = Notice("\(replica) is selected")
    case .lesson(.bigMode(let isBigMode)):
      return try closePromptAndPerform(isBigMode ? .enterBigMode : .leaveBigMode)
    case .lesson(.storedValues(let isOn)):
      display.wantsValues = isOn
      showEcho("each replica's stored values are \(isOn ? "shown" : "hidden")")
    case .lesson(let line):
      throw InputRefusal.line("\(line.text.prefix { $0 != " " }) can only be used in a lesson file")
    }
    return .none
  }

  /// Closes the prompt, and performs an action as if its key had been pressed.
  mutating func closePromptAndPerform(_ action: Action) throws(InputRefusal) -> UpdateEffect {
    returnToTab()
    return try perform(action)
  }
}

/// Executes the prompt commands that control the display and the program, rather than the
/// simulation.
extension Model {
  private mutating func execute(_ command: ScreenCommand) throws(InputRefusal) -> UpdateEffect {
    switch command {
    case .help(let topic): return try showHelp(on: topic)
    case .withoutArguments(let simpleCommand): return try execute(simpleCommand)
    case .playAnswer(let number):
      try playAnswer(toQuestion: number)
      return .none
    case .parts(let command):
      returnToTab()
      return try execute(command)
    case .state(.replica(let replica)):
      select(replica)
      return try perform(.showReplicaState)
    case .state(.client(let client)):
      returnToTab()
      window = StateWindow(namedClient: client)
      return .none
    case .log(let replica):
      select(replica)
      returnToTab()
      // The events are at the end.
      window = StateWindow(scrollOffset: .max)
      return .none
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
      if isOn != preferences.capturesMouse { return try closePromptAndPerform(.toggleMouse) }
    }
    showEcho(command.text)
    return .none
  }

  private mutating func execute(_ simpleCommand: ScreenCommand.SimpleCommand) throws(InputRefusal)
    -> UpdateEffect
  {
    switch simpleCommand {
    case .play where playback.direction == .forwards: returnToTab()
    case .play: return try closePromptAndPerform(.runOrPause)
    case .pause:
      isRunning = false
      showEcho("paused")
    case .whereAmI:
      // While a question is unanswered, hide the last two lines. They name the next event and what
      // the cluster is waiting for, which could reveal the answer.
      let hiddenLineCount: Int = mayShow.answers ? 0 : 2
      window = TextWindow(
        title: "where", lines: commentary.statusReportLines.dropLast(hiddenLineCount))
    case .saveAndQuit where !scenarioLibrary.isAutosaved:
      throw InputRefusal.line(
        "this session is not autosaved; try `save \"session.pbft\"`, then `quit`")
    case .quit, .saveAndQuit: return try closePromptAndPerform(.quit)
    case .newSession: return startOver()
    case .undo: return try closePromptAndPerform(.undo)
    case .redo: return try redo()
    case .replay: return try closePromptAndPerform(.runFromStart)
    case .faster: return try closePromptAndPerform(.faster)
    case .slower: return try closePromptAndPerform(.slower)
    case .zoom: return try closePromptAndPerform(.togglePaneZoom)
    case .redraw: return try closePromptAndPerform(.redraw)
    case .picture: return try closePromptAndPerform(.screenshot)
    case .faults: return try closePromptAndPerform(.faultMenu)
    case .invariants: return try closePromptAndPerform(.invariants)
    case .legend: return try closePromptAndPerform(.legend)
    case .tour: return try closePromptAndPerform(.tour)
    case .questions: return try closePromptAndPerform(.listParts)
    case .demos: return try closePromptAndPerform(.showTab(.start))
    case .exercises: return try closePromptAndPerform(.exercises)
    }
    return .none
  }

  /// Closes the prompt, and selects a replica.
  private mutating func select(_ replica: ReplicaID) {
    returnToTab()
    selectReplica(replica)
  }

  /// Closes the prompt and switches to a tab, or throws if the tab or the selected message
  /// is unavailable.
  private mutating func switchTab(to tabSelection: TabSelection) throws(InputRefusal) {
    if case .message(let reference?) = tabSelection,
      let reason = HighlightTarget.message(reference).whyMissing(in: world)
    {
      throw InputRefusal.line(reason)
    }
    returnToTab()
    guard let selectedTab = Tab(tabSelection) else { return }
    guard world.isAvailable(selectedTab) else { throw InputRefusal(world.pbftOnlyMessage) }
    if selectedTab != tab { _ = try perform(.showTab(selectedTab)) }
    if tabSelection.text != selectedTab.stableName { show(tabSelection) }
  }
}

extension Tab {
  init?(_ tabSelection: TabSelection) {
    self.init(stableName: tabSelection.tabName)
  }
}
