internal import Cells
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Typed commands for the display and the program.
extension Model {
  mutating func execute(_ command: ScreenCommand) -> UpdateEffect {
    switch command {
    case .help(let topic): return showHelp(on: topic)
    case .word(let word): return execute(word)
    case .state(let replica):
      select(replica)
      return perform(.state)
    case .log(let replica):
      select(replica)
      (tab, isZoomed) = (.cluster, false)
      return perform(.zoom)
    case .theme(let name): (theme, followsTerminal) = (Themes.named(name) ?? theme, false)
    case .pace(let word): speed = Speed.allCases.first { $0.word == word } ?? speed
    case .turn(.ascii, let isOn): glyphs = isOn ? .ascii : .unicode
    case .turn(.motion, let isOn): hasMotion = isOn
    case .turn(.details, let isOn): wantsDetails = isOn
    case .turn(.mouse, let isOn): if isOn != hasMouse { return performTyped(.mouse) }
    }
    (overlay, notice) = (nil, Notice(command.text))
    return .none
  }

  private mutating func execute(_ word: ScreenCommand.Word) -> UpdateEffect {
    switch word {
    case .play where run == .forwards: overlay = nil
    case .play: return performTyped(.runOrPause)
    case .pause: (overlay, notice, isRunning) = (nil, Notice("paused"), false)
    case .whereAmI:
      // The next event and what is awaited could give away the answer to a question.
      let hidden: Int = activeQuestion?.isRevealed == false ? 2 : 0
      overlay = .text(title: "where", Scene(self).whereLines.dropLast(hidden), scroll: 0)
    case .saveAndQuit where !isAutosaved:
      prompt.refusal = "this session is not autosaved; try `save \"session.pbft\"`, then `quit`"
    case .quit, .saveAndQuit: return performTyped(.quit)
    case .replay: return performTyped(.runFromStart)
    case .faster: return performTyped(.faster)
    case .slower: return performTyped(.slower)
    case .zoom: return performTyped(.zoom)
    case .redraw: return performTyped(.redraw)
    case .picture: return performTyped(.picture)
    case .faults: return performTyped(.faults)
    case .invariants: return performTyped(.invariants)
    case .legend: return performTyped(.legend)
    case .tour: return performTyped(.tour)
    case .demos: return performTyped(.page(.start))
    case .exercises: return performTyped(.exercises)
    }
    return .none
  }

  /// Closes the prompt, and selects a replica.
  mutating func select(_ replica: ReplicaID) {
    (overlay, self.replica, focus) = (nil, replica, .replicas)
  }

  /// Closes the prompt and switches to a tab, unless it has nothing to show.
  mutating func turn(to tabSelection: TabSelection) {
    if case .message(let reference?) = tabSelection,
      let absence = HighlightTarget.message(reference).whyMissing(in: world)
    {
      prompt.refusal = absence
      return
    }
    overlay = nil
    guard let page = Tab(tabSelection), !refuseIfPBFTOnly(.page(page)) else { return }
    if page != self.tab { page.definition.open(&self) }
    if tabSelection.text != page.word { show(tabSelection) }
  }
}

extension Tab {
  init?(_ tabSelection: TabSelection) {
    self.init(word: String(tabSelection.text.prefix { $0 != " " }))
  }
}
