/// An input event for the screen; there is no other kind of input.
package enum Input: Hashable, Sendable {
  case key(Key)
  case mouse(Mouse)
  /// The screen has this size now.
  case resize(Size)
  /// Text that was pasted, not typed; lines are separated by `\n`.
  case paste(String)
  /// The terminal has reported its background colour: a light one, or a dark one.
  case background(isLight: Bool)
  /// The time that was asked for has passed.
  case tick
  /// The system asks the program to end; it may still save first.
  case quit(QuitReason)

  /// The bytes of a paste after which the rest is dropped.
  package static let longestPaste: Int = 1_000_000
}

/// A key, or keys pressed together.
package enum Key: Hashable, Sendable {
  case character(Character)
  /// Ctrl and a key; letters are lower case.
  case control(Character)
  /// F1 is 1.
  case function(Int)
  case enter, escape, tab, backTab, backspace, delete
  case up, down, left, right
  case home, end, pageUp, pageDown
}

/// A button of the mouse pressed, released or held while the pointer moves, or its wheel turned by a notch.
package struct Mouse: Hashable, Sendable {
  package enum Button: Hashable, Sendable {
    case left, middle, right
    /// The wheel turned away from the user, who wants to see what is above; it is only ever pressed.
    case wheelUp
    /// The wheel turned towards the user; it is only ever pressed.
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
  /// Ctrl-C, SIGINT.
  case interrupt
  /// SIGTERM.
  case terminate
  /// The terminal has gone, SIGHUP.
  case hangUp
  /// Ctrl-\, SIGQUIT.
  case quit
  /// Another signal that ends a program, by its number.
  case signal(Int32)
}
