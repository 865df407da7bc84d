internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Moves forwards and backwards through the history.
extension Model {
  /// Performs a command that navigates or annotates the history, such as `back` or `name`.
  mutating func performHistoryCommand(_ command: TimeCommand) throws(InputRefusal) {
    try runToCompletion(PendingWork(command, in: history))
  }

  /// Shows the result of a command that navigates or annotates the history.
  mutating func reportHistoryCommand(_ command: TimeCommand, _ work: PendingWork) {
    switch command {
    case .name, .note, .breakAt, .breakOff, .watch, .watchOff, .forget: playback.hasOwnWork = true
    case .next(.round), .previous(.round): showCurrentRound(comingFrom: work.start.step)
    case .forward, .back, .backFor, .backUntil, .next, .previous, .goTo, .goToTime: break
    }
    // Deleting a branch renumbers the others, so update the stored branch indices.
    if case .forget = command {
      teachingAids.lesson?.updateBranchIndices(work.start.branchNames, toMatch: history)
      tabs[TimelineTab.self].updateBranchIndices(work.start.branchNames, toMatch: history)
    }
    if let text = confirmation(command) { notice = Notice(text) }
    if case .forget(let name) = command {
      recordDeletion(ofBranch: name, from: work.earlierBranches)
    }
    reportBreakpoint()
  }

  /// Returns the message that confirms a command, such as "all breakpoints removed", or nil if the
  /// command has none.
  private func confirmation(_ command: TimeCommand) -> String? {
    switch command {
    case .name(let name): "this branch is now called \(name)"
    case .breakAt(let condition): "breakpoint set: \(condition.text)"
    case .breakOff(let condition):
      condition.map { "breakpoint removed: \($0.text)" } ?? "all breakpoints removed"
    case .watch(let watchExpression): "watching \(watchExpression.text)"
    case .watchOff(let watchExpression):
      "stopped watching \(watchExpression?.text ?? "all values")"
    case .forget(let name): "deleted branch \(name) and all branches that started from it"
    case .forward, .back, .backFor, .backUntil, .next, .previous, .goTo, .goToTime, .note: nil
    }
  }

  /// Reports the breakpoint that was reached, if any.
  mutating func reportBreakpoint() { notice = breakpointNotice ?? notice }

  var breakpointNotice: Notice? {
    history.stoppedAt.map { Notice("stopped at a breakpoint: \($0.text)") }
  }

