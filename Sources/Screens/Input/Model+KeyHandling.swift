internal import Cells
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension Model {
  /// In a line of text, Shift makes no difference to an arrow.
  private func withoutShiftInText(_ key: Key) -> Key {
    guard isEditingFreeText || window?.search != nil else { return key }
    return key == .shiftLeft ? .left : key == .shiftRight ? .right : key
  }

  mutating func handle(_ key: Key) throws(InputRefusal) -> UpdateEffect {
    let key = withoutShiftInText(key)
    if key == .control("c") { return .quit }
    if key == .control("l") { return .redraw }
    if startsOverAnywhere(key) { return startOver() }
    guard isPromptOpen else { return try handleOutsidePrompt(key) }
    notice = nil
    return try handlePaletteKey(key)
  }

  private mutating func handleOutsidePrompt(_ key: Key) throws(InputRefusal) -> UpdateEffect {
    if continuesLessonRestart(key) { return .none }
    let hadNotice: Bool = notice != nil
    if keys.action(for: key, on: tab) != .quit { teachingAids.hasAskedToQuit = false }
    (notice, playback.skippedEventCount) = (nil, 0)
    if tabTakesKeys, try beginAnswer(with: key) { return .none }
    if try typeIntoFilter(key) { return .none }
    var isHandled: Bool = false
    let effect = try withContext { isHandled = $0.offerToWindowOrOutcome(key, &$1) }
    if isHandled { return effect }
    if windowKeeps(key) { throw InputRefusal("this key does nothing here; Esc closes the window") }
    guard let action = keys.action(for: key, on: tab) else {
      throw InputRefusal(message(forUnbound: key))
    }
    guard action == .close else { return try performClosingWindow(action) }
    if !handleEscape(), !hadNotice {
      notice = Notice("there is nothing to close; press \(keys.name(of: .quit)) to quit")
    }
    return .none
  }

  /// Returns whether a key could be meant for the open window's text, and so must not act behind it.
  func windowKeeps(_ key: Key) -> Bool { key.isForText && (window?.takesText ?? false) }

  /// Performs the action of a key or a click, after closing a window that has no use for it.
  mutating func performClosingWindow(_ action: Action) throws(InputRefusal) -> UpdateEffect {
    // While a window is open, the quit key closes only the window.
    if action == .quit, !tabTakesKeys {
      returnToTab()
      return .none
    }
    // One stray key must not end a lecture in front of the class.
    if action == .quit, parts.lecturePath != nil, !teachingAids.hasAskedToQuit {
      teachingAids.hasAskedToQuit = true
      notice = Notice("press \(keys.name(of: .quit)) again to end the lecture", .lasting)
      return .none
    }
    let keepsOutcome = !presentation.isOutcomeOpen || OpenOutcome.staysOpen(for: action)
    let staysOpen = window?.staysOpen(for: action) ?? keepsOutcome
    if !staysOpen {
      returnToTab()
      presentation.dismissOutcome()
    }
    if !OpenOutcome.staysOpen(for: action) { presentation.restoredScreen?.hideQuorums() }
    return try perform(action)
  }

  private func message(forUnbound key: Key) -> String {
    switch key {
    case .character(let character): unboundKeyMessage(character)
    case .wordLeft, .wordRight: "this key selects a sequence number on the Cluster tab"
    default:
      "\(key.label.isEmpty ? "this key" : key.label) does nothing here; press \(keys.name(of: .help)) for help"
    }
  }

  /// Names the script of a letter that is not Latin, because the Cyrillic `с` looks like `c`.
  private func unboundKeyMessage(_ character: Character) -> String {
    guard character.isLetter, let name = character.unicodeScalars.first?.properties.name,
      name.contains(#/LETTER|SYLLABLE|IDEOGRAPH|CHARACTER/#),
      let script = name.split(separator: " ").first, script != "LATIN"
    else { return "\"\(character)\" does nothing here; press \(keys.name(of: .help)) for help" }
    let scriptName: String = script == "CJK" ? "CJK" : script.lowercased().sentenceCased
    return "\"\(character)\" is \(scriptName); switch the keyboard to a Latin layout"
  }

  /// Names the step where nothing else shows it.
  ///
  /// An open question takes the place of the text about a step, and big mode has no timeline.
  private mutating func announceHiddenStep() {
    guard hasOpenQuestion, display.isBigMode, notice == nil else { return }
    notice = Notice("step \(history.step)")
  }

  /// Performs the action of a key or click, or throws if the action is unavailable.
  mutating func perform(_ action: Action) throws(InputRefusal) -> UpdateEffect {
    if let rejection = world.isAvailable(action)
      ? tabs[tab].rejectionReason(of: action) : world.pbftOnlyMessage
    {
      throw InputRefusal(rejection)
    }
    switch action {
    case .forward:
      try stepForward()
      announceHiddenStep()
    case .back:
      try performHistoryCommand(.back(1))
      announceHiddenStep()
    case .stepToSignificantEvent(let direction):
      if direction > 0 {
        try skipToNextSignificantStep()
      } else {
        try skipToPreviousSignificantStep()
      }
      announceHiddenStep()
    case .pageUpOrDown(let direction): return try moveToStopOrStep(isForwards: direction > 0)
    case .next(let target): try begin(PendingWork(.next(target), in: history))
    case .previous(let target): try performHistoryCommand(.previous(target))
    case .moveOnTimeline(let distance): try moveOnTimelineBar(by: distance)
    case .goToStart: try goToInitialPosition()
    case .goToEnd: try goToEnd()
    case .continueOrPause: return try performSpaceJob()
    case .goBackInLesson: return try goToPreviousStopOrListFaults()
    case .compareBranches: try toggleBranchComparison()
    case .toggleJumpMenu: toggle(JumpWindow())
    case .invariants: window = InvariantsWindow()
    case .outcome: try beginOutcome()
    case .listTurningPoints: listTurningPoints()
    case .swapQuorums: try swapQuorums()
    case .listParts: openPartsWindow()
    case .searchForAttack: try beginSearch(.search(SearchCommand.defaultGoal, [:]))
    case .chooseVariableToWatch: openValuesWindow()
    case .toggleStatusCollapsing:
      display.collapsesStatusMessages.toggle()
      notice = Notice(
        display.collapsesStatusMessages
          ? "STATUS messages and their answers are collapsed"
          : "STATUS messages and their answers are expanded")
    case .addNote: openPromptForNote()
    case .runOrPause: if try !startLessonPlayback() { try runOrPause() }
    case .runBackOrPause: try runBackOrPause()
    case .runFromStart where lesson != nil: try beginLesson()
    case .runFromStart:
      try performHistoryCommand(.goTo(step: 0, branch: nil))
      isRunning = true
    case .faster: try changeSpeed(preferences.speed.next, "already at the highest speed")
    case .slower: try changeSpeed(preferences.speed.previous, "already at the lowest speed")
    case .nextBranch: try goToNextBranch()

    case .selectReplica(let replicaIndex): try focus(on: replicaIndex)
    case .quiz: try askQuestionOrPromptForAnswer()
    case .enterPollResults: openPrompt("hands ")
    case .exercises: try showExercises()
    case .nextPane: moveFocus(by: 1)
    case .previousPane: moveFocus(by: -1)
    case .up: try moveMessageSelection(by: -1)
    case .down: try moveMessageSelection(by: 1)
    case .showTab(.rules) where tab == .rules && !tabs[RulesTab.self].isSearchable:
      tabs[RulesTab.self].isSearchable = true
    case .showTab(let newTab) where newTab == self.tab:
      throw InputRefusal("already on the \(newTab.title) tab")
    case .showTab(let newTab):
      try withContext { [selection] in $0.tabs[newTab].open(from: selection, &$1) }
      cursor.tab = newTab
    case .listOtherTabs: toggle(TabListWindow())
    case .tabSpecific(let tabAction): return try tabAction.action.perform(on: &self)
    case .actionsMenu: try openActionsMenu()
    case .inspectMessage(let id): showMessage(id)
    case .undo: return try undo()
    case .listFaults: try listFaults()
    case .startOver: return startOver()
    case .togglePaneZoom where tab == .cluster: return try perform(.showReplicaState)
    case .togglePaneZoom: try toggleZoom()
    case .enterBigMode: try setBigMode(true)
    case .leaveBigMode: try setBigMode(false)
    case .save: return .promptToSave
    case .screenshot: return .screenshot
    case .toggleMouse:
      preferences.capturesMouse.toggle()
      notice = Notice(
        preferences.capturesMouse
          ? "mouse support is on; you can click, scroll and drag the timeline bar"
          : "mouse support is off, so you can select text; press \(keys.name(of: .toggleMouse)) to turn it on"
      )
      return .setMouseCapture(preferences.capturesMouse)
    case .showReplicaState:
      selectRecipientOfSelectedMessage()
      toggle(StateWindow())
    case .explainProgress: explainProgress()
    case .faultMenu: toggleWhatIfMenu()
    case .crash, .restart, .equivocate, .silence, .delay, .fireTimer, .toggleMembership, .drop,
      .deliver, .hold,
      .dropAllCopies, .deliverAllCopies, .holdAllCopies, .dropIncludingResends:
      try actOnSelection(action)
    case .endView: try give(.chosen([.endView]))
    case .sendRequest: try sendNewRequest()
    case .toggleLoad: try toggleTraffic()
    case .toggleSimulationDetails:
      display.showsDetails.toggle()
      // An open question hides the details, which could answer it.
      if !mayShow.answers { notice = Notice("details are \(display.showsDetails ? "on" : "off")") }
    case .nextTheme: switchToNextTheme()
    case .toggleASCII: preferences.glyphs = preferences.glyphs.isASCII ? .unicode : .ascii
    case .openCommandPrompt: openPrompt("")
    case .help: toggle(HelpWindow())
    case .legend: toggle(LegendWindow())
    case .tour: try startOrLeaveTour()
    case .close: _ = handleEscape()
    case .redraw: return .redraw
    case .quit: return .quit
    }
    return .none
  }

  /// Handles the Escape key, and returns false if it has changed nothing.
  ///
  /// It dismisses the first of these that is active: a window, an answer, a quiz, a hint, the zoom,
  /// the introductory tour, a search or a selection. If none is active, it returns to the Cluster
  /// tab.
  private mutating func handleEscape() -> Bool {
    if presentation.isOutcomeOpen {
      presentation.dismissOutcome()
      leaveAnswer()
    } else if isTabCovered {
      returnToTab()
    } else if restoredScreen?.sequenceOfQuorums != nil {
      presentation.restoredScreen?.hideQuorums()
    } else if presentation.answer != nil {
      leaveAnswer()
      notice = Notice("you left the answer")
    } else if let quizSession = teachingAids.quizSession {
      teachingAids.quizSession = nil
      notice = Notice(
        "\(quizSession.correctCount) of \(quizSession.answeredCount) answers were correct")
    } else if hintInPanel != nil, !isFollowingScript {
      lesson?.showsHint = false
    } else if display.isZoomed {
      zoomOut()
    } else if teachingAids.tour != nil {
      leaveTour()
    } else if activeFilter?.isEmpty == false {
      updateTabs { $0.tabs[$0.tab].setSearchFilter(SearchFilter(), in: $1.scene) }
    } else {
      return clearSelectionOrLeaveTab()
    }
    return true
  }

  private mutating func clearSelectionOrLeaveTab() -> Bool {
    var isHandled: Bool = false
    updateTabs { isHandled = $0.tabs[$0.tab].handleEscape(&$1) }
    if isHandled { return true }
    let before: ScreenSelection = cursor
    if selection == .replica(replica) { cursor.tab = .cluster }
    showReplica(replica)
    return cursor != before || tab != .cluster
  }

  private mutating func changeSpeed(_ speed: Speed?, _ limitMessage: String) throws(InputRefusal) {
    guard let speed else { throw InputRefusal(limitMessage) }
    preferences.speed = speed
    notice = Notice(
      "speed \(speed.label)" + (isRunning ? "" : "; press \(keys.name(of: .runOrPause)) to run"))
  }

  private mutating func switchToNextTheme() {
    let index = Themes.all.firstIndex { $0.name == preferences.theme.name } ?? -1
    preferences.theme = Themes.all[(index + 1) % Themes.all.count]
    preferences.themeFollowsTerminal = false
    notice = Notice("theme \(preferences.theme.name)")
  }
}
