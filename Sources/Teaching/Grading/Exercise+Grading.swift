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
    case .unreadable(let problem): return gradeForInvalidSubmission(submission.name, problem)
    }
  }

  private func grade(_ lines: [Submission.Line], named name: String) -> Grade {
    var run: SubmissionRun = SubmissionRun(self)
    run.play(lines)
    run.runUntilScoreIsFinal()
    return run.grade(named: name)
  }

  /// Returns the grade for a submission that cannot be run.
  ///
  /// The score equals that of an empty submission, and `problem` is given as the reason.
  func gradeForInvalidSubmission(_ name: String, _ problem: Grade.SubmissionError) -> Grade {
    var grade: Grade = grade([], named: name)
    grade.submissionError = problem
    return grade
  }

  /// Whether a submitted file looks like an answer to this exercise, correct or not.
  ///
  /// The cases are ordered from worst to best, so that the grader can pick the likeliest answer
  /// among several files.
  package enum SubmissionKind: Comparable, Sendable {
    case unreadable
    /// A readable file that does not begin with a simulator command, or a session saved from
    /// another exercise.
    case unrelated
    case answer
  }

  package func submissionKind(of submission: Submission) -> SubmissionKind {
    switch submission.content {
    case .unreadable: .unreadable
    case .session(let session): matchesScenario(of: session) ? .answer : .unrelated
    case .lines(let lines):
      (try? lines.first?.action.parsed(in: history.world)) == nil ? .unrelated : .answer
    }
  }

  /// The goals that a student could reach just by letting time pass, with their line numbers.
  ///
  /// A `keep` goal (a condition that must stay true throughout) is included only if the exercise
  /// has no other kind of goal. Otherwise it earns no points by itself.
  package var goalsReachedByWaiting: [(line: Int, goal: LessonLine.Goal)] {
    // If a goal mentions an instant, as in `time 3s`, pause the run at that instant. The grader
    // checks goals after each event, so it could otherwise miss a goal that holds only between two
    // events.
    let start: Instant = history.world.now
    let instants: [Instant] = assignment.goals.flatMap(\.condition.instants)
      .filter { $0 > start && $0 <= start + assignment.timeLimit }.sorted()
    let waitCommands: [Submission.Line] = zip([start] + instants, instants).map { from, to in
      let waitDuration: Duration = Duration(microseconds: to.microseconds - from.microseconds)
      return Submission.Line(number: 1, action: .command(.run(waitDuration)))
    }
    let results: [Grade.Goal] = grade(waitCommands, named: "").goals
    let lineNumbers: [Int] = scenario.lines.dropFirst(scenario.exercise?.line ?? 0).compactMap {
      line in
      switch line.statement {
      case .lesson(.goal), .lesson(.targetCondition): line.number
      default: nil
      }
    }
    let hasGoalToReach: Bool = assignment.goals.contains { !$0.mustHoldThroughout }
    return assignment.goals.enumerated()
      .filter {
        results[$0.offset].isReached && !($0.element.mustHoldThroughout && hasGoalToReach)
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
