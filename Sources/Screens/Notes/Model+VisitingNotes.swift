internal import Scenarios
internal import Simulation

/// Lets `next note` and `back note` go from screen to screen.
extension Model {
  /// Shows the neighbouring note of the current step, if the command leads to one; returns whether it does.
  mutating func visitNoteOfSameStep(for command: TimeCommand) throws(InputRefusal) -> Bool {
    guard let direction = command.directionOfNotes else { return false }
    let notes: [Note] = history.notes(at: history.step)
    // Plain mode prints a step's only note on every screen.
    guard notes.count > (display.isPlainMode ? 1 : 0) else { return false }
    let shown: Int? =
      presentation.visitedNote(in: history)
      ?? history.note(shownOn: screenOfNote).flatMap(notes.firstIndex)
    let index: Int = shown.map { $0 + direction } ?? (direction > 0 ? 0 : notes.count - 1)
    guard notes.indices.contains(index) else { return false }
    isRunning = false
    returnToTab()
    try visitNote(at: index)
    return true
  }

  /// Shows the screen of the note at which a command has just arrived from another step.
  mutating func arriveAtNote(by command: TimeCommand) throws(InputRefusal) {
    guard let direction = command.directionOfNotes else { return }
    try visitNote(at: direction > 0 ? 0 : history.notes(at: history.step).count - 1)
  }

  private mutating func visitNote(at index: Int) throws(InputRefusal) {
    let notes: [Note] = history.notes(at: history.step)
    guard notes.indices.contains(index) else { return }
    try showScreen(of: notes[index])
    presentation.visitNote(at: index, in: history)
  }

  mutating func showScreen(of note: Note) throws(InputRefusal) {
    guard let screen = note.screen else { return }
    if let number = screen.details[.stop], let stops = lesson?.reachedStops,
      stops.indices.contains(number - 1)
    {
      try revisitStop(number - 1, round: screen.details[.roundOfStop] ?? 0)
    }
    guard !screen.isScripted else { return }
    // An outcome that is still open would bring its own picture.
    if screen.details[.outcome] == nil { leaveAnswer() }
    presentation.hideRound()
    if lesson != nil { presentation.leaveScript() }
    show(screen.picture)
  }
}

extension TimeCommand {
  /// 1 for `next note`, -1 for `back note`, and otherwise nil.
  fileprivate var directionOfNotes: Int? {
    switch self {
    case .next(.note): 1
    case .previous(.note): -1
    default: nil
    }
  }
}
