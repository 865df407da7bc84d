internal import Simulation

/// What the undo key takes back now.
enum UndoTarget {
  /// The command that the next step would repeat, after the user has gone back in time.
  case nextCommand
  case action(ActionLog.Entry)
  /// A question whose outcome the user has seen, from its latest follow-up on.
  case answeredQuestion(AskedQuestion)
  /// The commands after this step, which are from before the session was opened or from a replay.
  case commands(after: Int)
  /// The command that has replaced or removed a note, or has deleted branches with notes.
  case notes(NoteRemoval)
  /// The question or the new start that has opened this session.
  case session
}
