package import Cells
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension Model {
  /// Updates the model for one input, and returns the side effect that the caller must perform.
  ///
  /// The model holds all state that is needed to draw the next frame.
  package mutating func update(_ input: Input) -> UpdateEffect {
    let input: Input = if case .key(let key) = input { .key(plainForm(of: key)) } else { input }
    let stateBeforeInput = stateSnapshot
    defer { refreshDerivedState(stateBeforeInput) }
    // Cancel the current step's animation, so that the user's input does not have to wait for it.
    if input != .tick { playback.stepAnimation = nil }
    if isWorking, let response = handleInputWhileBusy(input) { return response }
    if input != .tick { noteStateBeforeInput() }
    switch input {
    case .tick:
      tick()
      if isSearchingForCauses { continueOutcome() }
      return .none
    case .resize(let size):
      display.size = size
      return .redraw
    case .backgroundColour(let isLight):
      if preferences.themeFollowsTerminal {
        preferences.theme = isLight ? Themes.light : Themes.dark
      }
      return .none
    case .wideSymbols:
      preferences.glyphs = .ascii
      appendNotice("drawing in ASCII, because this terminal's symbols are two cells wide")
      return .redraw
    case .quit: return .quit
    case .mouse(let mouse):
      interruptedSearch = nil
      return handle(mouse)
    case .paste(let text):
      // Pasted text is never interpreted as key presses.
      return isPromptOpen ? paste(text) : .none
    case .key(let key): return dispatch(withoutShiftInText(key))
    }
  }

  /// In a line of text, Shift makes no difference to an arrow.
  private func withoutShiftInText(_ key: Key) -> Key {
    guard isEditingFreeText || window?.search != nil else { return key }
    return key == .shiftLeft ? .left : key == .shiftRight ? .right : key
  }

  private mutating func dispatch(_ key: Key) -> UpdateEffect {
    if key == .control("c") { return .quit }
    if key == .control("l") { return .redraw }
    if startsOverAnywhere(key) { return startOver() }
    guard isPromptOpen else { return handle(key) }
    notice = nil
    return handlePaletteKey(key)
  }

  /// Brings the tabs, the lesson and the open window up to date after an input.
  ///
  /// Also continues to scan the history for the data that they display.
  mutating func refreshDerivedState(_ beforeInput: (moment: Moment, world: World)) {
    updatePreviousWorld(beforeInput)
    refreshActionLog()
    resumeRunAfterMenu()
    historyCache.scannedUpToStep = nil
    if selectedInFlightMessage == nil { cursor.focus = .replicas }
    if !showsClients { cursor.client = nil }
    refreshPlaybackAnimation()
    withContext { model, context in
      for tab in Tab.allCases { model.tabs[tab].refresh(&context) }
    }
    advanceTourIfStepDone()
    refreshLesson()
    refreshPresentation()
    refreshBookmark()
    refreshHeadline()
    if var openWindow = window { window = openWindow.refresh(from: self) ? openWindow : nil }
    refreshDiagnoses()
    let requiredHistoryData: [HistoryLookup] =
      [.watchedValues] + tabs[tab].requiredHistoryData(on: display)
      + (window?.requiredHistoryData(in: Scene(self)) ?? [])
      + (currentLessonDisplay.highlights.contains(.cluster(.overlap)) ? [.votes] : [])
    for lookup in requiredHistoryData { historyCache.continueScan(lookup, in: history) }
    refreshDiagram()
  }

  mutating func handle(_ key: Key) -> UpdateEffect {
    if continuesLessonRestart(key) { return .none }
    let hadNotice: Bool = notice != nil
    (notice, playback.skippedEventCount) = (nil, 0)
    if tabTakesKeys, beginAnswer(with: key) { return .none }
    if typeIntoFilter(key) { return .none }
    var isHandled: Bool = false
    let effect = withContext { isHandled = $0.offerToWindowOrOutcome(key, &$1) }
    if isHandled { return effect }
    guard let action = keys.action(for: key, on: tab) else {
      showError(message(forUnbound: key))
      return .none
    }
    guard action == .close else { return performClosingWindow(action) }
    if !handleEscape(), !hadNotice {
      notice = Notice("there is nothing to close; press \(keys.name(of: .quit)) to quit")
    }
    return .none
  }

  /// Performs the action of a key or a click, after closing a window that has no use for it.
  mutating func performClosingWindow(_ action: Action) -> UpdateEffect {
    // While a window is open, the quit key closes only the window.
    if action == .quit, !tabTakesKeys {
      returnToTab()
      return .none
    }
    let keepsOutcome = !presentation.isOutcomeOpen || OpenOutcome.staysOpen(for: action)
    let staysOpen = window?.staysOpen(for: action) ?? keepsOutcome
    if !staysOpen {
      returnToTab()
      presentation.dismissOutcome()
    }
    return perform(action)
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

  /// Performs the action of a key or click, or shows why the action is unavailable.
  mutating func perform(_ action: Action) -> UpdateEffect {
    if let rejection = world.isAvailable(action)
      ? tabs[tab].rejectionReason(of: action) : world.pbftOnlyMessage
    {
      showError(rejection)
      return .none
    }
    switch action {
    case .forward: stepForward()
    case .back: performHistoryCommand(.back(1))
    case .stepToSignificantEvent(let direction):
      if direction > 0 { skipToNextSignificantStep() } else { skipToPreviousSignificantStep() }
    case .pageUpOrDown(let direction): return moveToStopOrStep(isForwards: direction > 0)
    case .next(let target): begin(PendingWork(.next(target), in: history))
    case .previous(let target): performHistoryCommand(.previous(target))
    case .moveOnTimeline(let distance): moveOnTimelineBar(by: distance)
    case .goToStart: goToInitialPosition()
    case .goToEnd: goToEnd()
    case .continueOrPause: return performSpaceJob()
    case .goBackInLesson: return goToPreviousStopOrListFaults()
    case .compareBranches: toggleBranchComparison()
    case .toggleJumpMenu: toggle(JumpWindow())
    case .invariants: window = InvariantsWindow()
    case .outcome: beginOutcome()
    case .listTurningPoints: listTurningPoints()
    case .swapQuorums: swapQuorums()
    case .listParts: openPartsWindow()
    case .searchForAttack: beginSearch(.search(SearchCommand.defaultGoal, [:]))
    case .chooseVariableToWatch: openValuesWindow()
    case .toggleStatusCollapsing:
      display.collapsesStatusMessages.toggle()
      notice = Notice(
        display.collapsesStatusMessages
          ? "STATUS messages, their answers and repeated events are collapsed"
          : "STATUS messages, their answers and repeated events are expanded")
    case .addNote:
      // Pause, so that the step being annotated stays current while the note is typed.
      isRunning = false
      openPrompt("note \"")
    case .runOrPause: if !startLessonPlayback() { runOrPause() }
    case .runBackOrPause: runBackOrPause()
    case .runFromStart where lesson != nil: beginLesson()
    case .runFromStart:
      performHistoryCommand(.goTo(step: 0, branch: nil))
      isRunning = true
    case .faster: changeSpeed(preferences.speed.next, "already at the highest speed")
    case .slower: changeSpeed(preferences.speed.previous, "already at the lowest speed")
    case .nextBranch: goToNextBranch()

    case .selectReplica(let replicaIndex): focus(on: replicaIndex)
    case .quiz: askQuestionOrPromptForAnswer()
    case .enterPollResults: openPrompt("hands ")
    case .exercises: showExercises()
    case .nextPane: moveFocus(by: 1)
    case .previousPane: moveFocus(by: -1)
    case .up: moveMessageSelection(by: -1)
    case .down: moveMessageSelection(by: 1)
    case .showTab(.rules) where tab == .rules && !tabs[RulesTab.self].isSearchable:
      tabs[RulesTab.self].isSearchable = true
    case .showTab(let newTab) where newTab == self.tab:
      showError("already on the \(newTab.title) tab")
    case .showTab(let newTab):
      withContext { [selection] in $0.tabs[newTab].open(from: selection, &$1) }
      cursor.tab = newTab
    case .listOtherTabs: window = TabListWindow()
    case .tabSpecific(let tabAction): return tabAction.action.perform(on: &self)
    case .actionsMenu: openActionsMenu()
    case .inspectMessage(let id): showMessage(id)
    case .undo: return undo()
    case .listFaults: listFaults()
    case .startOver: return startOver()
    case .togglePaneZoom: toggleZoom()
    case .enterBigMode: setBigMode(true)
    case .leaveBigMode: setBigMode(false)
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
      actOnSelection(action)
    case .endView: performPlanned(.endView)
    case .sendRequest: sendNewRequest()
    case .toggleLoad: toggleTraffic()
    case .toggleSimulationDetails: display.showsDetails.toggle()
    case .nextTheme: switchToNextTheme()
    case .toggleASCII: preferences.glyphs = preferences.glyphs.isASCII ? .unicode : .ascii
    case .openCommandPrompt: openPrompt("")
    case .help: toggle(HelpWindow())
    case .legend:
      window = HelpWindow(scrollOffset: HelpTextBuilder(scene: Scene(self)).legendStartRow)
    case .tour: toggleTour()
    case .close: _ = handleEscape()
    case .redraw: return .redraw
    case .quit: return .quit
    }
    return .none
  }

  /// Handles the Escape key, and returns false if it has changed nothing.
  ///
  /// It dismisses the first of these that is active: a window, an answer, a quiz, the zoom, the introductory
  /// tour, a search or a selection. If none is active, it returns to the Cluster tab.
  private mutating func handleEscape() -> Bool {
    if presentation.isOutcomeOpen {
      presentation.dismissOutcome()
      leaveAnswer()
    } else if isTabCovered {
      returnToTab()
    } else if presentation.answer != nil {
      leaveAnswer()
      notice = Notice("you left the answer")
    } else if let quizSession = teachingAids.quizSession {
      teachingAids.quizSession = nil
      notice = Notice(
        "\(quizSession.correctCount) of \(quizSession.answeredCount) answers were correct")
    } else if display.isZoomed {
      zoomOut()
    } else if teachingAids.tour != nil {
      leaveTour()
    } else if activeFilter?.isEmpty == false {
      withContext { $0.tabs[$0.tab].setSearchFilter(SearchFilter(), in: $1.scene) }
    } else {
      return clearSelectionOrLeaveTab()
    }
    return true
  }

  private mutating func clearSelectionOrLeaveTab() -> Bool {
    var isHandled: Bool = false
    withContext { isHandled = $0.tabs[$0.tab].handleEscape(&$1) }
    if isHandled { return true }
    let before: ScreenSelection = cursor
    if selection == .replica(replica) { cursor.tab = .cluster }
    showReplica(replica)
    return cursor != before || tab != .cluster
  }

  private mutating func changeSpeed(_ speed: Speed?, _ limitMessage: String) {
    guard let speed else { return showError(limitMessage) }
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
