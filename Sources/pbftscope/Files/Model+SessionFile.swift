internal import Language
internal import PBFT
internal import Platform
internal import Scenarios
internal import Screens
internal import Simulation

extension Model {
  /// Lists the parts, the lesson or the questions of the file that this session has just opened.
  mutating func listParts(of run: SessionFile.LoadedRun) {
    if let lecture = run.lecture { return beginLecture(lecture.value, at: lecture.path) }
    guard parts.entries.isEmpty, let journalled = run.journalledParts else {
      listSession(from: run.source, comments: run.comments)
      if run.session != nil { recordSaveOfSession() }
      return
    }
    adopt(journalled)
    show(report: journalled.warnings)
  }

  mutating func restoreScreen(of run: SessionFile.LoadedRun) {
    if let screen = run.session?.screen { restore(screen) }
  }

  var sessionContext: SessionContext {
    SessionContext(
      screen: shownScreen, parts: parts, shownEntry: teachingAids.shownEntry,
      writtenNotes: teachingAids.writtenNotes.records)
  }

  /// The lesson stops (points where the lesson waits) that the user has reached, in the form that a
  /// session file stores.
  var reachedLessonStops: [ReachedLessonStop] {
    (lesson?.stopPositionsToSave ?? []).enumerated().map {
      ReachedLessonStop($0.offset + 1, $0.element)
    }
  }
}
