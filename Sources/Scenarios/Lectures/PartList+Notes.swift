package import Language
package import Simulation

/// Keeps each of the user's notes in a part.
///
/// These methods change only the lines around one note, so that a part can have thousands.
extension PartList {
  /// Whether the user has written a note or edited the list, and so knows of the parts.
  package var hasUsersWords: Bool { isEdited || entries.contains { !$0.notes.isEmpty } }

  package mutating func newNoteIdentity(at position: StateHash) -> NoteIdentity {
    NoteIdentity(takeID(), at: position)
  }

  /// Adds a note to a lesson, which returns to the list if it was deleted.
  ///
  /// `place` refers to the stops of `played`, the lesson as this session plays it.
  package mutating func assign(
    _ note: ListedNote, to id: Int, at place: NotePlace, of played: Scenario,
    among written: WrittenNotes
  ) {
    guard let index = index(of: id) else { return }
    let entry: Entry = allEntries[index]
    allEntries[index].isDeleted = false
    // The same words at the same step, under an identity of another session, come from reopening it.
    let repeated: NoteIdentity? = entry.notes.first {
      $0.position == note.identity.position && !written.contains($0)
        && entry.part.scenario.text(of: $0) == note.text
    }
    guard let repeated else {
      let edit: LineEdit = AnnotatedLesson(entry.part.scenario, played: played).adding(
        note, at: place)
      let continuesWork: Bool = entry.notes.last.map(written.contains) ?? false
      return allEntries[index].apply(edit, remembersVersion: !continuesWork)
    }
    allEntries[index].editScenario { scenario in
      for line in scenario.lines.indices where scenario.lines[line].note == repeated {
        scenario.lines[line].note = note.identity
      }
    }
  }

  /// Puts a note's stop between those of two others, together with the steps to and from it.
  package mutating func insert(
    _ lines: [Scenario.Line], after previous: NoteIdentity?, before next: NoteIdentity?, in id: Int
  ) {
    guard let index = index(of: id) else { return }
    let scenario: Scenario = allEntries[index].part.scenario
    let start: Int = previous.flatMap(scenario.lineIndices)?.upperBound ?? 0
    let end: Int = next.flatMap(scenario.lineIndices)?.lowerBound ?? scenario.lines.count
    let hasFaults: Bool = lines.contains { $0.statement.isFaultOrRepair }
    let hasGeneratedTitle: Bool = hasFaults && scenario.title == scenario.titleFromFaults
    allEntries[index].apply(LineEdit(replacing: start..<end, with: lines), remembersVersion: false)
    if hasGeneratedTitle { allEntries[index].nameAfterFaults() }
  }

  /// Returns the listed part with a note, or else a deleted recording that had no other note.
  package func holder(of note: NoteIdentity) -> Entry? {
    entries.first { $0.notes.contains(note) }
      ?? allEntries.first { $0.isRecording && $0.notes == [note] }
  }

  /// Gives a note other words; a recording that went with the note returns.
  package mutating func rewrite(_ note: NoteIdentity, as text: String) {
    guard let entry = holder(of: note), let index = index(of: entry.id),
      let edit = entry.part.scenario.rewriting(note, as: text)
    else { return }
    allEntries[index].isDeleted = false
    allEntries[index].apply(edit, remembersVersion: true)
  }

  /// Takes a note out of its part; a recording goes with its last note.
  package mutating func remove(_ note: NoteIdentity) {
    guard let entry = holder(of: note), let index = index(of: entry.id),
      let range = entry.part.scenario.lineIndices(of: note)
    else { return }
    if entry.isRecording, entry.notes == [note] {
      allEntries[index].isDeleted = true
      return
    }
    allEntries[index].editScenario { scenario in
      let hasGeneratedTitle: Bool = scenario.title == scenario.titleFromFaults
      scenario.lines.removeSubrange(range)
      // A recording ends at its last note.
      while entry.isRecording, let line = scenario.lines.last, line.note == nil {
        scenario.lines.removeLast()
      }
      if hasGeneratedTitle { scenario.title = scenario.titleFromFaults }
    }
  }

  /// Removes each entry that is not in an earlier list, but has the same notes as one that is.
  ///
  /// The notes of those earlier entries then stand for the session's.
  package mutating func removeCopies(ofPartsIn earlier: PartList, with written: inout WrittenNotes)
  {
    for entry in entries where earlier[id: entry.id] == nil {
      let scenario: Scenario = entry.part.scenario
      guard
        let original = earlier.entries.first(where: { scenario.hasSameNotes(as: $0.part.scenario) })
      else { continue }
      allEntries.removeAll { $0.id == entry.id }
      for (copy, note) in zip(entry.notes, original.notes) { written.replace(copy, with: note) }
    }
  }

  /// Lists notes whose runs are gone, as a part that has only their words.
  package mutating func addNotesWithoutRun(_ notes: [ListedNote]) {
    guard !notes.isEmpty else { return }
    let lines: [Scenario.Line] = notes.enumerated().map {
      Scenario.Line($0 + 3, .lessonStop($1.text), note: $1.identity)
    }
    let scenario = Scenario(title: "Notes from earlier sessions", lines: lines)
    list(scenario, key: scenario.key, verdict: nil, replacing: nil)
  }
}
