package import Cells
internal import Evidence
internal import Language
internal import Scenarios
internal import Simulation

/// Takes each input, and afterwards brings the state that is derived from the rest up to date.
extension Model {
  /// Updates the model for one input, and returns the side effect that the caller must perform.
  ///
  /// The model holds all state that is needed to draw the next frame.
  package mutating func update(_ input: Input) -> UpdateEffect {
    let input: Input = if case .key(let key) = input { .key(plainForm(of: key)) } else { input }
    return change { model in
      do throws(InputRefusal) {
        // A tick only continues what the script or the user has begun.
        if input == .tick { return try model.handle(input) }
        return try model.watchingScript { model throws(InputRefusal) in try model.handle(input) }
      } catch {
        model.report(error)
        return .none
      }
    }
  }

  /// Makes one change to the model, and then refreshes derived state, also after a refusal.
  ///
  /// Everything that the change does to the simulation is one action for undo.
  mutating func change<Result, Failure: Error>(_ body: (inout Model) throws(Failure) -> Result)
    throws(Failure) -> Result
  {
    let before = (moment: history.moment, world: world)
    if !isWorking { actionLog.stateBeforeInput = undoableState }
    defer { refreshDerivedState(before) }
    return try body(&self)
  }

  private mutating func handle(_ input: Input) throws(InputRefusal) -> UpdateEffect {
    // Cancel the current step's animation, so that the user's input does not have to wait for it.
    if input != .tick { playback.stepAnimation = nil }
    if isWorking, let response = handleInputWhileBusy(input) { return response }
    switch input {
    case .tick:
      tick()
      if isSearchingForCauses { try continueOutcome() }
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
      return try handle(mouse)
    case .paste(let text):
      // Pasted text is never interpreted as key presses.
      return isPromptOpen ? try paste(text) : .none
    case .key(let key): return try handle(key)
    }
  }

  // MARK: Derived state

  /// Brings the tabs, the lesson and the open window up to date after an input.
  ///
  /// Also continues to scan the history for the data that they display.
  private mutating func refreshDerivedState(_ beforeInput: (moment: Moment, world: World)) {
    updatePreviousWorld(beforeInput)
    refreshActionLog()
    resumeRunAfterMenu()
    historyCache.scannedUpToStep = nil
    if selectedInFlightMessage == nil { cursor.focus = .replicas }
    if !showsClients { cursor.client = nil }
    refreshPlaybackAnimation()
    refreshTabs()
    advanceTourIfStepDone()
    refreshLesson()
    refreshPresentation()
    historyCache.messages.keptStep =
      openOutcome?.shown.outcome.subject?.sendStep ?? restoredScreen?.keptStep
    historyCache.messages.update(from: history)
    refreshBookmark()
    refreshHeadline()
    if var openWindow = window { window = openWindow.refresh(from: self) ? openWindow : nil }
    refreshDiagnoses()
    refreshRunText()
    let showsQuorums: Bool =
      currentLessonDisplay.highlights.contains(.cluster(.overlap))
      || restoredScreen?.sequenceOfQuorums != nil
    let requiredHistoryData: [HistoryLookup] =
      [.watchedValues] + tabs[tab].requiredHistoryData
      + (window?.requiredHistoryData(in: Scene(self)) ?? [])
      + (showsQuorums ? [.votes] : [])
    for lookup in requiredHistoryData { historyCache.continueScan(lookup, in: history) }
    refreshDiagram()
    if restoreSelectionOfTab() { refreshTabs() }
    refreshScreenOfNotes()
  }

  private mutating func refreshTabs() {
    updateTabs { model, context in
      for tab in Tab.allCases { model.tabs[tab].refresh(&context) }
    }
  }

  /// Caches the simulation state from one step earlier.
  ///
  /// If the user has just moved one step forward, `beforeUpdate` already holds that state. After
  /// any other move, the state is recomputed from the history.
  private mutating func updatePreviousWorld(_ beforeUpdate: (moment: Moment, world: World)) {
    let step = history.step
    // Return early if the simulation has not moved. Compare the configuration and the time too,
    // because a newly opened simulation may be at the same step.
    let hasSameConfiguration = beforeUpdate.world.configuration == world.configuration
    if hasSameConfiguration, positionInHistory(ofStep: step) == beforeUpdate.moment,
      beforeUpdate.world.now == world.now
    {
      return
    }
    if hasSameConfiguration, step > 0, positionInHistory(ofStep: step - 1) == beforeUpdate.moment {
      historyCache.previousWorld = beforeUpdate.world
    } else {
      historyCache.previousWorld = history.previousWorld
    }
  }

  /// Finishes collecting the data that the screen needs from the simulation history.
  ///
  /// Does nothing during playback.
  package mutating func finishHistoryScans() {
    while isScanningHistory, !isRunning { _ = update(.tick) }
  }

  /// Returns the position of `step` in the branching history.
  ///
  /// If several branches share the step, the position names the branch in which the step first ran.
  func positionInHistory(ofStep step: Int) -> Moment {
    Moment(branch: history.indexOfBranch(storing: step), step: step)
  }
}
