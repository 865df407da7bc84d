package import Language
internal import PBFT
internal import Scenarios
internal import Simulation

extension Exercise {
  /// Runs a student's submission in a fresh copy of the exercise's cluster, and returns its grade.
  package func grade(_ submission: Submission) -> Grade {
    var result: Grade =
      switch submission.content {
      case .lines(let lines): grade(lines, named: submission.name)
      case .session(let session): grade(session, named: submission.name)
      case .unreadable(let problem): gradeForInvalidSubmission(submission.name, problem)
      }
    if let warning = submission.encodingWarning { result.warnings.insert(warning, at: 0) }
    return result
  }

  private func grade(_ lines: [Submission.Line], named name: String) -> Grade {
    var run: SubmissionRun = SubmissionRun(self)
    run.play(lines)
    run.runUntilScoreIsFinal()
    var grade: Grade = run.grade(named: name)
    if grade.submissionError == nil, !run.reader.hasReadCommand {
      grade.submissionError = Grade.SubmissionError(
        line: 1, text: "the file has no commands; expected one command on each line")
    }
    return grade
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
    /// A readable file without commands, or a session saved from another exercise.
    case unrelated
    /// A file with an error before its first valid command.
    case invalidAnswer
    case answer
  }

  package func submissionKind(of submission: Submission) -> SubmissionKind {
    switch submission.content {
    case .unreadable: .unreadable
    case .session(let session): matchesScenario(of: session) ? .answer : .unrelated
    case .lines(let lines): submissionKind(of: lines)
    }
  }

  private func submissionKind(of lines: [Submission.Line]) -> SubmissionKind {
    var reader: AnswerReader = AnswerReader()
    var hasError: Bool = false
    for line in lines.prefix(Self.maxLinesBeforeAnswer) where !reader.hasReadCommand {
      guard case .unparsed(let text) = line.action else { continue }
      do { _ = try reader.read(text, number: line.number, in: history.world) } catch {
        hasError = true
      }
    }
    return !reader.hasReadCommand ? .unrelated : hasError ? .invalidAnswer : .answer
  }

  /// How many lines of a file are searched for a command, to tell an answer from an attachment.
  private static let maxLinesBeforeAnswer: Int = 100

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
