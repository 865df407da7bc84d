internal import Language
internal import PBFT
internal import Scenarios
internal import Search
internal import Simulation

/// Saved sessions as submissions: the student's commands are replayed in the exercise's own setup.
extension Exercise {
  /// Whether a session was made with this exercise, or with another version of it.
  func isScenario(of session: SubmittedSession) -> Bool {
    guard let task = session.scenario.exercise?.assignment else { return false }
    return (scenario.title != nil && session.scenario.title == scenario.title)
      || task.text == assignment.text
      || ExerciseIdentity(session.scenario) == ExerciseIdentity(scenario)
  }

  /// Grades a session up to the step at which it was saved, or to where its branch solved the task.
  func grade(_ session: SubmittedSession, named name: String) -> Grade {
    guard isScenario(of: session) else {
      let kind: String = session.scenario.exercise == nil ? "scenario" : "exercise"
      let other: String = session.scenario.title.map { ", \"\($0)\"" } ?? ""
      let text: String =
        "this is a session of another \(kind)\(other); "
        + "hand in a session of \"\(title)\", or its commands, one on each line"
      return rejectionGrade(name, Grade.Problem(line: 1, text: text))
    }
    let saved: [SubmittedSession.Move] = session.moves.compactMap {
      $0.part(after: 0, upTo: session.savedStep)
    }
    var run: SubmissionRun = replay(saved, of: session)
    run.wait()
    let undone: [SubmittedSession.Move] = session.moves.filter { $0.end > session.savedStep }
    if !run.attempt.isSolved, !undone.isEmpty {
      // A student who has solved the task may go back to look at it before saving.
      let fullRun: SubmissionRun = replay(session.moves, of: session)
      if fullRun.attempt.isSolved { run = fullRun }
    }
    var grade: Grade = run.grade(named: name)
    grade.problem =
      grade.hasFullMarks
      ? nil
      : run.problem ?? session.problem.map(Grade.Problem.init)
        ?? Self.problem(undone: undone, at: session.savedStep)
    return grade
  }

  private static func problem(undone: [SubmittedSession.Move], at step: Int) -> Grade.Problem? {
    for move in undone {
      guard case .command(let command) = move.action, command.countsTowardsLimit else { continue }
      return Grade.Problem(
        line: move.line,
        text: "`\(command.text)` does not count, because the session was saved before it, "
          + "at step \(step)")
    }
    return nil
  }

  private func replay(_ moves: [SubmittedSession.Move], of session: SubmittedSession)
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
    var run: SubmissionRun = SubmissionRun(self, isRecorded: true)
    run.play(withMessageDescriptions(lines, recordedWith: session.scenario.configuration.seed))
    return run
  }

  /// Rewrites commands to select messages by description if the session used another seed.
  ///
  /// Key presses are recorded with message numbers, which depend on the seed.
  private func withMessageDescriptions(_ lines: [Submission.Line], recordedWith seed: UInt64)
    -> [Submission.Line]
  {
    guard seed != history.world.configuration.seed,
      let original = try? Exercise(scenario, seed: seed)
    else { return lines }
    var run: SubmissionRun = SubmissionRun(original, isRecorded: true)
    return lines.map { line in
      defer { run.play([line]) }
      guard run.problem == nil, case .command(let command) = line.action else { return line }
      return Submission.Line(
        number: line.number,
        action: .command(command.withMessageDescriptions(in: run.history.world)))
    }
  }
}
