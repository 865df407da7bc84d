internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Moves forwards and backwards through the history.
extension Model {
  /// Performs a command that navigates or annotates the history, such as `back` or `note`.
  ///
  /// Returns false, and shows the reason, if the command fails.
  @discardableResult
  mutating func performHistoryCommand(_ command: TimeCommand) -> Bool {
    runToCompletion(PendingWork(command, in: history))
  }

  /// Shows the result of a command that navigates or annotates the history.
  mutating func reportHistoryCommand(_ command: TimeCommand, _ work: PendingWork) {
    switch command {
    case .name, .note, .breakAt, .breakOff, .watch, .watchOff, .forget: playback.hasOwnWork = true
    case .next(.round), .previous(.round): showCurrentRound(comingFrom: work.startStep)
    case .forward, .back, .backFor, .backUntil, .next, .previous, .goTo, .goToTime: break
    }
    // Deleting a branch renumbers the others, so update the stored branch indices.
    if case .forget = command {
      teachingAids.lesson?.updateBranchIndices(work.initialBranchNames, toMatch: history)
      tabs[TimelineTab.self].updateBranchIndices(work.initialBranchNames, toMatch: history)
    }
    if case .note(let text) = command { listNote(text, replacing: work.originalUserNote) }
    if case .note(let text) = command, let note = work.originalUserNote, !text.isEmpty {
      notice = Notice("replaced the note \"\(note)\"")
    } else if let text = confirmation(command) {
      notice = Notice(text)
    }
    reportBreakpoint()
  }

  /// Returns the message that confirms a command, such as "all breakpoints removed", or nil if the
  /// command has none.
  private func confirmation(_ command: TimeCommand) -> String? {
    switch command {
    case .note(let text): text.isEmpty ? "removed the note at step \(history.step)" : nil
    case .name(let name): "this branch is now called \(name)"
    case .breakAt(let condition): "breakpoint set: \(condition.text)"
    case .breakOff(let condition):
      condition.map { "breakpoint removed: \($0.text)" } ?? "all breakpoints removed"
    case .watch(let watchExpression): "watching \(watchExpression.text)"
    case .watchOff(let watchExpression):
      "stopped watching \(watchExpression?.text ?? "all values")"
    case .forget(let name): "deleted branch \(name) and all branches that started from it"
    case .forward, .back, .backFor, .backUntil, .next, .previous, .goTo, .goToTime: nil
    }
  }

  /// Reports the breakpoint that was reached, if any.
  mutating func reportBreakpoint() {
    if let condition = history.stoppedAt {
      notice = Notice("stopped at a breakpoint: \(condition.text)")
    }
  }

  /// Moves one event forward, replaying the recorded step or simulating a new one.
  ///
  /// If that is not possible, shows the reason to the user and returns false.
  @discardableResult
  mutating func advance() -> Bool {
    guard history.step < history.end || world.nextEvent != nil else {
      showError(noPendingEventsMessage)
      isRunning = false
      return false
    }
    do {
      try history.advance()
      return true
    } catch {
      showError(error.description)
      isRunning = false
      return false
    }
  }

  /// The message shown when no events are pending, with a hint on how to continue.
  var noPendingEventsMessage: String {
    lesson.map { !$0.isOver } == true
      ? "no events are pending; \(hint(.nextLessonStop))"
      : "no events are pending; \(hint(.request))"
  }

  /// Goes back to the step that was on screen when the scenario or session was opened.
  ///
  /// Earlier steps are seldom of interest. Goes to step 0 instead if the user is already at or
  /// before that step, or on a branch that does not contain it.
  mutating func goToInitialPosition() {
    let (branch, step) = playback.initialPosition
    if history.step > step, history.branches[history.indexOfBranch(storing: step)].id == branch,
      step > 0
    {
      performHistoryCommand(.goTo(step: step, branch: nil))
      notice = Notice("the simulation opened at this step; press Home again for step 0")
    } else {
      goToStart()
    }
  }

  mutating func goToStart() {
    if history.step == 0 { showError("already at the first step") }
    performHistoryCommand(.goTo(step: 0, branch: nil))
  }

  mutating func goToEnd() {
    isRunning = false
    guard history.step < history.end else {
      return showError("this is the last step simulated so far; \(hint(.continueStepping))")
    }
    performHistoryCommand(.goTo(step: nil, branch: nil))
  }

  mutating func goToNextBranch() {
    isRunning = false
    guard history.branches.count > 1 else {
      return showError(
        "there is only one branch; go back and do something different to create another")
    }
    goToBranch(at: (history.branch + 1) % history.branches.count)
  }

