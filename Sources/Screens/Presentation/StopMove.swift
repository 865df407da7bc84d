internal import Scenarios
internal import Simulation

/// A key that moves between stops; the cases say where the keys differ on purpose.
enum StopKey {
  /// Space also runs and pauses the cluster. It does that after the last stop, and while the user
  /// works on an exercise.
  case space
  /// A presentation remote sends PgDn, so it can always go on to a lecture's next part, and never
  /// leaves the lecture for the course's next exercise.
  case pageDown
  /// Enter in plain mode acts as PgDn does, but opens the next exercise as Space does.
  case enter
  /// PgUp, and `previous` in plain mode.
  case pageUp
  /// Backspace also lists the faults. It does that in a file of commands that has no stops.
  case backspace

  fileprivate var direction: Int { self == .pageUp || self == .backspace ? -1 : 1 }
}

/// Where a key leads from what is presented.
///
/// `stopMove(for:)` decides it for every key and for the footer, and `Model.move` carries it out.
enum StopMove: Equatable, Sendable {
  /// Another page of a stop that is too long for the screen.
  case page(Int)
  /// The question of the open outcome.
  case startOfAnswer
  case stopOfAnswer(Int)
  case inLesson(LessonMove)
  /// Another part of the list, or the lecture again after a digression.
  case otherPart(PartList.Place)
  case nextExercise
  // These three only say that there is no further stop.
  case beforeAnswer, afterAnswer, afterLecture
}

/// A move among the stops of the open lesson, which leaves any digression.
enum LessonMove: Equatable, Sendable {
  case start
  /// A stop that has been reached before, and the round to show if it plays an answer.
  case reachedStop(Int, round: Int)
  case roundOfAnswer(Int)
  /// The stop after the furthest one, whose lines have yet to be played.
  case newStop
  case afterLastStop
}

extension SharedState {
  /// Returns where a key leads; nil if it has no stop to go to, and so does its other job.
  func stopMove(for key: StopKey) -> StopMove? {
    let page = neighbouringPage(key.direction).map(StopMove.page)
    let inAnswer = moveInAnswer(key.direction)
    // An answer's rounds hide the lesson's panel, unless the stop is the lesson's own text.
    if let page, inAnswer == nil || narrationOfAnswer != nil { return page }
    if let inAnswer, !isRunning { return inAnswer }
    if inAnswer == nil, let place = placeInOtherPart(for: key) { return .otherPart(place) }
    return key.direction > 0 ? moveForwards(for: key) : moveBackwards(for: key)
  }

  private func neighbouringPage(_ direction: Int) -> Int? {
    guard isAtLatestStop, !isRunning, !display.isPlainMode, teachingAids.quizSession == nil,
      let panel = Scene(self).lessonPanel
    else { return nil }
    let index = panel.pageIndex + direction
    return panel.pages.indices.contains(index) ? index : nil
  }

  private func moveInAnswer(_ direction: Int) -> StopMove? {
    if let answer = presentation.answer {
      return answer.neighbour(direction, of: history.step).map(StopMove.stopOfAnswer)
    }
    let offersAnswer = presentation.isOutcomeOpen && !lessonKeepsItsKeys
    return direction > 0 && offersAnswer ? .startOfAnswer : nil
  }

  private func moveForwards(for key: StopKey) -> StopMove? {
    if !isRunning, isAtEndOfLecture { return .afterLecture }
    if !isRunning, key != .space, isInLastAnswer { return .afterAnswer }
    if hasSolvedTask, key != .pageDown { return .nextExercise }
    // Plain mode does not run by itself, so there `continue` stays with the lesson.
    let runsCluster = key == .space && !display.isPlainMode && (isSolvingExercise || isPastLastStop)
    return runsCluster ? nil : nextLessonMove.map(StopMove.inLesson)
  }

  private func moveBackwards(for key: StopKey) -> StopMove? {
    if let answer = presentation.answer, !isRunning {
      return answer.lessonStop.map { .inLesson(lessonMove(before: $0)) } ?? .beforeAnswer
    }
    let hasOnlyCommands = hasPlainFile && playingPartID == nil && presentation.answer == nil
    return key == .backspace && hasOnlyCommands ? nil : previousLessonMove.map(StopMove.inLesson)
  }

