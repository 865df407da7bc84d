/// The keys pressed so far to restart a lesson, which takes two presses of the restart key.
enum RestartConfirmation: Sendable {
  case afterFirstPress
  /// The start button of a presentation remote sends F5 and Esc in turn.
  case afterEscape
}
