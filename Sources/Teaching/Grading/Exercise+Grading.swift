package import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension Exercise {
  /// Carries out a submission in its own copy of the cluster, and gives it points.
  package func grade(_ submission: Submission) -> Grade {
    switch submission.content {
    case .lines(let lines): return grade(lines, named: submission.name)
    case .session(let session): return grade(session, named: submission.name)
    case .unreadable(let problem): return rejectionGrade(submission.name, problem)
    }
  }

  private func grade(_ lines: [Submission.Line], named name: String) -> Grade {
    var run: SubmissionRun = SubmissionRun(self)
    run.play(lines)
    run.wait()
    return run.grade(named: name)
  }

  /// The grade of an empty file, with the reason why nothing was carried out.
  func rejectionGrade(_ name: String, _ problem: Grade.Problem) -> Grade {
    var grade: Grade = grade([], named: name)
    grade.problem = problem
    return grade
  }

  /// How closely a file resembles an answer to this exercise, whatever it would score.
  package enum Resemblance: Comparable, Sendable {
    case unreadable
    /// A text that does not begin with a command, or a session of another exercise.
    case other
    case answer
  }

  package func resemblance(of submission: Submission) -> Resemblance {
    switch submission.content {
    case .unreadable: .unreadable
    case .session(let session): isScenario(of: session) ? .answer : .other
    case .lines(let lines):
      (try? lines.first?.action.parsed(in: history.world)) == nil ? .other : .answer
    }
  }

  /// The goals that a submission reaches with only `run` and `step`, with their line numbers.
  ///
  /// A `keep` line is listed only if the task has no `goal` line; otherwise it earns points only
  /// when a `goal` is reached too.
  package var goalsReachedByWaiting: [(line: Int, goal: LessonLine.Goal)] {
    // Between two events only the time changes, so it is enough to stop at each time that a goal names.
    let start: Instant = history.world.now
    let instants: [Instant] = assignment.goals.flatMap(\.condition.instants)
      .filter { $0 > start && $0 <= start + assignment.timeLimit }.sorted()
    let waits: [Submission.Line] = zip([start] + instants, instants).map { from, to in
      let time: Duration = Duration(microseconds: to.microseconds - from.microseconds)
      return Submission.Line(number: 1, action: .command(.run(time)))
    }
    let results: [Grade.Goal] = grade(waits, named: "").goals
    let lineNumbers: [Int] = scenario.lines.dropFirst(scenario.exercise?.line ?? 0).compactMap {
      line in
      switch line.statement {
      case .lesson(.goal), .lesson(.until): line.number
      default: nil
      }
    }
    let hasGoal: Bool = assignment.goals.contains { !$0.isKept }
    return assignment.goals.enumerated()
      .filter { results[$0.offset].isReached && !($0.element.isKept && hasGoal) }
      .map { (lineNumbers[$0.offset], $0.element) }
  }
}

extension Condition {
  /// The times that the condition names.
  fileprivate var instants: [Instant] {
    switch self {
    case .time(let instant): [instant]
    case .not(let inner), .among(_, let inner): inner.instants
    case .and(let left, let right), .or(let left, let right): left.instants + right.instants
    default: []
    }
  }
}
