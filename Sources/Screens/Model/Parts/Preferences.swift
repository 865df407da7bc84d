package import Cells

/// The user's preferences, which are kept when another scenario is opened.
package struct Preferences: Sendable {
  package internal(set) var theme: Theme
  package var glyphs: Glyphs
  /// Whether the theme adapts to the terminal's background colour, as it does until the user
  /// chooses a theme.
  package var themeFollowsTerminal: Bool = false
  package internal(set) var keys: KeyMap = .standard
  package internal(set) var speed: Speed = .normal
  /// Whether in-flight messages and timer bars are animated.
  package var showsAnimations: Bool = true
  /// Whether the program captures the mouse, which disables text selection in the terminal.
  package var capturesMouse: Bool = true
  /// Whether the line-based `--plain` mode prints only one sentence for each step.
  var printsStepSummaries: Bool = true
}
