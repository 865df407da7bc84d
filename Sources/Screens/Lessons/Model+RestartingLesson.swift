internal import Cells
internal import Simulation

extension Model {
  /// Starts the lesson.
  ///
  /// If the lesson is already in progress, the first call asks the user to confirm, and a second
  /// call restarts the lesson.
  mutating func beginLesson() throws(InputRefusal) {
    guard let lesson, let currentStopIndex = latestStopIndex else {
      return try moveInLesson(nextLessonMove)
    }
    guard lesson.restartConfirmation != nil else {
      self.lesson?.restartConfirmation = .afterFirstPress
      notice = Notice(
        "this is stop \(currentStopIndex + 1) of \(lesson.stopCount); press again to restart the lesson"
      )
      return
    }
    self.lesson?.restartConfirmation = nil
    try performHistoryCommand(.goTo(step: 0, branch: nil))
    try moveInLesson(nextLessonMove)
  }

  /// Returns true for the one Esc between two presses of the restart key, which only closes a window.
  ///
  /// Any other key between them cancels the restart.
  mutating func continuesLessonRestart(_ key: Key) -> Bool {
    if key == .escape, lesson?.restartConfirmation == .afterFirstPress {
      lesson?.restartConfirmation = .afterEscape
      returnToTab()
      return true
    }
    if keys.action(for: key, on: tab) != .runFromStart { lesson?.restartConfirmation = nil }
    return false
  }
}
