internal import PBFT
internal import Cells
internal import Language
package import Scenarios
internal import Simulation

extension SharedState {
  package var parts: PartList { scenarioLibrary.parts }

  /// The entry that this session plays, if it was opened from the list.
  package var playingPartID: Int? { teachingAids.shownEntry.flatMap { $0.continues ? $0.id : nil } }

  /// A text such as "Part 2 of 7: The primary crashes", after the lecture's title in the first part.
  package var partHeading: String? {
    guard let id = playingPartID, let number = parts.number(of: id), let entry = parts[id: id]
    else { return nil }
    let heading: String = "Part \(number) of \(parts.lastNumber(from: number)): \(entry.part.title)"
    guard number == 1, let title = parts.lectureTitle else { return heading }
    return LessonDrawing.endingWithFullStop(title) + " " + heading
  }
}

/// Moves between the parts of the list, each of which is a session with its own lesson.
extension Model {
  package var lessonPlace: LessonPlace { lesson?.place(in: history) ?? .start }

  /// Where the key for the next (1) or previous (-1) stop leads, if it leaves this session.
  func placeInOtherPart(_ direction: Int) -> PartList.Place? {
    guard let place = direction > 0 ? placeAfterSession : placeBeforeSession,
      teachingAids.answer?.neighbour(direction, of: history.step) == nil,
      neighbouringPageOfStop(direction) == nil
    else { return nil }
    return place
  }

  private var placeAfterSession: PartList.Place? {
    guard !offersAnswer else { return nil }
    if let id = playingPartID {
      return hasShownLastStop
        ? parts.neighbour(1, of: id).map { PartList.Place($0.id, at: .start) } : nil
    }
    if let id = teachingAids.answer?.nextPartID { return PartList.Place(id, at: .start) }
    let endsOwnAnswer: Bool = teachingAids.answer != nil && !lessonKeepsItsKeys
    guard endsOwnAnswer || hasShownLastStop, let bookmark = parts.bookmark,
      parts[id: bookmark.id] != nil
    else { return nil }
    return bookmark
  }

  private var placeBeforeSession: PartList.Place? {
    guard let id = playingPartID, history.step == 0, lessonPlace.stopsReached <= 1 else {
      return nil
    }
    return parts.neighbour(-1, of: id).map { PartList.Place($0.id, at: .end) }
  }

  private var hasShownLastStop: Bool {
    guard let lesson, lesson.isOver, !lesson.hasRoundsLeft(in: history) else { return false }
    return lessonPlace.stopsReached == lesson.reachedStops.count
  }

  /// Whether the last stop of the open lecture is on the screen.
  var isAtEndOfLecture: Bool {
    guard parts.lecturePath != nil, let id = playingPartID, parts.neighbour(1, of: id) == nil else {
      return false
    }
    return hasShownLastStop && (isAtLatestStop || teachingAids.answer?.lessonStop != nil)
  }

  /// Whether the user has begun an exercise, which then needs Space to run.
  var isAttemptingExercise: Bool {
    isSolvingExercise && !(lesson?.assignmentProgress?.attempt.commands.isEmpty ?? true)
  }

  /// Lists a lecture whose first part this session has just opened.
  package mutating func beginLecture(_ lecture: Lecture, at path: String) {
    scenarioLibrary.parts.open(lecture, at: path)
    teachingAids.shownEntry = PartList.ShownEntry(parts.entries[0].id, continues: true)
    refreshBookmark()
  }

  /// Goes to a place in the part that this session has just opened.
  package mutating func enterPart(at place: PartList.Place, hasEarlierSession: Bool) {
    teachingAids.shownEntry = PartList.ShownEntry(place.id, continues: true)
    playback.hasEarlierSession = hasEarlierSession
    go(to: place.inLesson)
    guard display.isPlainMode || hasPlainFile, notice == nil, let partHeading else { return }
    guard display.isPlainMode else { return showNotice(partHeading.onOneLine) }
    finishJob(clock: { .seconds(0) })
    var lines: [String] = ["# " + partHeading]
    if place.inLesson == .start { lines.append(hint(.nextLessonStop)) }
    printNarration { lines.append($0) }
    show(lines, titled: partHeading)
  }

  /// Plays the lesson up to a place, or to its last stop if it has fewer.
  package mutating func go(to place: LessonPlace) {
    let before: (moment: Moment, world: World) = stateSnapshot
    defer { refreshDerivedState(before) }
    guard let lesson, place.stopsReached > 0 else { return }
    notice = nil
    goTo(stop: min(place.stopsReached, lesson.stopCount) - 1, round: place.round)
  }

  /// The open lesson's file, or else the lecture to which the playing part was added.
  package var pathToReload: String? {
    guard lesson != nil else { return nil }
    return openFilePath ?? (playingPartID == nil ? nil : parts.lecturePath)
  }

  package mutating func confirmReload() {
    let before: (moment: Moment, world: World) = stateSnapshot
    finishJob(clock: { .seconds(0) })
    // A notice would stop a lesson that is still on its way to the stop.
    if notice == nil, !isWorking { notice = Notice("the file was read again") }
    refreshDerivedState(before)
  }

  mutating func announceEndOfLecture() {
    notice = Notice("this is the end of the lecture; \(hint(.listParts)) for its parts")
  }

  mutating func refreshBookmark() {
    guard parts.lecturePath != nil, let id = playingPartID, !isWorking else { return }
    scenarioLibrary.parts.bookmark = PartList.Place(id, at: lessonPlace)
  }
}
