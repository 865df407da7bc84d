package import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension Exercise {
  /// Runs a student's submission in a fresh copy of the exercise's cluster, and returns its grade.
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
    run.runUntilSettled()
    return run.grade(named: name)
  }

  /// Returns the grade for a submission that cannot be run: it scores as an empty file would, and
  /// records `problem` as the reason.
  func rejectionGrade(_ name: String, _ problem: Grade.Problem) -> Grade {
    var grade: Grade = grade([], named: name)
    grade.problem = problem
    return grade
  }

  /// Whether a file looks like an answer to this exercise, regardless of its score; the cases go
  /// from least to most likely.
  package enum Resemblance: Comparable, Sendable {
    case unreadable
    /// A text that does not begin with a command, or a session of another exercise.
    case unrelated
    case answer
  }

  package func resemblance(of submission: Submission) -> Resemblance {
    switch submission.content {
    case .unreadable: .unreadable
    case .session(let session): matchesScenario(of: session) ? .answer : .unrelated
    case .lines(let lines):
      (try? lines.first?.action.parsed(in: history.world)) == nil ? .unrelated : .answer
    }
  }

  /// The exercise's goals that a student could reach just by letting time pass, with their line
  /// numbers.
  ///
  /// A `keep` goal, which must hold throughout, earns points by itself only if the task has no
  /// ordinary goal. It is listed only in that case.
  package var goalsReachedByWaiting: [(line: Int, goal: LessonLine.Goal)] {
    // Goals are checked after every event, and only the clock changes in between. So the only extra
    // checks needed are at the instants in the goals' `time` conditions.
    let start: Instant = history.world.now
    let instants: [Instant] = assignment.goals.flatMap(\.condition.instants)
      .filter { $0 > start && $0 <= start + assignment.timeLimit }.sorted()
    let runLines: [Submission.Line] = zip([start] + instants, instants).map { from, to in
      let time: Duration = Duration(microseconds: to.microseconds - from.microseconds)
      return Submission.Line(number: 1, action: .command(.run(time)))
    }
    let results: [Grade.Goal] = grade(runLines, named: "").goals
    let lineNumbers: [Int] = scenario.lines.dropFirst(scenario.exercise?.line ?? 0).compactMap {
      line in
      switch line.statement {
      case .lesson(.goal), .lesson(.until): line.number
      default: nil
      }
    }
    let hasOrdinaryGoal: Bool = assignment.goals.contains { !$0.mustHoldThroughout }
    return assignment.goals.enumerated()
      .filter {
        results[$0.offset].isReached && !($0.element.mustHoldThroughout && hasOrdinaryGoal)
      }
      .map { (lineNumbers[$0.offset], $0.element) }
  }
}

extension Condition {
  /// The instants that appear in the condition, such as 3 s in `time 3s`.
  fileprivate var instants: [Instant] {
    switch self {
    case .time(let instant): [instant]
    case .not(let inner), .among(_, let inner): inner.instants
    case .and(let left, let right), .or(let left, let right): left.instants + right.instants
    default: []
    }
  }
}
