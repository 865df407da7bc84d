internal import Cells
internal import Screens

/// The names of keys that `shot --keys` accepts.
extension Key {
  static let examplesOfNames: String =
    "up, down, left, right, home, end, pgup, pgdn, enter, esc, tab, space, backspace, del, "
    + "or names such as Shift-Right, F5 and Ctrl-L"

  private static let byName: [String: Key] = [
    "up": .up, "↑": .up, "down": .down, "↓": .down, "left": .left, "←": .left, "right": .right,
    "→": .right,
    "home": .home, "end": .end, "pgup": .pageUp, "pageup": .pageUp, "pgdn": .pageDown,
    "pagedown": .pageDown,
    "enter": .enter, "return": .enter, "⏎": .enter, "esc": .escape, "escape": .escape, "tab": .tab,
    "backspace": .backspace, "bksp": .backspace, "del": .delete, "delete": .delete,
  ]

  /// Parses a key as the manual or the help writes it, such as `g`, `↓`, `PgDn` or `Shift-→`.
  init?(nameInManual name: String) {
    let lowercased: String = name.lowercased()
    let single: Key? = name.count == 1 ? name.first.map(Key.character) : nil
    guard
      let key = Self.byName[lowercased] ?? Self.modified(lowercased) ?? single ?? Key(word: name)
    else { return nil }
    self = key
  }

  private static func modified(_ name: String) -> Key? {
    let parts: [String] = name.split(separator: "-").map(String.init)
    guard parts.count == 2 else { return nil }
    let modifier: String = parts[0] == "s" ? "shift" : parts[0]
    return switch (modifier, byName[parts[1]] ?? Key(word: parts[1])) {
    case ("shift", .left): .shiftLeft
    case ("shift", .right): .shiftRight
    case ("shift", .tab): .backTab
    case ("ctrl", .left), ("alt", .left), ("alt", .character("b")): .wordLeft
    case ("ctrl", .right), ("alt", .right), ("alt", .character("f")): .wordRight
    case ("alt", .backspace): .deleteWordLeft
    case ("alt", .character("d")): .deleteWordRight
    default: nil
    }
  }
}