  // MARK: Within a lesson

  /// Nil if no lesson is open.
  var nextLessonMove: LessonMove? {
    guard let lesson else { return nil }
    if let answer = currentLessonAnswer, !answer.isAtEnd { return .roundOfAnswer(answer.index + 1) }
    let next = lessonPlace.stopsReached
    if hasRoundsLeft { return .reachedStop(next - 1, round: 0) }
    if next < lesson.reachedStops.count { return .reachedStop(next, round: 0) }
    return lesson.isOver ? .afterLastStop : .newStop
  }

  /// Nil if no lesson is open.
  var previousLessonMove: LessonMove? {
    guard let lesson else { return nil }
    guard let stop = latestStopIndex else { return .start }
    if let answer = currentLessonAnswer { return .roundOfAnswer(answer.index) }
    // An exercise's goals have taken the place of its task, even before the first step.
    let hasLeftStop =
      lesson.reachedStops[stop].step < history.step
      || isSolvingExercise && presentation.hasLeftScript
    return hasLeftStop ? .reachedStop(stop, round: 0) : lessonMove(before: stop)
  }

  private func lessonMove(before stop: Int) -> LessonMove {
    stop > 0 ? .reachedStop(stop - 1, round: .max) : .start
  }

  // MARK: Between parts

  private func placeInOtherPart(for key: StopKey) -> PartList.Place? {
    guard key.direction > 0 else { return placeBeforeSession }
    let runsCluster = key == .space && (isRunning || isAttemptingExercise)
    return runsCluster ? nil : placeAfterSession
  }

  private var placeAfterSession: PartList.Place? {
    if let id = playingPartID {
      guard hasShownLastStop else { return nil }
      return parts.neighbour(1, of: id).map { PartList.Place($0.id, at: .start) }
    }
    if let id = presentation.answer?.nextPartID { return PartList.Place(id, at: .start) }
    guard let bookmark = parts.bookmark, parts[id: bookmark.id] != nil else { return nil }
    return isInLastAnswer || hasShownLastStop ? bookmark : nil
  }

  private var placeBeforeSession: PartList.Place? {
    guard let id = playingPartID, history.step == 0, lessonPlace.stopsReached <= 1 else {
      return nil
    }
    return parts.neighbour(-1, of: id).map { PartList.Place($0.id, at: .end) }
  }

  // MARK: Conditions

  /// Whether the latest stop plays an answer that has not reached its outcome.
  private var hasRoundsLeft: Bool {
    if let answer = currentLessonAnswer { return !answer.isAtEnd }
    return latestStopIndex.flatMap { lesson?.answerLineIndex(ofStop: $0) } != nil
  }

  /// Whether a lesson has stops left for its keys; a rule's demo that answers a question does not count.
  private var lessonKeepsItsKeys: Bool {
    guard lesson != nil, !isPastLastStop else { return false }
    return !(currentQuestion?.opensSession ?? false)
  }

  /// Whether an answer is being played, and no lesson goes on after it.
  private var isInLastAnswer: Bool { presentation.answer != nil && !lessonKeepsItsKeys }

  private var hasShownLastStop: Bool {
    guard let lesson, lesson.isOver, !hasRoundsLeft else { return false }
    return lessonPlace.stopsReached == lesson.reachedStops.count
  }

  /// Whether the last stop of the open lecture is on the screen.
  private var isAtEndOfLecture: Bool {
    guard parts.lecturePath != nil, let id = playingPartID, parts.neighbour(1, of: id) == nil else {
      return false
    }
    return hasShownLastStop && (isAtLatestStop || presentation.isPlayingLessonAnswer)
  }

  /// Whether the user has begun an exercise, which then needs Space to run.
  private var isAttemptingExercise: Bool {
    isSolvingExercise && !(lesson?.assignmentProgress?.attempt.commands.isEmpty ?? true)
  }

  /// Whether the open scenario has no stop left to go to.
  private var isPastLastStop: Bool {
    guard let lesson, lesson.isOver, !hasSolvedTask, !isSolvingExercise,
      !hasRoundsLeft
    else { return false }
    return latestStopIndex == lesson.reachedStops.count - 1
  }
}
