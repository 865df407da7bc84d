internal import Language
internal import Scenarios
internal import Simulation

/// Puts each of the user's notes into the part that it is about.
///
/// That is the lesson at whose stop it was written, a question whose outcome the user has seen, or
/// else a recording: the steps of one branch, with a stop for each note.
extension Model {
  private var writtenNotes: WrittenNotes { teachingAids.writtenNotes }

  /// Makes the list agree with a change of the current step's notes; `new` is empty after a removal.
  mutating func relist(_ old: Note?, as new: Note) {
    guard let identity = writtenNotes.identity(of: old ?? new, in: history),
      let holder = parts.holder(of: identity), old != nil || parts.number(of: holder.id) == nil
    else { return list(new) }
    guard !new.text.isEmpty, old?.isOn(new.screen) ?? true else {
      remove(identity, from: holder)
      return list(new)
    }
    let isBeforeAnsweredQuestion: Bool =
      lesson == nil && currentQuestion == nil && !isOpenRecording(holder)
    if isBeforeAnsweredQuestion, old?.text == new.text {
      // The same note again is meant for the next question, so the first part keeps its own.
      record(identify(new))
    } else {
      scenarioLibrary.parts.rewrite(identity, as: new.text)
    }
  }

  /// Lists a note of the current step, which no part has yet.
  mutating func list(_ written: Note) {
    guard !written.text.isEmpty else { return }
    let note: ListedNote = identify(written)
    if let id = teachingAids.shownEntry?.id, assign(note, toLesson: id) { return }
    guard listsQuestions else { return }
    guard let question = questionOfNote else { return record(note) }
    let key: StateHash = history.key(of: question)
    if demo(answering: question) != nil, let entry = parts[key: key] {
      if !assign(note, toLesson: entry.id) { record(note) }
      return
    }
    add(note, to: question, listedAs: lastPartOnBranch { $0.key == key })
  }

  /// The recording that a further note or an outcome on this branch would continue.
  var recordingOnBranch: PartList.Entry? { lastPartOnBranch(where: isOpenRecording) }

  /// Returns a part's notes; nil unless all are on the current branch.
  func notes(of entry: PartList.Entry) -> [ListedNote]? {
    let notes: [ListedNote] = entry.notes.compactMap { writtenNotes.note($0, in: history) }
    return notes.count == entry.notes.count ? notes : nil
  }

  /// A part ends at its outcome, even if a note stands for that.
  private func isOpenRecording(_ entry: PartList.Entry) -> Bool {
    entry.isRecording && !writtenNotes.onOutcomes.contains(where: entry.notes.contains)
  }

  /// Returns the last of the matching parts whose notes were written on the current branch.
  private func lastPartOnBranch(where isMatch: (PartList.Entry) -> Bool) -> PartList.Entry? {
    parts.entries.last { entry in
      let isOnBranch: Bool = [entry.notes.first, entry.notes.last].compactMap(\.self).allSatisfy {
        writtenNotes.note($0, in: history) != nil
      }
      return isOnBranch && entry.id != teachingAids.shownEntry?.id && isMatch(entry)
    }
  }

  private mutating func identify(_ note: Note) -> ListedNote {
    let position: StateHash = history.position(ofStep: note.step)
    let identity: NoteIdentity = scenarioLibrary.parts.newNoteIdentity(at: position)
    teachingAids.writtenNotes.add(identity, of: note, in: history)
    return ListedNote(identity, note)
  }

  /// Adds a note to the recording of this branch, or begins one.
  private mutating func record(_ note: ListedNote) {
    if let recording = recordingOnBranch, insert(note, into: recording, asking: nil) { return }
    let scenario: Scenario = RunScript.scenario(stoppingAt: note, in: history)
    list(scenario, key: scenario.key, verdict: nil, replacing: nil)
  }

  private mutating func add(
    _ note: ListedNote, to question: AskedQuestion, listedAs entry: PartList.Entry?
  ) {
    let script: QuestionScript = QuestionScript(question, in: history)
    // The first note replaces the program's narration, and one on the outcome replaces that stop.
    if let entry, !entry.notes.isEmpty, entry.isRecording || !script.replacesOutcome(note),
      insert(note, into: entry, asking: entry.isRecording ? nil : script)
    {
      return
    }
    let others: [ListedNote]? = entry.flatMap(notes)
    relist(question, with: (others ?? []) + [note], replacing: others == nil ? nil : entry?.id)
  }

  /// Writes only the lines between the note's neighbours; returns false if one is not on this branch.
  private mutating func insert(
    _ note: ListedNote, into entry: PartList.Entry, asking question: QuestionScript?
  ) -> Bool {
    var previous: ListedNote?
    var next: ListedNote?
    for identity in entry.notes.reversed() {
      guard let other = writtenNotes.note(identity, in: history) else { return false }
      guard other.step > note.step else {
        previous = other
        break
      }
      next = other
    }
    let start: World = state(atStep: previous?.step ?? 0)
    let lines: [Scenario.Line] =
      question?.lines(from: start, stoppingAt: note, before: next)
      ?? RunScript.lines(from: start, stoppingAt: note, before: next, in: history)
    historyCache.stateAtLastNote = (history.storedPosition(ofStep: history.step), world)
    scenarioLibrary.parts.insert(
      lines, after: previous?.identity, before: next?.identity, in: entry.id)
    return true
  }

  private func state(atStep step: Int) -> World {
    guard let (position, world) = historyCache.stateAtLastNote,
      position == history.storedPosition(ofStep: step)
    else { return history.world(at: step) }
    return world
  }

  private mutating func remove(_ identity: NoteIdentity, from holder: PartList.Entry) {
    let remaining: [ListedNote] = holder.notes.filter { $0 != identity }.compactMap {
      writtenNotes.note($0, in: history)
    }
    guard holder.part.scenario.stopsAtNotes, remaining.count == holder.notes.count - 1,
      let question = questionOfNote, history.key(of: question) == holder.key
    else { return scenarioLibrary.parts.remove(identity) }
    // The outcome may need its stop again and, without notes, the program's narration.
    relist(question, with: remaining, replacing: holder.id)
  }

  private mutating func relist(
    _ question: AskedQuestion, with unsorted: [ListedNote], replacing id: Int?
  ) {
    let notes: [ListedNote] = unsorted.sorted { $0.step < $1.step }
    let scenario: Scenario = QuestionScript(question, in: history).scenario(
      answeredIn: question.end...question.end, notes: notes)
    list(scenario, key: history.key(of: question), verdict: nil, replacing: id)
  }

  /// The answered question that the current step belongs to, or leads to on this branch.
  private var questionOfNote: AskedQuestion? {
    if let currentQuestion, currentQuestion.isAnswered { return currentQuestion }
    return history.branches[history.branch].questions.first {
      $0.isAnswered && $0.end >= history.step
    }
  }
}
