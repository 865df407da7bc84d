internal import Scenarios

/// Plays several stops of a lesson at once, for screenshots, exports and a rule's demo.
extension Model {
  /// Plays the lesson up to a lesson stop, a point where it waits for the user.
  ///
  /// - Parameter lessonStopNumber: The stop to reach, counting from 1; nil plays the whole lesson.
  /// - Returns: An error message if playing fails, and otherwise nil.
  package mutating func playLesson(to lessonStopNumber: Int? = nil) -> String? {
    do throws(InputRefusal) {
      while let lesson, !lesson.isOver, lesson.reachedStops.count < lessonStopNumber ?? .max,
        !workQueue.isInterruptRequested()
      {
        try skipToNextStop()
      }
      guard let lessonStopNumber else {
        try resumeLessonAnswer(at: .max)
        return nil
      }
      // A saved session may be past the stop.
      let isReached = lesson?.reachedStops.indices.contains(lessonStopNumber - 1) ?? false
      if isReached, latestStopIndex != lessonStopNumber - 1 {
        try go(to: LessonPlace(stopsReached: lessonStopNumber, round: 0))
      }
      return nil
    } catch { return error.reason }
  }

  private mutating func skipToNextStop() throws(InputRefusal) {
    try change { model throws(InputRefusal) in
      try model.skipToEndOfStop()
      try model.moveInLesson(model.nextLessonMove)
      try model.finishJob()
      try model.updateSolution()
    }
  }

  /// Plays a short scenario to its end at once, also on a terminal.
  mutating func skipToLastStop() {
    let runsInSlices: Bool = workQueue.runsWorkInSlices
    workQueue.runsWorkInSlices = false
    _ = playLesson()
    workQueue.runsWorkInSlices = runsInSlices
  }

  /// Plays the whole lesson and returns its error messages.
  ///
  /// Playback resumes after an error, unless the lesson is stuck: the failed attempt reached no new
  /// lesson stop (a point where the lesson waits for the user).
  package mutating func playWholeLesson() -> [String] {
    var problems: [String] = []
    while let lessonStopCountBefore = lesson?.reachedStops.count, let problem = playLesson() {
      problems.append(problem)
      if lesson?.reachedStops.count == lessonStopCountBefore { break }
    }
    return problems
  }
}
