internal import Cells
internal import Language
package import PBFT
internal import Scenarios
internal import Simulation

/// A possibly long operation, such as a `run` command, that is executed a few simulation steps at a
/// time.
///
/// The struct also records the position in the history at which the operation began.
struct PendingWork: Sendable {
  /// The command, breakpoint search or lesson line that started the work.
  enum Origin: Sendable {
    case command(Command, explanation: String?)
    case historyNavigation(TimeCommand)
    /// The simulation runs forwards until a breakpoint's condition becomes true.
    case runToBreakpoint
    /// One line of a lesson's script is running.
    case lesson(LessonSegment)
    /// The steps that a lesson has just run are replayed, to check whether they hit one of the
    /// user's breakpoints.
    case lessonBreakpointCheck
  }

  let origin: Origin
  var resumableOperation: ResumableOperation
  /// Whether the command was typed at the `:` prompt, where any error is then shown.
  var wasTypedAtPrompt = false
  /// The state of the history when the work began; `startedInPast` is true if the user had rewound
  /// to an earlier step.
  let (initialBranchCount, initialStepCount, startedInPast): (Int, Int, Bool)
  let startStep: Int
  let initialBranchNames: [String]
  /// The user's note at `startStep` when the work began, kept because a `note` command may
  /// overwrite it.
  let originalUserNote: String?

  /// Whether the work moves through time; a fault, a repair or a request leaves a run running.
  var pausesRun: Bool {
    guard case .command(let command, _) = origin else { return true }
    return command.role == .neither && !command.isWorkload
  }

  init(_ origin: Origin, _ resumableOperation: ResumableOperation, in history: History) {
    self.origin = origin
    self.resumableOperation = resumableOperation
    (initialBranchCount, initialStepCount) = (history.branches.count, history.stepCount)
    startStep = history.step
    startedInPast = history.step < history.end
    initialBranchNames = history.branches.map(\.name)
    originalUserNote = history.note(at: history.step)
  }

  init(_ command: Command, explaining explanation: String? = nil, in history: History) {
    let remark: String? =
      history.warning(before: .command(command)) ?? explanation
      ?? history.world.remarkOnOtherMatchingMessages(command)
    self.init(.command(command, explanation: remark), ResumableOperation(command), in: history)
  }

  init(_ command: TimeCommand, in history: History) {
    self.init(.historyNavigation(command), ResumableOperation(command), in: history)
  }
}

/// Runs long operations a few steps at a time, so that the screen stays responsive.
///
/// An operation continues until it finishes or the user interrupts it. The result is the same
/// however the steps are divided up.
extension Model {
  /// The number of simulation steps to run immediately when an operation starts.
  ///
  /// This is enough to finish almost any operation started by a key press.
  private static let initialStepBudget = 1_000
  /// The number of simulation steps to run between checks of the clock.
  ///
  /// With signed messages, these steps take a few milliseconds in total.
  private static let stepsPerClockCheck = 16

  /// Whether a long operation is in progress; ``continueWork(until:clock:)`` continues it.
  package var isWorking: Bool {
    workQueue.currentWork != nil || workQueue.awaitsJob || workQueue.pastedLines != nil
  }

  /// Makes `work` the pending work and starts to run it; returns false on an error.
  @discardableResult
  mutating func begin(_ work: PendingWork) -> Bool {
    workQueue.currentWork = work
    return startPendingWork()
  }

  /// Starts to run the pending work; returns false on an error.
  ///
  /// If `workQueue.runsWorkInSlices` is true, this call is limited to roughly `initialStepBudget`
  /// steps. Otherwise the work runs until it ends or is interrupted.
  @discardableResult
  mutating func startPendingWork() -> Bool {
    if workQueue.currentWork?.pausesRun != false { isRunning = false }
    if workQueue.pastedLines == nil { workQueue.completedStepCount = 0 }
    repeat {
      if !continueWork(for: Self.initialStepBudget) { return false }
      if workQueue.runsWorkInSlices { return true }
      workQueue.reportStep(history.step)
      if workQueue.currentWork != nil, workQueue.isInterruptRequested() { stopWorking() }
    } while workQueue.currentWork != nil
    return true
  }

  /// Starts a command that the user typed at the `:` prompt.
  ///
  /// If the command fails, the prompt shows the error.
  mutating func begin(typed work: PendingWork) {
    var work = work
    work.wasTypedAtPrompt = true
    begin(work)
  }

