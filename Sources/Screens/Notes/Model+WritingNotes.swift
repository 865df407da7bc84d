internal import Language
internal import PBFT
internal import Scenarios
internal import Simulation

/// Writes, edits and removes the note on the current screen.
extension Model {
  /// The notes of this step, without a lesson's own, to which its later lines may return.
  private var editableNotes: [Note] {
    let notes: [Note] = history.notes(at: history.step)
    guard let lesson, lesson.isTaught else { return notes }
    return notes.filter { !lesson.hasWritten($0) }
  }

  /// The editable note of this screen, or else one that belongs to the whole step.
  private var noteOnScreen: Note? {
    let notes: [Note] = editableNotes
    guard !notes.isEmpty else { return nil }
    return history.note(shownOn: screenOfNote).flatMap { notes.contains($0) ? $0 : nil }
  }

  mutating func refreshScreenOfNotes() {
    let hasScreens: Bool = history.notes(at: history.step).contains { $0.screen != nil }
    historyCache.screenOfNotes = hasScreens && !display.isPlainMode ? screenOfNote : nil
  }

  /// Opens the prompt with the screen's note, above the picture that it is about.
  mutating func openPromptForNote() {
    // The step must stay while the note is typed.
    isRunning = false
    let text: String = noteOnScreen?.text ?? ""
    openPrompt("")
    prompt.beginNote(text)
    if prompt.coversOutcome { presentation.uncoverOutcome() }
  }

  /// Writes the note on the current screen; an empty text removes it.
  mutating func writeNote(_ text: String) throws(InputRefusal) {
    isRunning = false
    // Plain mode closes the outcome before each line.
    if isPromptOpen && prompt.coversOutcome || display.isPlainMode { presentation.uncoverOutcome() }
    // Pasted lines do not bring the screen up to date between them.
    if isWorking { change { _ in } }
    var old: Note? = noteOnScreen
    if text.isEmpty, old == nil { old = try onlyNoteOfStep() }
    var screen: ShownScreen? = screenOfNote
    // Editing changes the words, and not the layout for which they were written.
    if let old, old.isOn(screen) { screen = old.screen }
    try replace(old, with: Note(step: history.step, text: text, on: screen))
    closePromptAboveOutcome()
  }

  /// Puts a note of the current step in the place of another, in the history and in its part.
  mutating func replace(_ old: Note?, with new: Note) throws(InputRefusal) {
    let earlierBranches: [Branch] = old == nil ? [] : history.branches
    do throws(CommandError) {
      try history.setNote(new.text, on: new.screen)
      if let old, !old.isOn(new.screen) { try history.setNote("", on: old.screen) }
    } catch { throw InputRefusal(error) }
    playback.hasOwnWork = true
    relist(old, as: new)
    guard let old, old.text != new.text else { return }
    let words: String =
      new.text.isEmpty
      ? "removed the note at step \(old.step)" : "replaced the note \"\(old.text)\""
    notice = Notice(words)
    recordRemoval(.note(old, by: new, at: history.moment), from: earlierBranches)
  }

  /// `note ""` also works from another screen, if it is clear which note it means.
  private func onlyNoteOfStep() throws(InputRefusal) -> Note? {
    let notes: [Note] = editableNotes
    guard notes.count <= 1 else {
      throw InputRefusal("the notes of this step are on other screens; `next note` goes to them")
    }
    return notes.first
  }
}

extension History {
  /// Returns the note of a screen of the current step, or else one that has no screen.
  func note(shownOn screen: ShownScreen) -> Note? {
    note(at: step, on: screen) ?? note(at: step, on: nil)
  }
}
