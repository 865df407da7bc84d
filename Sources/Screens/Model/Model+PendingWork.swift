internal import Cells
internal import Language
package import PBFT
internal import Simulation

/// Runs long operations a few steps at a time, so that the screen stays responsive.
///
/// An operation continues until it finishes or the user interrupts it. The result is the same
/// however the steps are divided up.
extension Model {
  /// The number of simulation steps to run immediately when an operation starts.
  ///
  /// This is enough to finish almost any operation started by a key press. No key is read
  /// meanwhile, so even a slow machine discards none during a short operation.
  private static let initialStepBudget = 1_000
  /// The number of simulation steps to run between checks of the clock.
  ///
  /// With signed messages, these steps take a few milliseconds in total.
  private static let stepsPerClockCheck = 16

  /// Whether a long operation is in progress; ``continueWork(until:clock:)`` continues it.
  package var isWorking: Bool {
    workQueue.currentWork != nil || workQueue.awaitsJob || workQueue.pastedLines != nil
  }

  /// Makes `work` the pending work and starts to run it.
  mutating func begin(_ work: PendingWork) throws(InputRefusal) {
    if try staysAtStep(work) { return }
    workQueue.currentWork = work
    try startPendingWork()
  }

  /// Starts to run the pending work.
  ///
  /// If `workQueue.runsWorkInSlices` is true, this call is limited to roughly `initialStepBudget`
  /// steps. Otherwise the work runs until it ends or is interrupted.
  mutating func startPendingWork() throws(InputRefusal) {
    if workQueue.currentWork?.pausesRun != false { isRunning = false }
    if workQueue.pastedLines == nil { workQueue.completedStepCount = 0 }
    repeat {
      try continueWork(for: Self.initialStepBudget)
      if workQueue.runsWorkInSlices { return }
      workQueue.reportStep(history.step)
      if workQueue.currentWork != nil, workQueue.isInterruptRequested() { stopWorking() }
    } while workQueue.currentWork != nil
  }

  /// Starts a command that the user typed at the `:` prompt.
  ///
  /// If the command fails, the prompt shows the error.
  mutating func begin(typed work: PendingWork) throws(InputRefusal) {
    var work = work
    work.wasTypedAtPrompt = true
    try begin(work)
  }

  /// Runs `work` to its end without interruption.
  ///
  /// Use this method for quick operations, such as a crash or a jump to a step.
  mutating func runToCompletion(_ work: PendingWork) throws(InputRefusal) {
    if try staysAtStep(work) { return }
    if work.pausesRun { isRunning = false }
    var work = work
    var remainingSteps: Int = .max
    while try !run(&work, for: &remainingSteps) {}
  }

  /// Returns whether the work only leads to another note of this step, which is then shown.
  private mutating func staysAtStep(_ work: PendingWork) throws(InputRefusal) -> Bool {
    guard case .historyNavigation(let command) = work.origin else { return false }
    return try visitNoteOfSameStep(for: command)
  }

  /// Continues the pending work for roughly `steps` steps.
  private mutating func continueWork(for steps: Int) throws(InputRefusal) {
    var remainingSteps = steps
    // Taking the work out of the queue avoids a copy-on-write.
    while remainingSteps > 0, var work = workQueue.currentWork.take() {
      guard try run(&work, for: &remainingSteps) else { return workQueue.currentWork = work }
    }
  }

  /// Runs `work` for at most `remainingSteps` steps, and returns whether it has ended.
  private mutating func run(_ work: inout PendingWork, for remainingSteps: inout Int)
    throws(InputRefusal) -> Bool
  {
    let remainingBefore = remainingSteps
    do throws(CommandError) {
      let isDone = try work.resumableOperation.proceed(in: &history, for: &remainingSteps)
      workQueue.completedStepCount += remainingBefore - remainingSteps
      guard isDone else { return false }
    } catch {
      try handleError(error, of: work)
      return true
    }
    try handleCompletion(work)
    return true
  }

  /// Shows the result of finished work.
  ///
  /// If the work was one line of a lesson, the lesson continues instead.
  private mutating func handleCompletion(_ work: PendingWork) throws(InputRefusal) {
    switch work.origin {
    case .command(_, let started): completeWork(of: started)
    case .historyNavigation(let command):
      reportHistoryCommand(command, work)
      try arriveAtNote(by: command)
    case .runToBreakpoint: reportBreakpoint()
    case .lesson(let lessonSegment):
      if history.branches.count < work.start.branchCount {
        teachingAids.lesson?.updateBranchIndices(work.start.branchNames, toMatch: history)
      }
      try continuePlayingLesson(lessonSegment)
    case .lessonBreakpointCheck:
      reportBreakpoint()
      showNoticeIfLessonBranched()
    }
    if work.wasTypedAtPrompt { returnToTab() }
  }

  /// Throws the error of failed work, unless that is a lesson, which carries on to its next stop.
  private mutating func handleError(_ error: CommandError, of work: PendingWork)
    throws(InputRefusal)
  {
    if case .lesson(var lessonSegment) = work.origin {
      recordProblem(
        error.description + unmetConditionExplanation(lessonSegment), on: &lessonSegment)
      try continuePlayingLesson(lessonSegment)
      return
    }
    if work.resumableOperation.hasFoundNothing, workQueue.pastedLines == nil,
      world.clients.contains(where: { $0.outstandingRequest != nil })
    {
      return try explain(failedJump: error)
    }
    // A long command has closed the prompt to show its progress.
    if work.wasTypedAtPrompt, !display.isPlainMode { setOverlay(.prompt) }
    throw InputRefusal(error)
  }