  /// Runs `work` to its end without interruption; returns false on an error.
  ///
  /// Use this method for quick operations, such as a jump to a step.
  mutating func runToCompletion(_ work: PendingWork) -> Bool {
    if work.pausesRun { isRunning = false }
    workQueue.currentWork = work
    return continueWork(for: .max)
  }

  /// Continues the pending work for roughly `steps` steps; returns false if an error stops the
  /// work.
  private mutating func continueWork(for steps: Int) -> Bool {
    var remainingSteps = steps
    while var work = workQueue.currentWork, remainingSteps > 0 {
      // Drop the stored work first, so that updating the local value does not trigger
      // copy-on-write.
      workQueue.currentWork = nil
      let remainingBefore = remainingSteps
      do throws(CommandError) {
        let isDone = try work.resumableOperation.proceed(in: &history, for: &remainingSteps)
        workQueue.completedStepCount += remainingBefore - remainingSteps
        guard isDone else {
          workQueue.currentWork = work
          return true
        }
      } catch {
        guard handleError(error, of: work) else { return false }
        continue
      }
      handleCompletion(work)
    }
    return true
  }

  /// Shows the result of finished work, and updates the undo log if needed.
  ///
  /// If the work was one line of a lesson, the lesson continues instead.
  private mutating func handleCompletion(_ work: PendingWork) {
    switch work.origin {
    case .command, .historyNavigation(.forward), .historyNavigation(.next):
      playback.undoLog.record(from: work.startStep, in: history)
    default: break
    }
    switch work.origin {
    case .command(let command, let explanation):
      recordQuestion(command, after: work.startStep)
      showCommandNotice(command.text, explanation, work)
      pauseIfCommandsStopRun(after: work.startStep)
      leaveTour(unlessItExpects: command)
    case .historyNavigation(let command): reportHistoryCommand(command, work)
    case .runToBreakpoint: reportBreakpoint()
    case .lesson(let lessonSegment):
      if history.branches.count < work.initialBranchCount {
        teachingAids.lesson?.updateBranchIndices(work.initialBranchNames, toMatch: history)
      }
      continuePlayingLesson(lessonSegment)
    case .lessonBreakpointCheck:
      reportBreakpoint()
      showNoticeIfLessonBranched()
    }
    if work.wasTypedAtPrompt { returnToTab() }
  }

  /// Reports that `work` has failed.
  ///
  /// Returns true if the work is part of a lesson, because a lesson carries on after an error.
  private mutating func handleError(_ error: CommandError, of work: PendingWork) -> Bool {
    if case .lesson(var lessonSegment) = work.origin {
      recordProblem(
        error.description + unmetConditionExplanation(lessonSegment), on: &lessonSegment)
      continuePlayingLesson(lessonSegment)
      return true
    }
    if work.resumableOperation.hasFoundNothing, workQueue.pastedLines == nil,
      world.clients.contains(where: { $0.outstandingRequest != nil })
    {
      explain(failedJump: error)
      return false
    }
    showError(error.description)
    if work.wasTypedAtPrompt {
      setOverlay(.prompt)
      prompt.rejectionReason = error.description
    }
    return false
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
    var previousState = stateSnapshot
    if workQueue.awaitsJob {
      repeat { continueJob(at: clock()) } while workQueue.awaitsJob && clock() < limit
      showJobProgress()
      refreshDerivedState(previousState)
      return .none
    }
    var effect = UpdateEffect.none
    repeat {
      effect = workQueue.currentWork == nil ? runPastedLines() : .none
      if effect == .none { _ = continueWork(for: Self.stepsPerClockCheck) }
    } while isWorking && !workQueue.awaitsJob && effect == .none && clock() < limit
    if isWorking, effect == .none {
      // Run one more step separately, so that the screen highlights just the changes made by that
      // step.
      previousState = self.stateSnapshot
      _ = continueWork(for: 1)
    }
    workQueue.progress = isWorking && effect == .none ? Notice(progressText(after: clock())) : nil
    // Leave the prompt open between pasted commands, because it may be showing the previous
    // command's error.
    if workQueue.progress != nil, workQueue.currentWork != nil { returnToTab() }
    refreshDerivedState(previousState)
    return effect
  }

  /// Handles input during long work: Esc and Ctrl-C interrupt it, and most other input is
  /// discarded.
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
    case .key, .mouse, .paste, .tick: break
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