  /// Moves one event forward, replaying the recorded step or simulating a new one.
  mutating func advance() throws(InputRefusal) {
    guard history.step < history.end || world.nextEvent != nil else {
      throw InputRefusal(noPendingEventsMessage)
    }
    do throws(CommandError) { try history.advance() } catch { throw InputRefusal(error) }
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
  mutating func goToInitialPosition() throws(InputRefusal) {
    let (branch, step) = playback.initialPosition
    if history.step > step, history.branches[history.indexOfBranch(storing: step)].id == branch,
      step > 0
    {
      try performHistoryCommand(.goTo(step: step, branch: nil))
      notice = Notice("the simulation opened at this step; press Home again for step 0")
    } else {
      try goToStart()
    }
  }

  mutating func goToStart() throws(InputRefusal) {
    isRunning = false
    guard history.step > 0 else { throw InputRefusal("already at the first step") }
    try performHistoryCommand(.goTo(step: 0, branch: nil))
  }

  mutating func goToEnd() throws(InputRefusal) {
    isRunning = false
    guard history.step < history.end else {
      throw InputRefusal("this is the last step simulated so far; \(hint(.continueStepping))")
    }
    try performHistoryCommand(.goTo(step: nil, branch: nil))
  }

  mutating func goToNextBranch() throws(InputRefusal) {
    isRunning = false
    guard history.branches.count > 1 else {
      throw InputRefusal(
        "there is only one branch; go back and do something different to create another")
    }
    try goToBranch(at: (history.branch + 1) % history.branches.count)
  }

  /// Moves to the end of a branch and shows the branch's title.
  mutating func goToBranch(at branch: Int) throws(InputRefusal) {
    let name = history.branches[branch].name
    try performHistoryCommand(.goTo(step: nil, branch: name))
    notice = Notice("\(title(ofBranch: branch)): branch \(branch + 1) of \(history.branches.count)")
  }

  // MARK: Timeline bar

  /// Moves one column along the timeline bar, skipping columns that contain no step.
  ///
  /// It moves forwards if `distance` is positive, otherwise backwards.
  mutating func moveOnTimelineBar(by distance: Int) throws(InputRefusal) {
    isRunning = false
    let bar = bar
    let currentColumn = bar.cell(of: history.step)
    if distance > 0 {
      guard history.step < history.end else {
        throw InputRefusal("this is the last step simulated so far; \(hint(.continueStepping))")
      }
      var nextColumn = currentColumn + 1
      while bar.steps(of: nextColumn) == nil, nextColumn < bar.columns - 1 { nextColumn += 1 }
      history.seek(max(history.step + 1, bar.steps(of: nextColumn)?.lowerBound ?? history.end))
    } else {
      guard history.step > 0 else { throw InputRefusal("already at the first step") }
      var previousColumn = currentColumn - 1
      while bar.steps(of: previousColumn) == nil, previousColumn > 0 { previousColumn -= 1 }
      history.seek(min(history.step - 1, bar.steps(of: previousColumn)?.lowerBound ?? 0))
    }
  }

  /// Moves to the step under the mouse pointer while the timeline bar is dragged.
  mutating func dragTimeline(to position: Position) throws(InputRefusal) {
    guard display.meetsMinimumSize else { return }
    let timelineRow: TimelineRowDrawing = TimelineRowDrawing(scene: Scene(self))
    let barRegion = timelineRow.timelineRowLayout(ScreenLayout(timelineRow.scene).timeline).bar
    let step = timelineRow.timelineBar(barRegion).step(at: position.x - barRegion.x)
    if step != history.step { try performHistoryCommand(.goTo(step: step, branch: nil)) }
  }

  /// The timeline bar as it is drawn; an 80-column screen is assumed until the size is known.
  private var bar: TimelineBar {
    let size: Size = display.size.isEmpty ? Size(columns: 80, rows: 24) : display.size
    let timelineRow: TimelineRowDrawing = TimelineRowDrawing(scene: Scene(self))
    let row: Region = Region(size: size).row(0)
    return timelineRow.timelineBar(timelineRow.timelineRowLayout(row).bar)
  }

  /// The hint that tells the user how to reach another branch of the simulation's history.
  ///
  /// The usual shortcut is `o`. A search field would treat that letter as text, so on a tab with a
  /// search field the hint suggests `T`.
  var otherBranchesHint: String {
    tabs[tab].searchFilter != nil && !display.isPlainMode
      ? "press \(keys.name(of: .showTab(.timeline))) to list both" : hint(.otherBranches)
  }
}

/// Stepping through the simulation by hand, optionally skipping routine events such as STATUS
/// messages.
extension Model {
  mutating func stepForward() throws(InputRefusal) {
    isRunning = false
    let animation: StepAnimation = StepAnimation(from: self)
    try advance()
    reportBreakpoint()
    animate(animation)
  }

  /// Advances past routine events, such as STATUS messages, to the next significant step.
  mutating func skipToNextSignificantStep() throws(InputRefusal) {
    isRunning = false
    let animation: StepAnimation = StepAnimation(from: self)
    let startStep = history.step
    // The run may end after some routine events, which are shown all the same.
    defer {
      playback.skippedEventCount = max(history.step - startStep - 1, 0)
      animate(animation)
    }
    try advancePastRoutineEvents()
    reportBreakpoint()
  }

  mutating func skipToPreviousSignificantStep() throws(InputRefusal) {
    let animation: StepAnimation = StepAnimation(from: self)
    let previousStep: Int = max(history.step - 1, 0)
    let targetStep: Int = history.lastSignificantStep(
      in: max(previousStep - History.eventSkippingLimit.events, 0)...previousStep,
      isStop: mustStopSkipping)
    try performHistoryCommand(.back(previousStep - targetStep + 1))
    playback.skippedEventCount = previousStep - targetStep
    animate(animation)
  }

  /// Advances past routine events, such as STATUS messages, and passes on the time of each event.
  ///
  /// Skipping ends early at a breakpoint or at a step that must be shown (see `mustStopSkipping`).
  /// `eventSkippingLimit` bounds the distance.
  mutating func advancePastRoutineEvents(onEvent: (Instant) -> Void = { _ in }) throws(InputRefusal)
  {
    let start = (step: history.step, time: world.now)
    repeat {
      try advance()
      onEvent(world.now)
    } while history.skipsCurrentStep(startingAt: start) && !mustStopSkipping(history.step)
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
