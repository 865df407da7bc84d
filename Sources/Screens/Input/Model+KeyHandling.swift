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
    let stateBeforeInput = stateSnapshot
    defer { refreshDerivedState(stateBeforeInput) }
    // Cancel the current step's animation, so that the user's input does not have to wait for it.
    if input != .tick { playback.stepAnimation = nil }
    if isWorking, let response = handleInputWhileBusy(input) { return response }
    switch input {
    case .tick:
      tick()
      if isSearchingForCauses { shownOutcome?.continueSearch() }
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
    case .key(var key):
      // Where rounds are out of reach, Shift makes no difference to an arrow.
      if key == .shiftLeft || key == .shiftRight,
        isPromptOpen || window?.allows(.next(.round)) == false
      {
        key = key == .shiftLeft ? .left : .right
      }
      if key == .control("c") { return .quit }
      if key == .control("l") { return .redraw }
      if isPromptOpen {
        notice = nil
        return handlePaletteKey(key)
      }
      return handle(key)
    }
  }

  /// Brings the tabs, the lesson and the open window up to date after an input.
  ///
  /// Also continues to scan the history for the data that they display.
  mutating func refreshDerivedState(_ beforeInput: (moment: Moment, world: World)) {
    updatePreviousWorld(beforeInput)
    historyCache.scannedUpToStep = nil
    if selectedInFlightMessage == nil { cursor.focus = .replicas }
    if !showsClients { cursor.client = nil }
    refreshPlaybackAnimation()
    withContext { model, context in
      for tab in Tab.allCases { model.tabs[tab].refresh(&context) }
    }
    advanceTourIfStepDone()
    refreshLesson()
    refreshOutcome()
    refreshRounds()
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
    (notice, playback.skippedEventCount) = (nil, 0)
    if overlay == nil, beginAnswer(with: key) { return .none }
    if typeIntoFilter(key) { return .none }
    var isHandled: Bool = false
    let effect: UpdateEffect = updateWindow {
      isHandled = $0.handle($0.receivesRawKeys ? key : $1.scene.keys.defaultKey(key), &$1)
    }
    if isHandled { return effect }
    guard let action = action(for: key) else {
      if case .character(let character) = key {
        showError(Self.unboundKeyMessage(character))
      } else if key == .wordLeft || key == .wordRight {
        showError("this key selects a sequence number on the Cluster tab")
      }
      return .none
    }
    if let window, !window.allows(action) {
      showError("this key does not work while a window is open; press Esc to close it")
      return .none
    }
    // While a window is open, the quit key closes only the window.
    if action == .quit, overlay != nil {
      overlay = nil
      return .none
    }
    return perform(action)
  }

  /// Returns the key's action in the current state.
  ///
  /// A Mac's delete key sends Backspace, so that key acts as Del wherever it has no other use.
  private func action(for key: Key) -> Action? {
    key == .backspace && lesson == nil && teachingAids.tour == nil && teachingAids.answer == nil
      && activeFilter == nil
      ? .replayWithoutCommand : keys.action(for: key, on: tab)
  }

  /// Names the script of a letter that is not Latin, because the Cyrillic `с` looks like `c`.
  private static func unboundKeyMessage(_ character: Character) -> String {
    guard character.isLetter, let name = character.unicodeScalars.first?.properties.name,
      name.contains(#/LETTER|SYLLABLE|IDEOGRAPH|CHARACTER/#),
      let script = name.split(separator: " ").first, script != "LATIN"
    else { return "\"\(character)\" does nothing here; press ? for help" }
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
    if let direction = action.directionBetweenStops {
      if movesThroughAnswer(direction), !isRunning {
        moveThroughAnswer(direction)
        return .none
      }
      teachingAids.answer = nil
    }
    let outcomeWindow: OutcomeWindow? = window as? OutcomeWindow
    if window?.closesForOtherActions == true, !action.isGlobal, action != .enterBigMode,
      action != .leaveBigMode
    {
      overlay = nil
    }
    switch action {
    case .forward: stepForward()
    case .back: performHistoryCommand(.back(1))
    case .stepToSignificantEvent(let direction):
      if direction > 0 { skipToNextSignificantStep() } else { skipToPreviousSignificantStep() }
    // A presentation clicker sends only Page Up and Page Down, so these keys move between lesson
    // stops, the points at which a lesson waits.
    case .pageUpOrDown(let distance) where lesson != nil:
      if distance > 0 { goToNextStop() } else { goToPreviousStop() }
    case .pageUpOrDown(let distance):
      if distance > 0 { stepForward() } else { performHistoryCommand(.back(1)) }
    case .next(let target): begin(PendingWork(.next(target), in: history))
    case .previous(let target): performHistoryCommand(.previous(target))
    case .moveOnTimeline(let distance): moveOnTimelineBar(by: distance)
    case .goToStart: goToInitialPosition()
    case .goToEnd: goToEnd()
    case .continueOrPause where hasSolvedTask:
      if let exercise = nextExercise { return .open(exercise.path) }
      showExercises()
    case .continueOrPause where lesson != nil && !isSolvingExercise: goToNextStop()
    case .continueOrPause where teachingAids.tour != nil: moveTour(by: 1)
    case .goBackInLesson where teachingAids.tour != nil: moveTour(by: -1)
    // Space pauses playback, whether it is running forwards or backwards.
    case .continueOrPause: if isRunning { isRunning = false } else { runOrPause() }
    case .goBackInLesson
    where lesson == nil && activeFilter?.isEmpty == true && !display.isPlainMode:
      showError("the search is empty")
    case .goBackInLesson: goToPreviousStop()
    case .compareBranches: toggleBranchComparison()
    case .toggleJumpMenu: toggle(JumpWindow())
    case .invariants: window = InvariantsWindow()
    case .outcome: beginSearch(.outcome)
    case .listQuestions: listQuestions()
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
    case .tabSpecific(let tabAction): return tabAction.action.perform(on: &self)
    case .actionsMenu: openActionsMenu()
    case .inspectMessage(let id): showMessage(id)
    case .replayWithoutCommand: return takeBack()
    case .togglePaneZoom: toggleZoom()
    case .enterBigMode: setBigMode(true)
    case .leaveBigMode: setBigMode(false)
    case .screenshot: return .screenshot
    case .toggleMouse:
      preferences.capturesMouse.toggle()
      notice = Notice(
        preferences.capturesMouse
          ? "mouse support is on; you can click, scroll and drag the timeline bar"
          : "mouse support is off, so you can select text; press m to turn it on")
      return .setMouseCapture(preferences.capturesMouse)
    case .showReplicaState:
      selectRecipientOfSelectedMessage()
      toggle(StateWindow())
    case .explainProgress where outcomeWindow?.showsEvidence == false:
      window = OutcomeWindow(showsEvidence: true)
    case .explainProgress:
      selectRecipientOfSelectedMessage()
      toggleWhyWindow(about: outcomeWindow == nil ? nil : shownOutcome?.explainedSequence)
    case .faultMenu: toggleWhatIfMenu()
    case .crash, .restart, .equivocate, .silence, .delay, .fireTimer, .toggleMembership, .drop,
      .deliver, .hold,
      .dropAllCopies, .deliverAllCopies, .holdAllCopies, .dropIncludingResends:
      actOnSelection(action)
    case .endView: performPlanned(.endView)
    case .sendRequest: sendNewRequest()
    case .toggleLoad: toggleAutomaticRequests()
    case .toggleSimulationDetails: display.wantsDetails = !display.showsDetails
    case .nextTheme: switchToNextTheme()
    case .toggleASCII: preferences.glyphs = preferences.glyphs.isASCII ? .unicode : .ascii
    case .openCommandPrompt: openPrompt("")
    case .help: toggle(HelpWindow())
    case .legend:
      window = HelpWindow(scrollOffset: HelpTextBuilder(scene: Scene(self)).legendStartRow)
    case .tour: toggleTour()
    case .close: handleEscape()
    case .redraw: return .redraw
    case .quit: return .quit
    }
    return .none
  }

  /// Handles the Escape key.
  ///
  /// It dismisses the first of these that is active: a window, an answer, a quiz, the zoom, the introductory
  /// tour, a search or a selection. If none is active, it returns to the Cluster tab.
  private mutating func handleEscape() {
    if overlay != nil {
      if window is OutcomeWindow { teachingAids.answer = nil }
      overlay = nil
    } else if teachingAids.answer.take() != nil {
      notice = Notice("you left the answer")
    } else if let quizSession = teachingAids.quizSession {
      teachingAids.quizSession = nil
      notice = Notice(
        "\(quizSession.correctCount) of \(quizSession.answeredCount) answers were correct")
    } else if display.isZoomed {
      display.isZoomed = false
    } else if teachingAids.tour != nil {
      leaveTour()
    } else if activeFilter?.isEmpty == false {
      withContext { $0.tabs[$0.tab].setSearchFilter(SearchFilter(), in: $1.scene) }
    } else {
      var isHandled: Bool = false
      withContext { isHandled = $0.tabs[$0.tab].handleEscape(&$1) }
      if isHandled { return }
      if selection == .replica(replica) { cursor.tab = .cluster }
      showReplica(replica)
    }
  }

  private mutating func changeSpeed(_ speed: Speed?, _ limitMessage: String) {
    guard let speed else { return showError(limitMessage) }
    preferences.speed = speed
    notice = Notice("speed \(speed.label)" + (isRunning ? "" : "; press . to run"))
  }

  private mutating func switchToNextTheme() {
    let index = Themes.all.firstIndex { $0.name == preferences.theme.name } ?? -1
    preferences.theme = Themes.all[(index + 1) % Themes.all.count]
    preferences.themeFollowsTerminal = false
    notice = Notice("theme \(preferences.theme.name)")
  }
}
