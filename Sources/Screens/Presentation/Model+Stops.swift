internal import Scenarios
internal import Simulation

/// Carries out the moves between stops, and what their keys do where there is no stop.
extension Model {
  mutating func move(_ move: StopMove) -> UpdateEffect {
    switch move {
    case .page(let index):
      if narrationOfAnswer == nil { leaveAnswer() }
      presentation.turn(toPage: index)
    case .startOfAnswer: playShownOutcome()
    case .stopOfAnswer(let index):
      if let answer = presentation.answer { goToStop(index, of: answer) }
    case .inLesson(let lessonMove):
      leaveAnswer()
      moveInLesson(lessonMove)
    case .otherPart(let place): return .openPart(place)
    case .nextExercise:
      leaveAnswer()
      if let exercise = nextExercise { return .open(exercise.path) }
      showExercises()
    case .beforeAnswer: notice = Notice("this is the question")
    case .afterAnswer: notice = Notice("this is the end of the answer; \(hint(.takeBack))")
    case .afterLecture:
      notice = Notice("this is the end of the lecture; \(hint(.listParts)) for its parts")
    }
    return .none
  }

  /// Makes `nextLessonMove` or `previousLessonMove`.
  mutating func moveInLesson(_ move: LessonMove?) {
    isRunning = false
    teachingAids.quizSession = nil
    switch move {
    case .start:
      presentation.leaveLessonAnswer()
      presentation.turn(toPage: 0)
      goToStart()
    case .reachedStop(let index, let round): revisitStop(index, round: round)
    case .roundOfAnswer(let round): resumeLessonAnswer(at: round)
    case .newStop:
      returnToLesson()
      playToNextLessonStop()
    case .afterLastStop: return showError(noFurtherStopReason)
    case nil: return showError("no lesson is open; \(hint(.openDemo))")
    }
  }

  private var noFurtherStopReason: String {
    if let attempt = lesson?.assignmentProgress?.attempt, !attempt.isSolved,
      !attempt.assignment.goals.isEmpty
    {
      return "reach the goals first; \(hint(.help))"
    }
    let text = hasPlainFile ? "the file has no more commands" : "the lesson is over"
    return "\(text); \(hint(.afterLesson))"
  }

  /// Does the job of PgDn or PgUp.
  mutating func moveToStopOrStep(isForwards: Bool) -> UpdateEffect {
    if let stopMove = stopMove(for: isForwards ? .pageDown : .pageUp) { return move(stopMove) }
    leaveAnswer()
    if isForwards { stepForward() } else { performHistoryCommand(.back(1)) }
    return .none
  }

  /// Does the job of Backspace.
  mutating func goToPreviousStopOrListFaults() -> UpdateEffect {
    if window?.search == nil {
      if let stopMove = stopMove(for: .backspace) { return move(stopMove) }
      // An answer has no stops while the cluster runs through it.
      if presentation.answer != nil { return moveToStopOrStep(isForwards: false) }
    }
    if let activeFilter, activeFilter.isEmpty {
      showError("the search is empty")
      return .none
    }
    if case .nextCommand? = undoTarget { return undo() }
    listFaults()
    return .none
  }
}
