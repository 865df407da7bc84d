internal import Cells
internal import Scenarios
internal import Simulation

/// Goes to a given stop of the lesson.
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
    let news: String = "the lesson continues on a new branch"
    let changes: String = "your changes are on \(reference(toBranch: branch))"
    let full: String = news + (hasUserChanges ? "; " + changes : "") + " (\(otherBranchesHint))"
    // One row is all that a stop has to spare.
    let wordings: [String] =
      hasUserChanges ? [full, "\(changes) (\(otherBranchesHint))", changes] : [full, news]
    notice = Notice(display.size.isEmpty ? full : firstFitting(display.size.columns - 2, wordings))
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
      presentation.returnToScript()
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
