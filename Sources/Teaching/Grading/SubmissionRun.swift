internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Runs one student's submission in a separate copy of the exercise's cluster.
struct SubmissionRun {
  private(set) var history: History
  private(set) var attempt: Attempt
  /// The problem that stopped the run; later lines are ignored.
  private(set) var problem: Grade.SubmissionError?
  /// Whether the submission is a saved session.
  private let isSavedSession: Bool
  private var stepsLeft: Int = Attempt.maxSteps
  private var commandsLeft: Int = Submission.maxCommands
  /// The steps that may still be simulated to find where jumps lead.
  private var jumpStepsLeft: Int = 2 * Attempt.maxSteps
  /// The number of the line that began with each step.
  private var linesByStep: [Int: Int] = [:]
  private var undoLog: UndoLog = UndoLog()
  /// Whether `problem` is an impossible command, after which the prompt would accept others.
  private var isRefused: Bool = false
  private let initialAttempt: Attempt
  /// Whether `problem` is a command that the task forbids.
  private(set) var hasForbiddenCommand: Bool = false

  init(_ exercise: Exercise, isSavedSession: Bool = false) {
    history = exercise.history
    attempt = Attempt(exercise.assignment, from: history)
    (self.isSavedSession, initialAttempt) = (isSavedSession, attempt)
  }

  /// Runs the submission's lines until one fails.
  mutating func play(_ lines: [Submission.Line]) {
    for line in lines where problem == nil {
      let start: Int = history.step
      problem = play(line.action).map { Grade.SubmissionError(line: line.number, text: $0) }
      if history.step > start { linesByStep[start + 1] = line.number }
      if line.action.isUndoneWhole { undoLog.record(from: start, in: history) }
    }
  }

  /// Ends the submission at a line, unless it has already ended.
  mutating func stop(at line: Int, because reason: String) {
    problem = problem ?? Grade.SubmissionError(line: line, text: reason)
  }

  /// Goes on after a command that was impossible, and returns its error.
  mutating func resumeAfterRefusal() -> Grade.SubmissionError? {
    defer { isRefused = false }
    return isRefused ? problem.take() : nil
  }

  /// Performs the action, and returns an error message if it fails.
  private mutating func play(_ action: Submission.Action) -> String? {
    switch action {
    case .steps(let count):
      let failure: String? = runStepByStep(ResumableOperation(.forward(count)), "step \(count)")
      // A session saved with another random seed may have more steps than this run, so running out
      // of events is not an error.
      return isSavedSession && history.world.nextEvent == nil ? nil : failure
    case .jump(let jump):
      do throws(CommandError) { return try perform(jump) } catch { return refuse(jump.text, error) }
    case .command(let command) where !command.countsTowardsCommandLimit:
      return runStepByStep(ResumableOperation(command), command.text)
    case .command(let command):
      guard commandsLeft > 0 else { return Self.tooLongMessage }
      commandsLeft -= 1
      // A forbidden command is not even tried, because it could take any time or memory.
      if let reason = attempt.assignment.rejectionReason(for: command, in: history.world) {
        // The prompt refuses an impossible command, so there it never ends an attempt.
        isRefused = !command.isPlanned && history.world.validationError(for: command) != nil
        hasForbiddenCommand = !isRefused
        return "`\(command.text)`: \(reason)"
      }
      return runStepByStep(ResumableOperation(command), command.text)
    }
  }

  private mutating func perform(_ jump: Submission.Jump) throws(CommandError) -> String? {
    let (step, wait): (Int, Duration?) = try jump.destination(
      in: history, undoLog, budget: &jumpStepsLeft)
    guard step < history.step else {
      return runStepByStep(ResumableOperation(.forward(step - history.step)), jump.text)
        ?? wait.flatMap { runStepByStep(ResumableOperation(.run($0)), jump.text) }
    }
    guard step >= attempt.startStep else { throw CommandError("this is before the task") }
    // As in a saved session, going back after the solution costs nothing.
    guard !attempt.isSolved || attempt.commands.isEmpty else { return nil }
    history.seek(step)
    attempt = initialAttempt
    attempt.updateProgress(from: history)
    return nil
  }

  private mutating func refuse(_ command: String, _ error: CommandError) -> String {
    isRefused = true
    return "`\(command)`: \(error.description)"
  }

  static let tooLongMessage: String =
    "the submission is too long (expected at most \(Submission.maxCommands) commands)"

  /// Runs the operation one step at a time, so that the goals are checked after each step.
  ///
  /// Returns an error message if the operation fails or exceeds a limit.
  private mutating func runStepByStep(
    _ resumableOperation: ResumableOperation, _ text: @autoclosure () -> String
  )
    -> String?
  {
    var resumableOperation: ResumableOperation = resumableOperation
    while stepsLeft > 0 {
      var stepBudget: Int = 1
      do throws(CommandError) {
        let isDone: Bool = try resumableOperation.proceed(in: &history, for: &stepBudget)
        stepsLeft -= 1
        attempt.evaluateLatestStep(of: history)
        if let violation = attempt.restrictionViolation {
          hasForbiddenCommand = violation.command != nil
          return "`\(text())`: \(violation.text)"
        }
        if isDone { return nil }
      } catch { return refuse(text(), error) }
    }
    return "`\(text())` exceeds the limit of \(Attempt.maxSteps) steps"
  }

  /// Returns the grade of the commands so far, and the number of steps that were simulated for it.
  func gradeAndStepCount(named name: String) -> (grade: Grade, stepCount: Int) {
    let score = Score(of: attempt, in: history)
    var grade = Grade(score, named: name)
    grade.submissionError = problem
    if !hasForbiddenCommand, let step = score.attempt.lastCountedStep {
      grade.submissionError = Grade.SubmissionError(
        line: linesByStep[step + 1] ?? 1,
        text: "the commands from here on were left out, because they lose points")
    }
    return (grade, max(score.history.step, history.step) - attempt.startStep)
  }

  func grade(named name: String) -> Grade { gradeAndStepCount(named: name).grade }
}
