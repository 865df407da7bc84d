package import Cells

/// Converts keyboard keys to and from their names, for hints and custom key bindings.
extension Key {
  /// The key's name in hints and help; empty for keys such as Enter, Tab and the arrows.
  var label: String {
    switch self {
    case .character(" "): "space"
    case .character(let character): String(character)
    case .control(let letter): "Ctrl-\(letter.uppercased())"
    case .function(let number): "F\(number)"
    case .delete: "Del"
    default: ""
    }
  }

  /// A description of the bindable keys, for error messages.
  static let bindableKeysDescription =
    "one character, space, F2 to F12, or Ctrl and a letter as in Ctrl-A"

  /// Parses a key name such as `x`, `space`, `F5` or `Ctrl-A`; returns nil for any other text.
  package init?(word: String) {
    let lowercasedWord = word.lowercased()
    if word.count == 1, let character = word.first, !character.isWhitespace || word == " ",
      character != "\u{FFFD}"
    {
      self = .character(character)
    } else if lowercasedWord == "space" {
      self = .character(" ")
    } else if lowercasedWord.first == "f", let number = Int(lowercasedWord.dropFirst()),
      (1...12).contains(number)
    {
      self = .function(number)
    } else if lowercasedWord.hasPrefix("ctrl-"), lowercasedWord.count == 6,
      let letter = lowercasedWord.last,
      ("a"..."z").contains(letter)
    {
      self = .control(letter)
    } else {
      return nil
    }
  }

  /// The reason why the key is reserved and cannot be rebound; nil if it is not reserved.
  var cannotRebindReason: String? {
    switch self {
    case .character(let character) where character.isASCII && character.isNumber:
      "digits always select replicas"
    case .function(1): "F1 always opens the help"
    case .control("c"): "Ctrl-C always quits"
    case .control("l"): "Ctrl-L always redraws the screen"
    case .control("z"): "Ctrl-Z always suspends the program"
    // Terminals send the same bytes for these control keys as for Backspace, Tab and Enter.
    case .control("h"): "terminals treat Ctrl-H as Backspace"
    case .control("i"): "terminals treat Ctrl-I as Tab"
    case .control("j"), .control("m"): "terminals treat \(label) as Enter"
    default: nil
    }
  }
}
