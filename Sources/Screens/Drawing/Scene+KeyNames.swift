internal import Cells

/// Looks up key names for display, respecting the user's key bindings.
extension Scene {
  /// Returns the label of the first key bound to an action, converted to ASCII if required.
  func keyLabel(_ action: Action) -> String {
    asciiIfNeeded(keys.binding(action)?.firstLabel ?? "")
  }

  /// Formats each hint as the action's key followed by its description, omitting actions that have
  /// no key.
  func keyHints(_ hints: some Sequence<(Action, String)>) -> [Span] {
    let hintsWithKeys: [(Action, String)] = hints.filter {
      keys.binding($0.0)?.keys.isEmpty == false
    }
    return Array(
      hintsWithKeys.map { [Span(keyLabel($0) + " ", Style(.key)), Span($1, .muted)] }.joined(
        separator: ["  "]))
  }

  /// If the display is limited to ASCII, replaces arrows with words such as `Right` and ellipses
  /// with `-`.
  func asciiIfNeeded(_ label: String) -> String {
    guard glyphs.isASCII else { return label }
    let names: [Character: String] = ["→": "Right", "←": "Left", "↑": "Up", "↓": "Down", "…": "-"]
    return label.reduce(into: "") { $0 += names[$1] ?? String($1) }
  }
}
