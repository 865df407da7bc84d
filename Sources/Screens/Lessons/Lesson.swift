internal import Cells
package import Language
internal import PBFT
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
  /// The index of the next scenario line to run.
  var nextLineIndex = 0

  /// Creates a lesson, optionally restoring the progress of a saved session.
  ///
  /// `reachedStops` gives the branch and step of each lesson stop already reached. If it is empty,
  /// the lesson starts from the beginning.
  package init(_ scenario: Scenario, reachedStops: [Moment] = []) {
    self.scenario = scenario
    narrations = scenario.narrations(for: .screen)
    hasAnswers = scenario.statements.contains(where: \.isAnswer)
    hasText = narrations.contains { !$0.isEmpty }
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
  /// The warnings about the lines played so far.
  package internal(set) var warnings: [LineWarning] = []
  /// The errors of the commands that the simulation rejected, apart from `run until`.
  package internal(set) var commandErrors: [String] = []
  private let breakpointLineIndices: [Int]

  /// The indices of the scenario lines at which the lesson pauses.
  let stopLineIndices: [Int]
  /// The user's responses, keyed by the index of the scenario line that asks the question.
  var answers: [Int: QuestionResponse] = [:]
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

  /// The text shown at each point where the lesson waits for the user.
  var narrations: [String]
  let hasText: Bool
  /// Whether it has an `outcome` or `play-answer` line.
  let hasAnswers: Bool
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

extension Model {
  /// Goes back to the furthest lesson stop reached, or to step 0 if the lesson has not started.
  mutating func returnToLesson() throws(InputRefusal) {
    if let lastStopIndex = lesson?.reachedStops.indices.last {
      try seekStop(lastStopIndex)
    } else if history.step > 0, lesson?.nextLineIndex == 0 {
      history.go(to: 0, step: 0)
    }
  }

  /// Moves to the lesson stop with this index, playing the scenario up to it if necessary.
  mutating func goTo(stop: Int, round: Int = 0) throws(InputRefusal) {
    isRunning = false
    guard let lesson else { return }
    guard stop >= lesson.reachedStops.count else { return try revisitStop(stop, round: round) }
    try returnToLesson()
    self.lesson?.targetStopIndex = stop
    self.lesson?.targetRound = round
    try playToNextLessonStop()
  }

  /// Tells the user that the lesson has continued on a new history branch, unless another notice is
  /// showing.
  ///
  /// The lesson needs a new branch if steps were added to the old one while the lesson was paused.
  mutating func showNoticeIfLessonBranched() {
    guard notice == nil, let previousStop = lesson?.reachedStops.dropLast().last,
      let branch = previousStop.branch,
      let originalLength = previousStop.originalBranchLength, history.branch != branch,
      history.branches.indices.contains(branch),
      history.branches[branch].end > originalLength
    else { return }
    let addedActions: [RecordedAction] = history.recordedActions(
      of: branch, after: originalLength, upTo: history.branches[branch].end)
    // The `search` command adds one placeholder step so that it can start a new branch. Do not
    // report a lone step as the user's change.
    let hasUserChanges: Bool =
      addedActions != [.steps(1)] && addedActions != [.wait(BranchBuilder.placeholderWaitDuration)]
    notice = Notice(
      "the lesson continues on a new branch"
        + (hasUserChanges ? "; your changes are on \(reference(toBranch: branch))" : "")
        + " (\(otherBranchesHint))")
  }

  mutating func revisitStop(_ index: Int, round: Int = 0) throws(InputRefusal) {
    try seekStop(index)
    try beginLessonAnswer(atStop: index, from: round)
  }

  private mutating func seekStop(_ index: Int) throws(InputRefusal) {
    guard let stop = lesson?.reachedStops[index] else { return }
    presentation.leaveLessonAnswer()
    presentation.visitStop(index)
    guard let branch = stop.branch, history.branches.indices.contains(branch) else {
      throw InputRefusal("the branch with this stop was deleted; \(hint(.restartLesson))")
    }
    if history.branch == branch {
      history.seek(stop.step)
    } else {
      history.go(to: branch, step: stop.step)
    }
    applyLessonDisplaySettings()
  }
}

/// Animates a lesson event by event, up to the next point where it waits for the user.
extension Model {
  /// Starts playback that ends at the next lesson stop; returns false if ordinary playback should
  /// be used instead.
  ///
  /// For example, ordinary playback applies without a lesson, after the lesson's end, and while the
  /// user is experimenting or solving an assignment.
  mutating func startLessonPlayback() throws(InputRefusal) -> Bool {
    guard playback.direction == nil, let lesson else { return false }
    // While an assignment is unsolved, the user controls the cluster, so playback must not advance
    // the lesson.
    if let attempt = lesson.assignmentProgress?.attempt, !attempt.isSolved { return false }
    let currentStopIndex = latestStopIndex
    if currentStopIndex.flatMap(lesson.answerLineIndex) != nil { return false }
    let nextStopIndex = currentStopIndex.map { $0 + 1 } ?? 0
    if lesson.reachedStops.indices.contains(nextStopIndex) {
      let nextStop = lesson.reachedStops[nextStopIndex]
      guard nextStop.step > history.step, nextStop.isOnCurrentBranch(of: history) else {
        // Playback cannot reach the next lesson stop, which does not lie ahead on this branch. If
        // the user is still at the current stop, jump to the next one.
        guard let currentStopIndex, lesson.reachedStops[currentStopIndex].step == history.step
        else {
          return false
        }
        try revisitStop(nextStopIndex)
        return true
      }
      isRunning = true
      return true
    }
    guard !lesson.isOver else { return false }
    let stepOfLastStop = lesson.reachedStops.last?.step ?? 0
    guard history.step == stepOfLastStop else { return false }
    try playToNextLessonStop(animated: true)
    return true
  }

  /// Whether the current step is one at which the lesson has paused.
  var isAtLessonStop: Bool {
    lesson?.reachedStops.contains { $0.step == history.step && $0.isOnCurrentBranch(of: history) }
      == true
  }
}
