internal import Language
internal import PBFT
internal import Scenarios
internal import Search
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

  /// Grades a session's commands up to the step that was current when the session was saved.
  ///
  /// If the student solved the task and then rewound before saving, the commands after that step
  /// count too.
  func grade(_ session: SubmittedSession, named name: String) -> Grade {
    guard matchesScenario(of: session) else {
      let kind: String = session.scenario.exercise == nil ? "scenario" : "exercise"
      let titleSuffix: String = session.scenario.title.map { ", \"\($0)\"" } ?? ""
      let text: String =
        "this is a session of another \(kind)\(titleSuffix); "
        + "hand in a session of \"\(title)\", or its commands, one on each line"
      return gradeForInvalidSubmission(name, Grade.SubmissionError(line: 1, text: text))
    }
    let movesBeforeSave: [SubmittedSession.StudentMove] = session.studentMoves.compactMap {
      $0.trimmed(after: 0, upTo: session.savedStep)
    }
    var run: SubmissionRun = replay(movesBeforeSave, of: session)
    run.runUntilScoreIsFinal()
    let undoneMoves: [SubmittedSession.StudentMove] = session.studentMoves.filter {
      $0.endStep > session.savedStep
    }
    if !run.attempt.isSolved, !undoneMoves.isEmpty {
      // The student may have solved the task and then rewound to review it before saving.
      let fullRun: SubmissionRun = replay(session.studentMoves, of: session)
      if fullRun.attempt.isSolved { run = fullRun }
    }
    var grade: Grade = run.grade(named: name)
    grade.submissionError =
      grade.hasFullMarks
      ? nil
      : run.problem ?? session.problem.map(Grade.SubmissionError.init)
        ?? Self.ungradedCommandProblem(in: undoneMoves, savedAt: session.savedStep)
    return grade
  }

  /// Returns an error about a command that was not graded because the student undid it before
  /// saving; nil if there is none.
  private static func ungradedCommandProblem(
    in undone: [SubmittedSession.StudentMove], savedAt step: Int
  ) -> Grade.SubmissionError? {
    for move in undone {
      guard case .command(let command) = move.action, command.countsTowardsCommandLimit else {
        continue
      }
      return Grade.SubmissionError(
        line: move.line,
        text: "`\(command.text)` does not count, because the session was saved before it, "
          + "at step \(step)")
    }
    return nil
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
