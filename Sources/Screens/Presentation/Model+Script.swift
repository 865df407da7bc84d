internal import Scenarios
internal import Simulation

/// Tells the script of a lesson or an answer from the user's own work.
///
/// While the script is followed, the screen has only a title, the picture and a caption.
extension SharedState {
  var isFollowingScript: Bool {
    guard !display.isPlainMode else { return false }
    if teachingAids.exportedLessonDisplay != nil { return true }
    guard !presentation.hasLeftScript, teachingAids.quizSession == nil else { return false }
    if let answer = presentation.answer {
      return answer.stops[answer.index].step == history.step && !answer.isOver
    }
    guard isNarratingLesson, !presentation.isOutcomeOpen else { return false }
    return isAtLatestStop || (isRunning || display.isForRecording) && isBeforeLessonStop
  }

  /// Whether the lesson has a text, a question or a task for the place below the picture.
  var isNarratingLesson: Bool {
    guard let lesson, lesson.isTaught, presentation.answer == nil, currentLessonAnswer == nil
    else { return false }
    return lesson.hasText || lesson.hasAnswers || lesson.reachedStops.isEmpty
      || lesson.assignmentProgress != nil || activeQuiz != nil
  }
}

extension Model {
  /// What the user must not change in order to stay with the script.
  struct PlaceInScript: Equatable {
    let position: HistoryPosition
    let isRunning: Bool
    let cursor: ScreenSelection
    let selection: SelectedItem
  }

  /// Nil if there is no script, or the user has left it already.
  var placeInScript: PlaceInScript? {
    guard !presentation.hasLeftScript, lesson != nil || presentation.answer != nil else {
      return nil
    }
    return PlaceInScript(
      position: history.position, isRunning: isRunning, cursor: cursor, selection: selection)
  }

  /// Does what the user has asked for, and leaves the script unless that led to one of its stops.
  mutating func watchingScript<Result, Failure: Error>(
    _ body: (inout Model) throws(Failure) -> Result
  ) throws(Failure) -> Result {
    let place = placeInScript
    let arrivalCount = presentation.arrivalCount
    defer {
      if let place, presentation.arrivalCount == arrivalCount, placeInScript != place {
        presentation.leaveScript()
      }
    }
    return try body(&self)
  }
}
