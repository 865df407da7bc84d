internal import Language
internal import Scenarios
internal import Screens

/// Opens the parts of the list, and reads a lecture or a lesson again.
extension EventLoop {
  /// The lecture or lesson that the session's entry was read from.
  var pathOfShownEntry: String? {
    guard let id = model.teachingAids.shownEntry?.id, let entry = model.parts[id: id] else {
      return nil
    }
    if entry.isFromLecture { return model.parts.lecturePath }
    return switch entry.part.source {
    case .builtIn(let name): BuiltInScenario(named: name)?.path
    case .file(let path): path
    case nil: nil
    }
  }

  /// Starts a session for a part, and keeps the user's own session to return to.
  mutating func openPart(at place: PartList.Place) {
    guard let entry = model.parts[id: place.id] else { return }
    // In a lecture, one undo too many must not lead back to a digression.
    let isInLecture: Bool = model.parts.lecturePath != nil
    var sessions: [HeldSession] = isInLecture ? [] : earlierSessions
    let leavesOwnSession: Bool = model.playingPartID == nil && place != model.parts.bookmark
    if leavesOwnSession { sessions = earlierSessions + [currentSession] }
    let autosaveNote: String = replaceSession(
      with: SessionFile.LoadedRun(model.parts.partToPlay(entry), limit: maxSteps))
    earlierSessions = sessions.suffix(Self.maxEarlierSessions)
    model.enterPart(at: place, hasEarlierSession: !sessions.isEmpty)
    model.openFilePath = pathOfShownEntry.map {
      demoPath(of: $0, among: model.scenarioLibrary.demos)
    }
    if !model.scenarioLibrary.isAutosaved, !autosaveNote.isEmpty {
      model.showFileError("opened the part" + autosaveNote)
    }
  }

  /// If the file has an error, the session stays as it is.
  mutating func reload() {
    let earlier: PartList = model.parts
    let stop: LessonPlace = model.lessonPlace
    let place: PartList.Place? = model.placeInLecture
    guard let path = model.pathToReload, let run = open(path), run.session == nil else { return }
    do throws(InputRefusal) {
      if run.lecture == nil {
        try model.go(to: stop)
      } else if let entry = model.parts.counterpart(of: place?.id ?? 0, in: earlier) {
        openPart(at: PartList.Place(entry.id, at: place?.inLesson ?? .start))
      }
      try model.confirmReload(of: earlier)
    } catch { model.report(error) }
  }

  /// Offers the edits of a lecture that has just been opened, if only a journal has them.
  mutating func offerUnexportedEdits(of lecture: Lecture, at path: String) {
    guard
      let (journal, edited) = autosaveFolder?.unexportedEdits(
        ofLectureAt: path, missingFrom: model.parts)
    else { return }
    var list: PartList = edited
    if journal.isOlder(thanFileAt: path) { list.open(lecture, at: path) }
    list.addOwnWork(of: model.parts)
    model.offer(list, editedAt: journal.formattedTime, resumedBy: resumeCommand(for: journal.path))
  }
}
