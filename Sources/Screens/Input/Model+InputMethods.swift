package import Cells
internal import Language

/// Lets the keys work while a Chinese or Japanese input method is on.
extension Model {
  /// Whether typed characters go into a command or a title, which keeps them as they are.
  package var isEditingFreeText: Bool { window?.isEditingFreeText ?? isPromptOpen }

  /// Returns the key that was pressed to produce a character, unless the character itself is meant.
  func plainForm(of key: Key) -> Key {
    guard case .character(let character) = key, let plain = character.keyOfInputMethod,
      !isEditingFreeText, keys.action(for: key, on: tab) == nil
    else { return key }
    // A user's own lessons can have Japanese titles.
    let isKanaInSearch: Bool = activeFilter != nil && character.isLetter && !character.isCased
    return isKanaInSearch ? key : .character(plain)
  }

  /// Returns whether a key is a symbol that no keyboard has, and that is not typed as text here.
  package func isUnknownSymbol(_ key: Key) -> Bool {
    guard case .character(let character) = plainForm(of: key), !character.isASCII else {
      return false
    }
    return character.isSymbol && !isEditingFreeText && keys.action(for: key, on: tab) == nil
  }
}
