internal import Scenarios
internal import Simulation

/// A lesson that runs by itself from stop to stop.
extension Model {
  /// Runs along the way to the lesson's next stop, and pauses there; false where time runs as it always does.
  ///
  /// That is so without a lesson, after its end, and while the user plays freely.
  mutating func runToStop() -> Bool {
    guard run == nil, let lesson else { return false }
    // What is handed over is the user's world until it is solved; only the key for the next stop leads on.
    if let attempt = lesson.attempt?.attempt, !attempt.isSolved { return false }
    let passed = lesson.lastPassed(in: history)
    let next = passed.map { $0 + 1 } ?? 0
    if lesson.reached.indices.contains(next) {
      let stop = lesson.reached[next]
      guard stop.step > history.step, stop.isOnLine(of: history) else {
        // From a stop where nothing has been done since, the lesson leads on.
        guard let passed, lesson.reached[passed].step == history.step else { return false }
        visit(next)
        return true
      }
      isRunning = true
      return true
    }
    guard !lesson.isOver else { return false }
    let start = lesson.reached.last?.step ?? 0
    guard history.step == start else { return false }
    playToStop(running: true)
    return true
  }

  /// Whether a run has just come to a stop of the lesson.
  var isAtStop: Bool {
    lesson?.reached.contains { $0.step == history.step && $0.isOnLine(of: history) } == true
  }

  /// Begins the lesson; one that has begun already is begun again only when that is asked for twice.
  mutating func beginLesson() {
    guard let lesson, let passed = lesson.lastPassed(in: history) else { return nextStop() }
    guard lesson.asksToBegin else {
      self.lesson?.asksToBegin = true
      notice = Notice(
        "this is stop \(passed + 1) of \(lesson.total); press again to restart the lesson")
      return
    }
    act(.goTo(step: 0, branch: nil))
    nextStop()
  }
}
