internal import Scenarios
internal import Simulation

/// Carries out the moves between stops, and what their keys do where there is no stop.
extension Model {
  mutating func move(_ move: StopMove) throws(InputRefusal) -> UpdateEffect {
    switch move {
    case .page(let index):
      if narrationOfAnswer == nil { leaveAnswer() }
      presentation.turn(toPage: index)
    case .startOfAnswer: playShownOutcome()
    case .stopOfAnswer(let index):
      if let answer = presentation.answer { goToStop(index, of: answer) }
    case .inLesson(let lessonMove):
      leaveAnswer()
      try moveInLesson(lessonMove)
    case .otherPart(let place): return .openPart(place)
    case .nextExercise:
      leaveAnswer()
      if let exercise = nextExercise { return .open(exercise.path) }
      try showExercises()
    case .beforeAnswer: notice = Notice("this is the question")
    case .afterAnswer: notice = Notice("this is the end of the answer; \(hint(.takeBack))")
    case .afterLecture:
      notice = Notice("this is the end of the lecture; \(hint(.listParts)) for its parts")
    }
    return .none
  }

  /// Makes `nextLessonMove` or `previousLessonMove`.
  mutating func moveInLesson(_ move: LessonMove?) throws(InputRefusal) {
    isRunning = false
    teachingAids.quizSession = nil
    switch move {
    case .start:
      presentation.leaveLessonAnswer()
      presentation.turn(toPage: 0)
      presentation.returnToScript()
      try goToStart()
    case .reachedStop(let index, let round): try revisitStop(index, round: round)
    case .roundOfAnswer(let round): try resumeLessonAnswer(at: round)
    case .newStop:
      try returnToLesson()
      try playToNextLessonStop()
    case .afterLastStop: throw InputRefusal(noFurtherStopReason)
    case nil: throw InputRefusal("no lesson is open; \(hint(.openDemo))")
    }
  }

  /// Goes to the last round and the last page of the lesson's current stop.
  mutating func skipToEndOfStop() throws(InputRefusal) {
    notice = nil
    try resumeLessonAnswer(at: .max)
    presentation.turn(toPage: .max)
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
  mutating func moveToStopOrStep(isForwards: Bool) throws(InputRefusal) -> UpdateEffect {
    if let stopMove = stopMove(for: isForwards ? .pageDown : .pageUp) { return try move(stopMove) }
    leaveAnswer()
    if isForwards { try stepForward() } else { try performHistoryCommand(.back(1)) }
    return .none
  }

  /// Does the job of Backspace.
  mutating func goToPreviousStopOrListFaults() throws(InputRefusal) -> UpdateEffect {
    if let stopMove = stopMove(for: .backspace) { return try move(stopMove) }
    // An answer has no stops while the cluster runs through it.
    if presentation.answer != nil { return try moveToStopOrStep(isForwards: false) }
    if let activeFilter, activeFilter.isEmpty { throw InputRefusal(Self.emptySearchReason) }
    if case .commands(.nextCommand)? = undoTarget { return try undo() }
    try listFaults()
    return .none
  }
}
