internal import Cells
internal import Language

/// Checks a lesson by playing it without a terminal.
extension Model {
  /// Plays the lesson by simulating presses of Space, and returns the problems found.
  ///
  /// Each press should reach the next lesson stop, a point where the lesson waits for the user. Two
  /// problems are reported: a stop's text does not fit on the screen, or a stop is not reached. The
  /// second problem ends the dry run.
  package mutating func dryRunLesson() -> [(line: Int, text: String)] {
    var problems: [(line: Int, text: String)] = []
    let lessonStopCount = lesson?.stopCount ?? 0
    for stopIndex in 0..<lessonStopCount {
      // Only the lesson panel is measured, so the tabs are not prepared for drawing.
      _ = handle(Key.character(" "))
      refreshLesson()
      guard let lesson, lesson.reachedStops.count == stopIndex + 1 else {
        let line =
          lesson?.lineIndex(ofStop: stopIndex).map { lesson?.scenario.lines[$0].number ?? 1 } ?? 1
        let reason = notice.map { ": \($0.text)" } ?? ""
        problems.append((line, "pressing space does not reach this stop\(reason)"))
        break
      }
      let lineNumber = lesson.lineIndex(ofStop: stopIndex).map { lesson.scenario.lines[$0].number }
      let overflowRowCount = LessonDrawing(scene: Scene(self)).overflowRowCount
      if overflowRowCount > 0 {
        problems.append(
          (
            lineNumber ?? lesson.scenario.lines.last?.number ?? 1,
            "the text of this stop is cut off at 80x24; it needs \(pluralised(overflowRowCount, "more row"))"
          ))
      }
    }
    return problems
  }
}
