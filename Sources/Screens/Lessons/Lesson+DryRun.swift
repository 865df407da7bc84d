internal import Cells
internal import Language

/// Checks a lesson by playing it without a terminal.
extension Model {
  /// Steps through the whole lesson by simulating presses of Space, and returns the problems found.
  ///
  /// A problem is reported wherever the lesson pauses with more text than fits on the screen, and
  /// for the first pause that cannot be reached.
  package mutating func dryRunLesson() -> [(line: Int, text: String)] {
    var problems: [(line: Int, text: String)] = []
    let stopCount = lesson?.stopCount ?? 0
    for stopIndex in 0..<stopCount {
      _ = update(.key(.character(" ")))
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
