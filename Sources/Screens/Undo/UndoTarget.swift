internal import Scenarios

/// What the undo key takes back now.
enum UndoTarget {
  case commands(ActionLog<UndoableScreen>.Target)
  /// The command that has replaced or removed a note, or has deleted branches with notes.
  case notes(NoteRemoval)
  /// The question or the new start that has opened this session.
  case session
}
