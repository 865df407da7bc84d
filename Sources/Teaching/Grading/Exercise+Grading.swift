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
    guard !result.hasFullMarks else { return result }
    if submission.isInOtherEncoding {
      result.markForReview(
        line: result.submissionError?.line ?? 1, reason: "the file is not in UTF-8")
    } else if case .unreadable(let problem) = submission.content, !submission.isEmpty {
      result.markForReview(line: problem.line, reason: "the file could not be read")
    }
    return result
  }

  /// Grades a file, and marks the result for review if one of the student's `otherFiles` would earn
  /// more.
  package func grade(_ submission: Submission, comparedWith otherFiles: [Submission]) -> Grade {
    var result: Grade = grade(submission)
    guard !result.hasFullMarks else { return result }
    let isAnswer: Bool = submissionKind(of: submission) == .answer
    var mostPoints: Int = result.points
    for file in otherFiles {
      let other: Grade = grade(file)
      let points: Int = max(other.points, other.review?.otherPoints ?? 0)
      guard points > mostPoints else { continue }
      mostPoints = points
      result.review = Grade.Review(
        line: result.submissionError?.line ?? 1,
        reason: (isAnswer ? "" : "this is not a valid answer, but ")
          + "the student also handed in \(file.name)"
          + (file.isInOtherEncoding ? ", which is not in UTF-8" : ""),
        points: result.points, otherPoints: points)
    }
    return result
  }

  /// Grades a submission with this exercise's seed, which may replace that of the `original` exercise.
  ///
  /// The result is marked for review if the original seed gives more, as the student may have used it.
  package func grade(
    _ submission: Submission, comparedWith otherFiles: [Submission], and original: Exercise
  ) -> Grade {
    var result: Grade = grade(submission, comparedWith: otherFiles)
    let isReseeded: Bool = history.world.configuration != original.history.world.configuration
    guard isReseeded, !result.hasFullMarks else { return result }
    let points: Int = original.grade(submission).points
    if points > max(result.points, result.review?.otherPoints ?? 0) {
      result.review = Grade.Review(
        line: result.submissionError?.line ?? 1,
        reason: "the answer earns more with the exercise's own seed", points: result.points,
        otherPoints: points)
    }
    return result
  }

  /// Returns the grade of a student who gives no command, and pauses after each of these times.
  func grade(waiting times: [Duration] = [], named name: String) -> Grade {
    var run: SubmissionRun = SubmissionRun(self)
    run.play(times.map { SubmittedSession.StudentMove(line: 1, action: .wait($0), endStep: 0) })
    return run.gradeAndStepCount(named: name).grade
  }

  /// Returns the grade for a submission that cannot be run.
  ///
  /// The score equals that of an empty submission, and `problem` is given as the reason.
  func gradeForInvalidSubmission(_ name: String, _ problem: Grade.SubmissionError) -> Grade {
    var grade: Grade = grade(named: name)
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
    /// A file with an error or a long text before its first valid command.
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

  private func submissionKind(of lines: [Submission.WrittenLine]) -> SubmissionKind {
    let reader: AnswerReader = AnswerReader(lines)
    var hasError: Bool = false
    for (index, line) in lines.prefix(Self.maxLinesBeforeAnswer).enumerated() {
      let likeliest: AnswerReader.Reading = reader.readings(
        of: line, in: history.world, searchesSentences: false)[0]
      guard likeliest.actions.isEmpty else {
        return hasError || index > Self.maxHeadingLines ? .invalidAnswer : .answer
      }
      hasError = hasError || likeliest.error != nil
    }
    return .unrelated
  }

  /// A file with more lines before its first command is more probably a report than an answer.
  private static let maxHeadingLines: Int = 10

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
    let times: [Duration] = zip([start] + instants, instants).map { from, to in
      Duration(microseconds: to.microseconds - from.microseconds)
    }
    let results: [Grade.Goal] = grade(waiting: times, named: "").goals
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
