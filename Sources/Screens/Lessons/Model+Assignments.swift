internal import Language
internal import Scenarios
internal import Simulation

/// Tracks the user's progress on the assignments of a lesson.
extension Model {
  /// Updates the lesson after user input.
  ///
  /// This method checks the user's progress on the current assignment. If the lesson is due to show
  /// the answer to a question, it also computes that answer.
  mutating func refreshLesson() {
    guard let lesson, let lessonStopIndex = latestStopIndex else {
      self.lesson?.assignmentProgress = nil
      return
    }
    do throws(InputRefusal) { try updateSolution() } catch { showError(error.reason) }
    updateAttempt(lesson, lessonStopIndex)
  }

  /// Computes a question's solution from the simulation's state at the step where the lesson
  /// reveals the answer.
  ///
  /// That state is used even if the user has since moved to another step.
  mutating func updateSolution() throws(InputRefusal) {
    guard let lesson, let lessonStopIndex = latestStopIndex,
      let lineIndex = lesson.lineIndex(ofStop: lessonStopIndex),
      let question = lesson.scenario.question(revealedAt: lineIndex),
      lesson.answers[question.questionLineIndex]?.solution == nil
    else { return }
    var historyAtLessonStop = history
    historyAtLessonStop.seek(lesson.reachedStops[lessonStopIndex].step)
    do throws(CommandError) {
      let solution = try question.solution(in: historyAtLessonStop.world)
      self.lesson?.answers[question.questionLineIndex, default: QuizResponse()].solution =
        solution
    } catch {
      throw InputRefusal("line \(lesson.scenario.lines[lineIndex].number): \(error.description)")
    }
  }

  private mutating func updateAttempt(_ lesson: Lesson, _ lessonStopIndex: Int) {
    guard let lineIndex = lesson.lineIndex(ofStop: lessonStopIndex),
      let assignment = lesson.scenario.assignment(at: lineIndex)
    else {
      self.lesson?.assignmentProgress = nil
      return
    }
    var attempt: Attempt
    if let storedProgress = lesson.assignmentProgress, storedProgress.stop == lessonStopIndex {
      attempt = storedProgress.attempt
    } else {
      var historyAtLessonStop = history
      historyAtLessonStop.seek(lesson.reachedStops[lessonStopIndex].step)
      attempt = Attempt(assignment, from: historyAtLessonStop)
      self.lesson?.shownHintCount = 0
    }
    // Drop the stored attempt first, so that updating the local one does not trigger copy-on-write.
    self.lesson?.assignmentProgress = nil
    let wasSolved = attempt.isSolved
    let earlierOutcomes = attempt.goalOutcomeSteps
    attempt.updateProgress(from: history)
    if attempt.goalOutcomeSteps != earlierOutcomes { self.lesson?.showsHint = false }
    self.lesson?.assignmentProgress = (lessonStopIndex, attempt)
    if attempt.isSolved, !wasSolved {
      isRunning = false
      recordSolvedTask(attempt)
    }
  }

  /// Whether the lesson's next stop is its graded task, so that a command now would not count.
  var isJustBeforeTask: Bool {
    guard let lesson, let taskStopIndex = lesson.taskStopIndex else { return false }
    return taskStopIndex == (latestStopIndex.map { $0 + 1 } ?? 0)
  }

  /// Shows the next hint for the current assignment, repeating the last hint once all are used.
  mutating func giveHint() throws(InputRefusal) {
    guard let attempt = lesson?.assignmentProgress?.attempt, !attempt.assignment.hints.isEmpty
    else {
      throw InputRefusal("there is no hint here")
    }
    let count = min((lesson?.shownHintCount ?? 0) + 1, attempt.assignment.hints.count)
    lesson?.shownHintCount = count
    guard isSolvingExercise else { return notice = lesson?.latestHint.map { Notice($0, .lasting) } }
    lesson?.showsHint = true
    presentation.dismissOutcome()
    presentation.leaveScript()
  }
}

extension SharedState {
  /// An exercise's latest hint stays on the screen, so that the user can type the command that it gives.
  ///
  /// It gives way to the goals when one of them is decided.
  var hintInPanel: String? {
    isSolvingExercise && lesson?.showsHint == true ? lesson?.latestHint : nil
  }
}