  /// Moves to the end of a branch and shows the branch's title.
  mutating func goToBranch(at branch: Int) {
    let name = history.branches[branch].name
    guard performHistoryCommand(.goTo(step: nil, branch: name)) else { return }
    let words: String? = showsBranchNames ? title(ofBranch: branch) : words(forBranch: branch)
    let prefix: String = words.map { "\($0): " } ?? ""
    notice = Notice("\(prefix)branch \(branch + 1) of \(history.branches.count)")
  }

  // MARK: Timeline bar

  /// Moves one column along the timeline bar, skipping columns that contain no step.
  ///
  /// It moves forwards if `distance` is positive, otherwise backwards.
  mutating func moveOnTimelineBar(by distance: Int) {
    isRunning = false
    let bar = bar
    let currentColumn = bar.cell(of: history.step)
    if distance > 0 {
      guard history.step < history.end else {
        return showError("this is the last step simulated so far; \(hint(.continueStepping))")
      }
      var nextColumn = currentColumn + 1
      while bar.steps(of: nextColumn) == nil, nextColumn < bar.columns - 1 { nextColumn += 1 }
      history.seek(max(history.step + 1, bar.steps(of: nextColumn)?.lowerBound ?? history.end))
    } else {
      guard history.step > 0 else { return showError("already at the first step") }
      var previousColumn = currentColumn - 1
      while bar.steps(of: previousColumn) == nil, previousColumn > 0 { previousColumn -= 1 }
      history.seek(min(history.step - 1, bar.steps(of: previousColumn)?.lowerBound ?? 0))
    }
  }

  /// Moves to the step under the mouse pointer while the timeline bar is dragged.
  mutating func dragTimeline(to position: Position) {
    guard display.meetsMinimumSize else { return }
    let timelineRow: TimelineRowDrawing = TimelineRowDrawing(scene: Scene(self))
    let barRegion = timelineRow.timelineRowLayout(ScreenLayout(display.size).timeline).bar
    let step = timelineRow.timelineBar(barRegion).step(at: position.x - barRegion.x)
    if step != history.step { performHistoryCommand(.goTo(step: step, branch: nil)) }
  }

  /// The timeline bar as it is drawn; an 80-column screen is assumed until the size is known.
  private var bar: TimelineBar {
    let size: Size = display.size.isEmpty ? Size(columns: 80, rows: 24) : display.size
    let timelineRow: TimelineRowDrawing = TimelineRowDrawing(scene: Scene(self))
    return timelineRow.timelineBar(timelineRow.timelineRowLayout(ScreenLayout(size).timeline).bar)
  }
}

/// Stepping through the simulation by hand, optionally skipping routine events such as STATUS
/// messages.
extension Model {
  mutating func stepForward() {
    isRunning = false
    let animation: StepAnimation = StepAnimation(from: self)
    guard advance() else { return }
    reportBreakpoint()
    animate(animation)
  }

  /// Advances past routine events, such as STATUS messages, to the next significant step.
  mutating func skipToNextSignificantStep() {
    isRunning = false
    let animation: StepAnimation = StepAnimation(from: self)
    playback.skippedEventCount = max(advancePastRoutineEvents().count - 1, 0)
    if notice == nil { reportBreakpoint() }
    animate(animation)
  }

  mutating func skipToPreviousSignificantStep() {
    let animation: StepAnimation = StepAnimation(from: self)
    let previousStep: Int = max(history.step - 1, 0)
    let targetStep: Int = history.lastSignificantStep(
      in: max(previousStep - History.eventSkippingLimit.events, 0)...previousStep,
      isStop: mustStopSkipping)
    guard performHistoryCommand(.back(previousStep - targetStep + 1)) else { return }
    playback.skippedEventCount = previousStep - targetStep
    animate(animation)
  }

  /// Advances past routine events, such as STATUS messages, and returns the time of each event that
  /// ran.
  ///
  /// Skipping ends early at a breakpoint or at a step that must be shown (see `mustStopSkipping`).
  /// `eventSkippingLimit` bounds the distance.
  mutating func advancePastRoutineEvents() -> [Instant] {
    let start: (step: Int, time: Instant) = (history.step, world.now)
    var eventTimes: [Instant] = []
    while advance() {
      eventTimes.append(world.now)
      guard history.skipsCurrentStep(startingAt: start), !mustStopSkipping(history.step) else {
        break
      }
    }
    return eventTimes
  }

  /// Returns whether `step` must be shown rather than skipped, because it has a note, a lesson
  /// stops there, or a command comes next.
  private func mustStopSkipping(_ step: Int) -> Bool {
    if case .command? = history.recordedAction(after: step) { return true }
    return history.note(at: step) != nil
      || lesson?.reachedStops.contains { $0.step == step && $0.isOnCurrentBranch(of: history) }
        == true
  }
}
