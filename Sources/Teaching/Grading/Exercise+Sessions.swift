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

  /// What a short branch counts for, so that the number of branches is limited too.
  private static let leastStepsOfBranch: Int = 1_000

  /// Returns the grade of the session's best branch.
  func grade(_ session: SubmittedSession, named name: String) -> Grade {
    guard matchesScenario(of: session) else {
      let kind: String = session.scenario.exercise == nil ? "scenario" : "exercise"
      let titleSuffix: String = session.scenario.title.map { ", \"\($0)\"" } ?? ""
      let text: String =
        "this is a session of another \(kind)\(titleSuffix); "
        + "hand in a session of \"\(title)\", or its commands, one on each line"
      return gradeForInvalidSubmission(name, Grade.SubmissionError(line: 1, text: text))
    }
    let seed: UInt64 = session.scenario.configuration.seed
    let branches = session.branches.lazy.map {
      SubmittedSession.Branch(
        name: $0.name, moves: withMessageDescriptions($0.moves, recordedWith: seed))
    }
    var result: Grade = grade(bestOf: branches, named: name)
    guard !result.hasFullMarks else { return result }
    result.submissionError =
      result.submissionError ?? session.problem.map(Grade.SubmissionError.init)
    if ExerciseIdentity(session.scenario) != ExerciseIdentity(scenario) {
      result.markForReview(
        line: 1, reason: "the session has another setup or other goals than the exercise")
    }
    return result
  }

  /// Returns the grade of the best branch; of equal ones, the first counts.
  func grade(bestOf branches: some Sequence<SubmittedSession.Branch>, named name: String) -> Grade {
    var best: Grade?
    var doubt: String?
    var stepsLeft: Int = SubmissionRun.maxSteps
    for branch in branches {
      guard stepsLeft > 0 else {
        doubt = doubt ?? "the session has too many branches to try them all"
        break
      }
      var run: SubmissionRun = SubmissionRun(self, maxSteps: stepsLeft)
      run.play(branch.moves)
      if run.isOutOfSteps { doubt = "the session is too long to replay it all" }
      var (grade, stepCount) = run.gradeAndStepCount(named: name)
      stepsLeft -= max(stepCount, Self.leastStepsOfBranch)
      grade.branch = branch.name
      if grade.hasFullMarks {
        if !run.hasForbiddenCommand { grade.submissionError = nil }
        return grade
      }
      if grade.points > best?.points ?? -1 { best = grade }
    }
    var result: Grade = best ?? grade(named: name)
    if let doubt { result.markForReview(line: 1, reason: doubt) }
    return result
  }

  /// Replaces message IDs such as `#31` with descriptions such as `COMMIT R1>R2`.
  ///
  /// Commands issued by keyboard shortcut are saved with message IDs, which depend on the random
  /// seed. The IDs are replaced only if the session's seed differs from the seed used for grading.
  private func withMessageDescriptions(
    _ moves: [SubmittedSession.StudentMove], recordedWith seed: UInt64
  ) -> [SubmittedSession.StudentMove] {
    guard seed != history.world.configuration.seed,
      let exerciseWithSessionSeed = try? Exercise(scenario, seed: seed)
    else { return moves }
    var run: SubmissionRun = SubmissionRun(exerciseWithSessionSeed)
    return moves.map { move in
      defer { run.play([move]) }
      guard run.problem == nil, case .command(let command) = move.action else { return move }
      let described: Command = command.replacingIDsWithDescriptions(in: run.history.world)
      return SubmittedSession.StudentMove(
        line: move.line, action: .command(described), endStep: move.endStep)
    }
  }
}
