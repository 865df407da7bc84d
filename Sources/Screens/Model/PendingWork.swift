internal import Cells
internal import Language
package import PBFT
internal import Simulation

/// A command in progress, which is executed a few steps at a time because it may take long.
///
/// The value also records the state of the history before the command began.
struct PendingWork: Sendable {
  /// The command, breakpoint search or lesson line that started the work.
  enum Origin: Sendable {
    case command(Command, explanation: String?)
    case time(TimeCommand)
    /// The simulation runs forwards until a breakpoint's condition becomes true.
    case breakpoint
    /// The lesson is advancing to its next pause, and is running one line of its script.
    case lesson(LessonSegment)
    /// The lesson's steps are being replayed to find the first user-set breakpoint before the
    /// lesson's next pause.
    case userBreakpoint
  }

  let origin: Origin
  var resumableOperation: ResumableOperation
  /// Whether the command was typed at the `:` prompt, where any error is then shown.
  var wasTypedAtPrompt = false
  /// The history's branch count and step count when the work began, and whether the user had
  /// rewound to a past step.
  let (initialBranchCount, initialStepCount, startedInPast): (Int, Int, Bool)
  let startStep: Int
  let initialBranchNames: [String]
  let initialNote: String?

  init(_ origin: Origin, _ resumableOperation: ResumableOperation, in history: History) {
    self.origin = origin
    self.resumableOperation = resumableOperation
    (initialBranchCount, initialStepCount) = (history.branches.count, history.stepCount)
    startStep = history.step
    startedInPast = history.step < history.end
    initialBranchNames = history.branches.map(\.name)
    initialNote = history.note(at: history.step)
  }

  init(_ command: Command, explaining explanation: String? = nil, in history: History) {
    let remark: String? = explanation ?? history.world.remarkOnOtherMatchingMessages(command)
    self.init(.command(command, explanation: remark), ResumableOperation(command), in: history)
  }

  init(_ command: TimeCommand, in history: History) {
    self.init(.time(command), ResumableOperation(command), in: history)
  }
}

/// Runs long operations a few steps at a time, so that the screen stays responsive.
///
/// An operation continues until it finishes or the user interrupts it. The result is the same
/// however the steps are divided up.
extension Model {
  /// The number of steps that run as soon as work begins; enough to finish the action of almost any
  /// key press.
  private static let stepsInFirstSlice = 1_000
  /// The number of simulation steps to run between checks of the clock.
  ///
  /// This many steps take a few milliseconds when messages are signed.
  private static let stepsPerSlice = 16

  /// Whether a long operation is in progress; ``proceed(until:clock:)`` continues it.
  package var isWorking: Bool {
    pending.work != nil || pending.search != nil || pending.pastedLines != nil
  }

  /// Starts the work; returns false if it fails before this call returns.
  @discardableResult
  mutating func begin(_ work: PendingWork) -> Bool {
    pending.work = work
    return beginWork()
  }

  /// Runs the first steps of the pending work, or all of it if `runsWorkInSlices` is false; returns
  /// false on an error.
  @discardableResult
  mutating func beginWork() -> Bool {
    isRunning = false
    if pending.pastedLines == nil { pending.completedStepCount = 0 }
    repeat {
      if !continueWork(for: Self.stepsInFirstSlice) { return false }
      if pending.runsWorkInSlices { return true }
      if pending.work != nil, pending.isInterruptRequested() { stopWorking() }
    } while pending.work != nil
    return true
  }

  /// Starts a command typed at the `:` prompt, where any error is then shown.
  mutating func begin(typed work: PendingWork) {
    var work = work
    work.wasTypedAtPrompt = true
    begin(work)
  }

  /// Runs short work, such as a jump to a step, to completion; returns false on an error.
  mutating func finish(_ work: PendingWork) -> Bool {
    isRunning = false
    pending.work = work
    return continueWork(for: .max)
  }

  /// Continues for `steps` steps; returns false if the work has ended with an error.
  private mutating func continueWork(for steps: Int) -> Bool {
    var remainingSteps = steps
    while var work = pending.work, remainingSteps > 0 {
      // Drop the stored work first, so that updating the local value does not trigger
      // copy-on-write.
      pending.work = nil
      let remainingBefore = remainingSteps
      do throws(CommandError) {
        let isDone = try work.resumableOperation.proceed(in: &history, for: &remainingSteps)
        pending.completedStepCount += remainingBefore - remainingSteps
        guard isDone else {
          pending.work = work
          return true
        }
      } catch {
        guard handleError(error, of: work) else { return false }
        continue
      }
      conclude(work)
    }
    return true
  }

  /// Shows the result of finished work, or continues the lesson.
  ///
  /// A command that changes or advances the simulation is also recorded in the undo log.
  private mutating func conclude(_ work: PendingWork) {
    switch work.origin {
    case .command, .time(.forward), .time(.next):
      playback.undoLog.record(from: work.startStep, in: history)
    default: break
    }
    switch work.origin {
    case .command(let command, let explanation): report(command.text, explanation, work)
    case .time(let command): reportTimeCommand(command, work)
    case .breakpoint: reportBreakpoint()
    case .lesson(let segment):
      if history.branches.count < work.initialBranchCount {
        teachingAids.lesson?.updateBranchIndices(work.initialBranchNames, toMatch: history)
      }
      continueSegment(segment)
    case .userBreakpoint:
      reportBreakpoint()
      reportLessonBranch()
    }
    if work.wasTypedAtPrompt { overlay = nil }
  }

