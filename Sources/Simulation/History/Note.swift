/// A text annotation attached to a step of a history.
public struct Note: Hashable, Sendable {
  /// The maximum length of a note, in UTF-8 bytes.
  public static let maxTextLength = 4_000

  public let step: Int
  public let text: String
  /// The screen on which the user wrote it; each screen of a step can have a note.
  ///
  /// It is nil if a script wrote the note, or if the note is from a session before format 6.
  package private(set) var screen: ShownScreen?

  public init(step: Int, text: String) {
    self.step = step
    self.text = text
  }

  package init(step: Int, text: String, on screen: ShownScreen?) {
    self.init(step: step, text: text)
    self.screen = screen
  }

  /// Returns whether the note belongs to this screen of its step; nil stands for no screen.
  package func isOn(_ other: ShownScreen?) -> Bool { screen?.withoutRoute == other?.withoutRoute }
}
