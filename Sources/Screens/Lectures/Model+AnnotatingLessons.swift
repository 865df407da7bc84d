internal import Language
internal import Scenarios
internal import Simulation

/// Adds a note to the lesson at whose stop it was written.
extension Model {
  /// Returns false if the note is not about one of the lesson's stops.
  mutating func assign(_ note: ListedNote, toLesson id: Int) -> Bool {
    guard let lesson, parts[id: id] != nil, let place = place(of: note, in: lesson) else {
      return false
    }
    scenarioLibrary.parts.assign(
      note, to: id, at: place, of: lesson.scenario, among: teachingAids.writtenNotes)
    return true
  }

  private func place(of note: ListedNote, in lesson: Lesson) -> NotePlace? {
    guard let screen = note.screen, let number = screen.details[.stop],
      number <= lesson.reachedStops.count
    else { return placeAwayFromStop(of: note) }
    let stop: Int = number - 1
    let isInRounds: Bool = screen.details[.roundOfStop] != nil && screen.details[.outcome] == nil
    // No line may follow a task.
    if stop == lesson.taskStopIndex { return .caption(ofStop: stop) }
    guard screen.isScripted else {
      return isInRounds ? nil : .ownStop(points(ofStop: stop) + note.stop(in: world), after: stop)
    }
    guard stop >= 0 else {
      let title: StopPicture = .slide(heading: lesson.scenario.title ?? "A lesson", lines: [])
      return .ownStop([.lesson(.picture(title)), .lessonStop(note.text)], after: stop)
    }
    return isInRounds ? .round(ofStop: stop, at: world.now) : .caption(ofStop: stop)
  }

  /// An exercise keeps the user's steps to itself, and a note without a screen has none to show.
  private func placeAwayFromStop(of note: ListedNote) -> NotePlace? {
    let joinsCaption: Bool = !listsQuestions || note.screen == nil && isAtLatestStop
    return joinsCaption ? .caption(ofStop: latestStopIndex ?? 0) : nil
  }

  /// Returns the `point` lines of a stop, whose highlights stay on every screen of its step.
  private func points(ofStop stop: Int) -> [Scenario.Statement] {
    guard let lesson, stop >= 0, lesson.reachedStops[stop].step == history.step else { return [] }
    return lesson.displaySettingsByStop[stop].highlights.map { .lesson(.highlight($0)) }
  }
}
