internal import Cells
package import Language
internal import Scenarios
package import Simulation

/// A scenario that is played in stages, together with the user's progress through it.
///
/// Each stage ends at a lesson stop, where the lesson waits for the user.
package struct Lesson: Sendable {
  package let scenario: Scenario
  /// A point at which the lesson waits for the user, with its position in the history.
  struct Stop: Hashable, Sendable {
    let step: Int
    /// The index of the history branch that contains this lesson stop; nil if that branch was
    /// deleted.
    var branch: Int?
    /// The length of the branch, in steps, when this lesson stop was reached; nil if unknown.
    var originalBranchLength: Int?
  }

  /// The lesson stops (points where the lesson waits for the user) reached so far, in order.
  var reachedStops: [Stop] = []
  /// Whether no reached stop has an earlier step than the one before it.
  private(set) var areStopsInOrder: Bool = true
  /// The index of the next scenario line to run.
  var nextLineIndex = 0

  /// Creates a lesson, optionally restoring the progress of a saved session.
  ///
  /// `reachedStops` gives the branch and step of each lesson stop already reached. If it is empty,
  /// the lesson starts from the beginning.
  package init(_ scenario: Scenario, reachedStops: [Moment] = []) {
    self.scenario = scenario
    preview = Lazy { LessonPreview(scenario) }
    narrations = scenario.narrations(for: .screen)
    hasAnswers = scenario.statements.contains(where: \.isAnswer)
    noteTexts = Set(
      scenario.statements.compactMap {
        if case .historyCommand(.note(let text)) = $0 { text } else { nil }
      })
    hasRounds = scenario.lessonStopLineIndices.enumerated().contains { [narrations] stop, line in
      let statement: Scenario.Statement = scenario.lines[line].statement
      guard statement.isAnswer else { return false }
      return statement == .lesson(.outcome(playsRounds: true)) || !narrations[stop].isEmpty
        || !scenario.remarks(onAnswerAt: line).isEmpty
    }
    hasText =
      narrations.contains { !$0.isEmpty } || scenario.statements.contains { $0.picture != nil }
    stopLineIndices = scenario.lessonStopLineIndices
    longestNarration = narrations.max { $0.columns < $1.columns } ?? ""
    stopCount = scenario.lessonStopCount
    taskStopIndex = (scenario.exercise?.line).flatMap(stopLineIndices.firstIndex)
    displaySettingsByStop = scenario.displaySettingsByStop
    breakpointLineIndices = scenario.lines.indices.filter {
      switch scenario.lines[$0].statement {
      case .historyCommand(.breakAt), .historyCommand(.breakOff): true
      default: false
      }
    }
    let restoredStopPositions = reachedStops.prefix(narrations.count)
    self.reachedStops = restoredStopPositions.map { Stop(step: $0.step, branch: $0.branch) }
    areStopsInOrder = zip(restoredStopPositions, restoredStopPositions.dropFirst()).allSatisfy {
      $0.step <= $1.step
    }
    nextLineIndex =
      restoredStopPositions.isEmpty
      ? 0
      : restoredStopPositions.count <= stopLineIndices.count
        ? stopLineIndices[restoredStopPositions.count - 1] + 1 : scenario.lines.count
    skipLinesOfCurrentStop()
  }

  /// Skips the scenario lines, such as hints, that belong to the stop where the lesson is now
  /// waiting.
  ///
  /// Otherwise a lesson that ends with those lines would appear unfinished.
  private mutating func skipLinesOfCurrentStop() {
    while nextLineIndex > 0, nextLineIndex < scenario.lines.count,
      scenario.lines[nextLineIndex].statement.belongsToPreviousLessonStop
    {
      nextLineIndex += 1
    }
  }

  /// The branch and step of each entry in `reachedStops`, for saving in a session file.
  ///
  /// If an entry's branch was deleted, that entry and all later ones are omitted.
  package var stopPositionsToSave: [Moment] {
    lessonStopPositions.prefix { $0 != nil }.compactMap { $0 }
  }

  /// Records a newly reached lesson stop; the scenario will resume from `lineIndex`.
  mutating func recordReachedStop(_ stop: Stop, before lineIndex: Int) {
    if let last = reachedStops.last, stop.step < last.step { areStopsInOrder = false }
    reachedStops.append(stop)
    self.nextLineIndex = lineIndex
    skipLinesOfCurrentStop()
  }

  /// Updates the branch indices in `reachedStops` after history branches were deleted.
  ///
  /// `oldNames` lists the names of the branches before the deletion, in index order.
  mutating func updateBranchIndices(_ oldNames: [String], toMatch history: History) {
    for index in reachedStops.indices {
      reachedStops[index].branch = reachedStops[index].branch.flatMap {
        oldNames.indices.contains($0) ? history.index(named: oldNames[$0]) : nil
      }
    }
  }

  /// The number of points at which the lesson waits for the user, including its end.
  package let stopCount: Int
  /// The index of the lesson stop that sets the graded task; nil if the lesson is not an exercise.
  let taskStopIndex: Int?
  let displaySettingsByStop: [LessonDisplaySettings]
  let preview: Lazy<LessonPreview>
  /// The warnings about the lines played so far.
  package internal(set) var warnings: [LineWarning] = []
  /// The errors of the commands that the simulation rejected, apart from `run until`.
  package internal(set) var commandErrors: [String] = []
  private let breakpointLineIndices: [Int]

  /// The indices of the scenario lines at which the lesson pauses.
  let stopLineIndices: [Int]
  /// The user's responses, keyed by the index of the scenario line that asks the question.
  var answers: [Int: QuizResponse] = [:]
  /// The user's attempt at the current assignment, with the index of the lesson stop at which the
  /// assignment began.
  var assignmentProgress: (stop: Int, attempt: Attempt)?
  /// The index of the lesson stop that the user is skipping ahead to; nil if no skip is in
  /// progress.
  var targetStopIndex: Int?
  /// The round to show if that stop plays an answer.
  var targetRound: Int = 0
  /// Whether the user has asked for the outcome, which comes once the file's commands have played.
  var awaitsOutcome: Bool = false
  /// Set if the restart key was just pressed, so that a second press restarts the lesson.
  var restartConfirmation: RestartConfirmation?
  /// The number of hints shown for the current assignment.
  var shownHintCount = 0
  /// Whether an exercise's latest hint stands in the place of its goals.
  var showsHint: Bool = false

  /// The lesson for an export, which must not give a solution away.
  package var withoutShownHints: Lesson {
    var copy: Lesson = self
    copy.shownHintCount = 0
    return copy
  }

  /// The hint that the user has last asked for in the current assignment, with its number.
  var latestHint: String? {
    let hints = assignmentProgress?.attempt.assignment.hints ?? []
    let shown = hints.prefix(shownHintCount)
    return shown.last.map { "hint \(shown.count) of \(hints.count): \($0)" }
  }

  /// The text shown at each point where the lesson waits for the user.
  var narrations: [String]
  /// Whether any stop has narration, or a picture of its own.
  let hasText: Bool
  /// Whether it has an `outcome` or `play-answer` line.
  let hasAnswers: Bool
  /// Whether one of those lines has several stops, which have a counter of their own.
  let hasRounds: Bool
  /// The texts of its `note` lines.
  private let noteTexts: Set<String>
  /// The text from which the usual height of the lesson panel is chosen.
  let longestNarration: String

  /// Returns a stop's text, which in plain mode names commands instead of keys.
  func narration(at stop: Int, on display: Display) -> String {
    (display.isPlainMode ? scenario.narrations(for: .plainMode) : narrations)[stop]
  }

  /// Returns the index of a stop's line, if that is `outcome` or `play-answer`.
  func answerLineIndex(ofStop stop: Int) -> Int? {
    lineIndex(ofStop: stop).flatMap { scenario.lines[$0].statement.isAnswer ? $0 : nil }
  }

  /// Returns the breakpoints that the first `position` scenario lines set and do not remove.
  func breakpoints(upTo position: Int) -> [Condition] {
    breakpointLineIndices.prefix { $0 < position }.reduce(into: []) { breakpoints, index in
      switch scenario.lines[index].statement {
      case .historyCommand(.breakAt(let condition)): breakpoints.append(condition)
      case .historyCommand(.breakOff(let condition)):
        breakpoints.removeAll { condition == nil || $0 == condition }
      default: break
      }
    }
  }

  /// Whether the file is a lesson, and not only a list of commands.
  package var isTaught: Bool { hasText || !stopLineIndices.isEmpty }

  /// Returns whether a note is from one of the scenario's `note` lines, and so is not the user's.
  func hasWritten(_ note: Note) -> Bool { note.screen == nil && noteTexts.contains(note.text) }

  var isOver: Bool { nextLineIndex >= scenario.lines.count }

  /// Whether the user has reached the last stop, and solved its task if it has one.
  var isFinished: Bool {
    stopCount > 0 && reachedStops.count >= stopCount
      && assignmentProgress?.attempt.isSolved != false
  }
}

extension Lesson.Stop {
  /// Returns whether the history's current branch includes the step at which the lesson paused.
  func isOnCurrentBranch(of history: History) -> Bool {
    guard let branch, history.branches.indices.contains(branch), step <= history.end else {
      return false
    }
    return history.indexOfBranch(storing: Moment(branch: branch, step: step))
      == history.indexOfBranch(storing: step)
  }
}
