internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Scores one branch of a student's work, by replaying it in a copy of the exercise's cluster.
struct SubmissionRun {
  /// The steps that may be replayed for all branches of a submission: hours of watching.
  static let maxSteps: Int = 500_000

  private(set) var history: History
  private var attempt: Attempt
  /// The problem that stopped the run; later moves are ignored.
  private(set) var problem: Grade.SubmissionError?
  private var stepsLeft: Int
  private var commandsLeft: Int = Submission.maxCommands
  /// The number of the line that began with each step.
  private var linesByStep: [Int: Int] = [:]
  /// Whether `problem` is a command that the task forbids.
  private(set) var hasForbiddenCommand: Bool = false

  init(_ exercise: Exercise, maxSteps: Int = maxSteps) {
    history = exercise.history
    attempt = Attempt(exercise.assignment, from: history)
    stepsLeft = maxSteps
  }

  /// Whether `problem` is that the branch is too long to replay.
  var isOutOfSteps: Bool { stepsLeft < 0 }

  /// Replays the moves until one fails.
  mutating func play(_ moves: [SubmittedSession.StudentMove]) {
    for move in moves where problem == nil {
      let start: Int = history.step
      problem = play(move.action).map { Grade.SubmissionError(line: move.line, text: $0) }
      if history.step > start { linesByStep[start + 1] = move.line }
    }
  }

  /// Performs the action, and returns an error message if it fails.
  private mutating func play(_ action: RecordedAction) -> String? {
    switch action {
    case .steps(let count):
      let failure: String? = runStepByStep(ResumableOperation(.forward(count)), "step \(count)")
      // A session saved with another random seed may have more steps than this run, so running out
      // of events is not an error.
      return history.world.nextEvent == nil ? nil : failure
    case .wait(let time): return play(.command(.run(time)))
    case .skipped: return nil
    case .command(let command) where !command.countsTowardsCommandLimit:
      return runStepByStep(ResumableOperation(command), command.text)
    case .command(let command):
      guard commandsLeft > 0 else { return Submission.tooLongMessage }
      commandsLeft -= 1
      // A forbidden command is not even tried, because it could take any time or memory.
      if let reason = attempt.assignment.rejectionReason(for: command, in: history.world) {
        hasForbiddenCommand = true
        return "`\(command.text)`: \(reason)"
      }
      return runStepByStep(ResumableOperation(command), command.text)
    }
  }

  /// Runs the operation one step at a time, so that the goals are checked after each step.
  ///
  /// Returns an error message if the operation fails or exceeds a limit.
  private mutating func runStepByStep(
    _ resumableOperation: ResumableOperation, _ text: @autoclosure () -> String
  )
    -> String?
  {
    var resumableOperation: ResumableOperation = resumableOperation
    while true {
      stepsLeft -= 1
      guard !isOutOfSteps else { return "the run is too long to replay" }
      var stepBudget: Int = 1
      do throws(CommandError) {
        let isDone: Bool = try resumableOperation.proceed(in: &history, for: &stepBudget)
        attempt.evaluateLatestStep(of: history)
        if let violation = attempt.restrictionViolation {
          hasForbiddenCommand = violation.command != nil
          return "`\(text())`: \(violation.text)"
        }
        if isDone { return nil }
      } catch { return "`\(text())`: \(error.description)" }
    }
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
}