  // MARK: Running in slices

  /// Continues the pending work, normally until it is done or `clock` reaches `limit`.
  ///
  /// `clock` gives the real time since the work began.
  ///
  /// - Returns: An effect that a pasted command has requested, such as quitting, or `.none`. The
  ///   caller must perform the effect before calling again.
  package mutating func continueWork(until limit: Duration, clock: () -> Duration) -> UpdateEffect {
    guard isWorking else { return .none }
    return change { model in
      guard model.workQueue.awaitsJob else {
        return model.continueCommands(until: limit, clock: clock)
      }
      model.continueJob(until: limit, clock: clock)
      return .none
    }
  }

  private mutating func continueCommands(until limit: Duration, clock: () -> Duration)
    -> UpdateEffect
  {
    var effect = UpdateEffect.none
    repeat {
      effect = workQueue.currentWork == nil ? runPastedLines() : .none
      guard effect == .none else { break }
      do throws(InputRefusal) { try continueWork(for: Self.stepsPerClockCheck) } catch {
        report(error)
      }
    } while isWorking && !workQueue.awaitsJob && clock() < limit
    workQueue.progress = isWorking && effect == .none ? Notice(progressText(after: clock())) : nil
    // Leave the prompt open between pasted commands, because it may be showing the previous
    // command's error.
    if workQueue.progress != nil, workQueue.currentWork != nil { returnToTab() }
    return effect
  }

  /// Handles input during long work: Esc and Ctrl-C interrupt it, text waits for its end, and other
  /// keys are discarded.
  ///
  /// Returns nil for input that must be handled as usual, such as a resize or a request to quit.
  mutating func handleInputWhileBusy(_ input: Input) -> UpdateEffect? {
    switch input {
    // A terminal delivers Ctrl-C as an interrupt signal.
    case .key(.escape), .key(.control("c")), .quit(.interrupt): stopWorking()
    case .resize, .backgroundColour, .wideSymbols, .quit, .key(.control("l")): return nil
    case .key(let key) where startsOverAnywhere(key):
      stopWorking()
      return nil
    case .key, .paste: keepIfText(input)
    case .mouse, .tick: break
    }
    return UpdateEffect.none
  }

  private mutating func stopWorking() {
    workQueue.progress = nil
    stopJob()
    if let work = workQueue.currentWork {
      workQueue.currentWork = nil
      notice = Notice(stop(work))
    }
    cancelPastedLines()
    workQueue.typedAhead.discardEnteredCommands()
  }

  /// Interrupts the work, and returns a message that says where it stopped.
  private mutating func stop(_ work: PendingWork) -> String {
    switch work.origin {
    case .lesson(let lessonSegment):
      cancelPlayingLesson(lessonSegment)
      return "interrupted before the lesson's next stop; \(hint(.retry))"
    case .lessonBreakpointCheck: return "stopped at \(stepAndTimeText); \(hint(.continueToStop))"
    case .runToBreakpoint, .command, .historyNavigation:
      switch work.resumableOperation.goal {
      case .past: return "stopped searching backwards; now at \(stepAndTimeText)"
      case .future: return "stopped searching forwards; now at \(stepAndTimeText)"
      default: break
      }
      return "stopped at \(stepAndTimeText)"
        + (work.wasTypedAtPrompt ? "; type `\(resumeCommand(for: work))` to continue" : "")
    }
  }

  /// Returns the command that would finish the interrupted work.
  private func resumeCommand(for work: PendingWork) -> String {
    switch (work.origin, work.resumableOperation.goal) {
    case (.command(.run, _), .time(let end)):
      return Command.run(Duration(microseconds: end.microseconds - world.now.microseconds)).text
    case (.historyNavigation(.forward), .step(let lastStep)):
      return TimeCommand.forward(lastStep - history.step).text
    case (.command(let command, _), _): return command.text
    case (.historyNavigation(let command), _): return command.text
    default: return "step"
    }
  }

  /// The current step and simulated time, such as `step 4,312, 12.30 s`.
  private var stepAndTimeText: String {
    "step \(history.step.withThousandsSeparators), \(world.now.roundedSecondsText) s"
  }

  // MARK: Progress

  /// Returns a progress message, kept short for an 80-column screen.
  ///
  /// An example is `running: step 120,344, 31.20 of 99,999 s, 21,000 steps/s; Esc stops`.
  private func progressText(after time: Duration) -> String {
    var text =
      workQueue.pastedLines.map { "line \($0.submittedLineCount) of \($0.totalLineCount): " } ?? ""
    switch workQueue.currentWork?.resumableOperation.goal {
    case .past(let step): text += "searching backwards: step \(step.withThousandsSeparators)"
    case .future(let step): text += "searching forwards: step \(step.withThousandsSeparators)"
    case .time(let end):
      text +=
        "running: \(stepAndTimeText.dropLast(2)) of \((end.microseconds / 1_000_000).withThousandsSeparators) s"
    case .step(let lastStep):
      text += "running: \(stepAndTimeText), up to step \(lastStep.withThousandsSeparators)"
    case nil: text += "running: \(stepAndTimeText)"
    }
    let stepsPerSecond = workQueue.completedStepCount * 1_000 / max(time.microseconds / 1_000, 1)
    return text + ", \(stepsPerSecond.withThousandsSeparators) steps/s; Esc stops"
  }
}
