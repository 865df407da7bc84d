internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Grading of saved sessions, by replaying the student's commands from the original exercise's
/// starting state.
extension Exercise {
  /// Returns whether the session belongs to this exercise.
  ///
  /// A matching title or task text is enough, so the session may come from another version of the
  /// exercise.
  func matchesScenario(of session: SubmittedSession) -> Bool {
    guard let sessionAssignment = session.scenario.exercise?.assignment else { return false }
    return (scenario.title != nil && session.scenario.title == scenario.title)
      || sessionAssignment.text == assignment.text
      || ExerciseIdentity(session.scenario) == ExerciseIdentity(scenario)
  }

  /// The steps that may be simulated for all branches of a session.
  private static let maxStepsOfSession: Int = 25 * Attempt.maxSteps
  /// What a short branch counts for, so that the number of branches is limited too.
  private static let leastStepsOfBranch: Int = 1_000

  /// Returns the grade of the session's best branch; of equal ones, the first counts.
  func grade(_ session: SubmittedSession, named name: String) -> Grade {
    guard matchesScenario(of: session) else {
      let kind: String = session.scenario.exercise == nil ? "scenario" : "exercise"
      let titleSuffix: String = session.scenario.title.map { ", \"\($0)\"" } ?? ""
      let text: String =
        "this is a session of another \(kind)\(titleSuffix); "
        + "hand in a session of \"\(title)\", or its commands, one on each line"
      return gradeForInvalidSubmission(name, Grade.SubmissionError(line: 1, text: text))
    }
    var best: Grade?
    var doubt: String?
    var stepsLeft: Int = Self.maxStepsOfSession
    for branch in session.branches {
      guard stepsLeft > 0 else {
        doubt = "the session has too many branches to try them all"
        break
      }
      let run: SubmissionRun = replay(branch.moves, of: session)
      var (grade, stepCount) = run.gradeAndStepCount(named: name)
      stepsLeft -= max(stepCount, Self.leastStepsOfBranch)
      grade.branch = branch.name
      if grade.hasFullMarks {
        if !run.hasForbiddenCommand { grade.submissionError = nil }
        return grade
      }
      if grade.points > best?.points ?? -1 { best = grade }
    }
    var result: Grade = best ?? grade(running: [], named: name)
    result.submissionError =
      result.submissionError ?? session.problem.map(Grade.SubmissionError.init)
    if ExerciseIdentity(session.scenario) != ExerciseIdentity(scenario) {
      doubt = "the session has another setup or other goals than the exercise"
    }
    if let doubt { result.markForReview(line: 1, reason: doubt) }
    return result
  }

  private func replay(_ moves: [SubmittedSession.StudentMove], of session: SubmittedSession)
    -> SubmissionRun
  {
    let lines: [Submission.Line] = moves.compactMap { move in
      switch move.action {
      case .steps(let count): Submission.Line(number: move.line, action: .steps(count))
      case .wait(let time): Submission.Line(number: move.line, action: .command(.run(time)))
      case .command(let command): Submission.Line(number: move.line, action: .command(command))
      case .skipped: nil
      }
    }
    var run: SubmissionRun = SubmissionRun(self, isSavedSession: true)
    run.play(withMessageDescriptions(lines, recordedWith: session.scenario.configuration.seed))
    return run
  }

  /// Replaces message IDs such as `#31` with descriptions such as `COMMIT R1>R2`.
  ///
  /// Commands issued by keyboard shortcut are saved with message IDs, which depend on the random
  /// seed. The IDs are replaced only if the session's seed differs from the seed used for grading.
  private func withMessageDescriptions(_ lines: [Submission.Line], recordedWith seed: UInt64)
    -> [Submission.Line]
  {
    guard seed != history.world.configuration.seed,
      let exerciseWithSessionSeed = try? Exercise(scenario, seed: seed)
    else { return lines }
    var run: SubmissionRun = SubmissionRun(exerciseWithSessionSeed, isSavedSession: true)
    return lines.map { line in
      defer { run.play([line]) }
      guard run.problem == nil, case .command(let command) = line.action else { return line }
      return Submission.Line(
        number: line.number,
        action: .command(command.replacingIDsWithDescriptions(in: run.history.world)))
    }
  }
}
