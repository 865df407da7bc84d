package import Language
package import Scenarios
internal import Simulation

/// Fills the list of parts from a lesson, a session or a journal that has just been opened.
extension Model {
  package mutating func adopt(_ journalled: JournalledPartList) {
    scenarioLibrary.parts = journalled.list
    teachingAids.shownEntry = journalled.shownEntry
    // Before format 6, a note could be in no part.
    let unlisted: [NoteIdentity] =
      journalled.predatesRecordings ? journalled.notesWithoutPart.map(\.identity) : []
    teachingAids.writtenNotes = WrittenNotes(
      journalled.writtenNotes.filter { !unlisted.contains($0.identity) }, in: history,
      haveScreens: journalled.hasScreensOfNotes)
    guard journalled.predatesRecordings else { return }
    let listedTexts: [String] = parts.entries.flatMap(\.part.scenario.noteTexts)
    listWork(
      withQuestions: false, exceptNotes: journalled.hasNotesWithoutIdentity ? listedTexts : [])
    let found: [StateHash] = teachingAids.writtenNotes.records.map(\.identity.position)
    let written: [NoteIdentity] = journalled.writtenNotes.map(\.identity)
    scenarioLibrary.parts.addNotesWithoutRun(
      journalled.notesWithoutPart.filter {
        !written.contains($0.identity) || !found.contains($0.identity.position)
      })
  }

  /// Offers the edits of the open lecture that only a journal has; plain mode names its command.
  package mutating func offer(_ parts: PartList, editedAt time: String, resumedBy command: String) {
    guard !display.isPlainMode else {
      return appendNotice("this file lacks your edits of \(time); `\(command)` goes on with them")
    }
    let start = PartList.Place(parts.entries[0].id, at: .start)
    window = OfferWindow(
      title: "This file lacks your edits", offer: "Go on with the edits of \(time)",
      detail: "They stay in their journal in any case."
    ) { $0.request(.replaceParts(parts), .eventLoopEffect(.openPart(start))) }
  }

  /// Lists the lesson, the questions and the notes of a file that has just been opened.
  package mutating func listSession(from source: Lecture.Part.Source?, comments: Comments) {
    let earlier: PartList = parts
    let answersQuestion: Bool = history.branches[0].questions.contains(where: \.opensSession)
    if let lesson, lesson.isTaught, !answersQuestion {
      let part = Lecture.Part(lesson.scenarioWithoutSession, source: source, comments: comments)
      let id: Int? = scenarioLibrary.parts.add(lesson: part)
      teachingAids.shownEntry = id.map { PartList.ShownEntry($0, continues: false) }
    }
    listWork(withQuestions: listsQuestions, exceptNotes: [])
    scenarioLibrary.parts.removeCopies(ofPartsIn: earlier, with: &teachingAids.writtenNotes)
  }

  /// Goes through the branches, and lists their notes and questions in the order of their steps.
  private mutating func listWork(withQuestions: Bool, exceptNotes listedTexts: [String]) {
    let original: History = history
    defer { history = original }
    for (index, branch) in original.branches.enumerated() {
      let unlisted: [Note] = branch.notes.filter { note in
        if let lesson, lesson.hasWritten(note) { return false }
        return note.screen != nil || !listedTexts.contains(note.text)
      }
      let notesByStep: [Int: [Note]] = Dictionary(grouping: unlisted, by: \.step)
      let asked: [AskedQuestion] = withQuestions ? branch.questions.filter(\.isAnswered) : []
      for step in Set(notesByStep.keys + asked.map(\.end)).sorted() {
        // Unlike `go`, `seek` continues from the current step.
        if history.branch == index { history.seek(step) } else { history.go(to: index, step: step) }
        if let question = asked.first(where: { $0.end == step }) {
          let nextCommand: Int? = history.recordedCommands(after: step, upTo: history.end).first?
            .step
          list(
            question, answerSteps: step...(nextCommand.map { $0 - 1 } ?? history.end), verdict: nil)
        }
        for note in notesByStep[step, default: []]
        where teachingAids.writtenNotes.identity(of: note, in: history) == nil {
          list(note)
        }
      }
    }
  }
}
