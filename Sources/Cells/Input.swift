/// An event that the full-screen interface handles: a key, the mouse, a terminal report, a timeout
/// or a signal.
package enum Input: Hashable, Sendable {
  case key(Key)
  case mouse(MouseEvent)
  /// The terminal was resized to this size.
  case resize(Size)
  /// Text that was pasted, not typed; lines are separated by `\n`.
  case paste(String)
  /// The terminal has reported its background colour: a light one, or a dark one.
  case backgroundColour(isLight: Bool)
  /// The terminal has reported that it draws symbols such as `●` two cells wide.
  case wideSymbols
  /// A clock tick, sent when the wait for input times out.
  case tick
  /// A signal asks the program to quit; the program may still save first.
  case quit(QuitReason)

  /// The maximum size of a paste; the rest is dropped.
  package static let maxPasteBytes: Int = 1_000_000
}

/// A key, or keys pressed together.
package enum Key: Hashable, Sendable {
  case character(Character)
  /// Ctrl and a key; letters are lower case.
  case control(Character)
  /// A function key by its number, such as 1 for F1.
  case function(Int)
  case enter, escape, tab, backTab, backspace, delete
  case up, down, left, right
  case home, end, pageUp, pageDown
  /// Alt-B and Alt-F, or an arrow with Alt or Ctrl.
  case wordLeft, wordRight
  /// An arrow with Shift.
  case shiftLeft, shiftRight
  /// Alt-Backspace and Alt-D.
  case deleteWordLeft, deleteWordRight
}

/// A mouse event: a button press, release or drag, or one notch of the wheel.
package struct MouseEvent: Hashable, Sendable {
  package enum Button: Hashable, Sendable {
    case left, middle, right
    /// The wheel scrolled up, which is reported as a button press.
    case wheelUp
    /// The wheel scrolled down, which is reported as a button press.
    case wheelDown
  }

  package enum Action: Hashable, Sendable {
    case press, release
    /// The pointer has moved with the button held.
    case drag
  }

  package var position: Position
  package var button: Button
  package var action: Action

  package init(_ button: Button, _ action: Action = .press, at position: Position) {
    self.position = position
    self.button = button
    self.action = action
  }
}

/// Why the system asks a program to end.
package enum QuitReason: Hashable, Sendable {
  /// The user pressed Ctrl-C (SIGINT).
  case interrupt
  /// Another process sent SIGTERM.
  case terminate
  /// The terminal was closed or disconnected (SIGHUP).
  case hangUp
  /// The user pressed Ctrl-\ (SIGQUIT).
  case quit
  /// The program received a terminating signal not listed above; the value is the signal number.
  case signal(Int32)
}