  /// Reports an error from the work, and returns whether the work continues.
  ///
  /// A lesson continues despite errors.
  private mutating func handleError(_ error: CommandError, of work: PendingWork) -> Bool {
    if case .lesson(var segment) = work.origin {
      recordProblem(error.description + missedConditionExplanation(segment), on: &segment)
      continueSegment(segment)
      return true
    }
    showError(error.description)
    if work.wasTypedAtPrompt {
      overlay = .prompt
      prompt.rejection = error.description
    }
    return false
  }

  // MARK: Running in slices

  /// Continues the pending work until it is done, or until the clock reaches `limit`.
  ///
  /// `clock` returns the real time since the work began. The caller must carry out the returned
  /// effect before calling again.
  package mutating func proceed(until limit: Duration, clock: () -> Duration) -> UpdateEffect {
    guard isWorking else { return .none }
    var previousState = stateSnapshot
    if pending.search != nil {
      repeat { continueSearch(at: clock()) } while pending.search != nil && clock() < limit
      showSearchProgress()
      refreshDerivedState(previousState)
      return .none
    }
    var effect = UpdateEffect.none
    repeat {
      effect = pending.work == nil ? runPastedLines() : .none
      if effect == .none { _ = continueWork(for: Self.stepsPerSlice) }
    } while isWorking && pending.search == nil && effect == .none && clock() < limit
    if isWorking, effect == .none {
      // The screen highlights what the last step changed, so capture the state just before that
      // step.
      previousState = self.stateSnapshot
      _ = continueWork(for: 1)
    }
    pending.progress = isWorking && effect == .none ? Notice(progressText(after: clock())) : nil
    // Close the prompt only while a command is running. If a pasted line fails, its error then
    // stays visible until the next pasted line starts.
    if pending.progress != nil, pending.work != nil { overlay = nil }
    refreshDerivedState(previousState)
    return effect
  }

  /// Handles input during long work: Esc and Ctrl-C interrupt it, and most other input is
  /// discarded.
  ///
  /// Returns nil for input that must be handled as usual, such as a resize or a request to quit.
  mutating func handleWhileWorking(_ input: Input) -> UpdateEffect? {
    switch input {
    // A terminal delivers Ctrl-C as an interrupt signal.
    case .key(.escape), .key(.control("c")), .quit(.interrupt): stopWorking()
    case .resize, .background, .quit, .key(.control("l")): return nil
    case .key, .mouse, .paste, .tick: break
    }
    return UpdateEffect.none
  }

  private mutating func stopWorking() {
    pending.progress = nil
    stopSearch()
    if let work = pending.work {
      pending.work = nil
      notice = Notice(stop(work))
    }
    cancelPastedLines()
  }

  /// Interrupts the work, and returns a message that says where it stopped.
  private mutating func stop(_ work: PendingWork) -> String {
    switch work.origin {
    case .lesson(let segment):
      cancelSegment(segment)
      return "interrupted before the lesson's next stop; \(hint(.retry))"
    case .userBreakpoint: return "stopped at \(stepAndTimeText); \(hint(.continueToStop))"
    case .breakpoint, .command, .time:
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
    case (.time(.forward), .step(let lastStep)):
      return TimeCommand.forward(lastStep - history.step).text
    case (.command(let command, _), _): return command.text
    case (.time(let command), _): return command.text
    default: return "step"
    }
  }

  /// The current step and simulated time, such as `step 4,312, 12.30 s`.
  private var stepAndTimeText: String {
    "step \(history.step.withThousandsSeparators), \(world.now.roundedSecondsText) s"
  }

  // MARK: Progress

  /// Returns a progress message that is worded to fit 80 columns.
  ///
  /// An example is `running: step 120,344, 31.20 of 99,999 s, 21,000 steps/s; Esc stops`.
  private func progressText(after time: Duration) -> String {
    var text = pending.pastedLines.map { "line \($0.enteredCount) of \($0.count): " } ?? ""
    switch pending.work?.resumableOperation.goal {
    case .past(let step): text += "searching backwards: step \(step.withThousandsSeparators)"
    case .future(let step): text += "searching forwards: step \(step.withThousandsSeparators)"
    case .time(let end):
      text +=
        "running: \(stepAndTimeText.dropLast(2)) of \((end.microseconds / 1_000_000).withThousandsSeparators) s"
    case .step(let lastStep):
      text += "running: \(stepAndTimeText), up to step \(lastStep.withThousandsSeparators)"
    case nil: text += "running: \(stepAndTimeText)"
    }
    let stepsPerSecond = pending.completedStepCount * 1_000 / max(time.microseconds / 1_000, 1)
    return text + ", \(stepsPerSecond.withThousandsSeparators) steps/s; Esc stops"
  }
}
