internal import Cells
internal import Language

/// The search text that filters a list as the user types.
package struct SearchFilter: Hashable, Sendable {
  private var editor: LineEditor
  var text: String { editor.text }

  /// Whether the text may be a whole question, which is longer and has capitals.
  var acceptsSentences: Bool
  private var maxLength: Int { acceptsSentences ? 200 : 40 }

  init(_ text: String = "", acceptsSentences: Bool = false) {
    (editor, self.acceptsSentences) = (LineEditor(text), acceptsSentences)
  }

  var isEmpty: Bool { editor.isEmpty }

  /// Returns the filter as edited by a key press, or nil if that key does not edit the filter.
  ///
  /// While the filter is empty, it has no use for the editing keys, and ignores a space.
  func applying(_ key: Key) -> SearchFilter? {
    var filter: SearchFilter = self
    guard case .character(let character) = key else {
      return !isEmpty && filter.editor.edit(with: key) ? filter : nil
    }
    let isLeadingSpace: Bool = isEmpty && character == " "
    if text.count < maxLength, !isLeadingSpace { filter.editor.insert(character) }
    return filter
  }

  /// Returns whether every typed word is a prefix of some word in `candidate`.
  func matches(_ candidate: String) -> Bool {
    if isEmpty { return true }
    let words: [Substring] = Self.words(candidate)
    return Self.words(text).allSatisfy { typed in words.contains { $0.hasPrefix(typed) } }
  }

  /// Returns the matching items, best matches first.
  ///
  /// Items whose name begins with the search text come first, then other matches by name, then
  /// matches by description. Equally good matches keep their order.
  func rankedMatches<Item>(_ items: [Item], name: (Item) -> String, description: (Item) -> String)
    -> [Item]
  {
    guard !isEmpty else { return items }
    let query: String = Self.words(text).joined(separator: " ")
    var matchesByRank: [[Item]] = [[], [], []]
    for item in items {
      let name: String = name(item)
      if matches(name) {
        matchesByRank[Self.words(name).joined(separator: " ").hasPrefix(query) ? 0 : 1].append(item)
      } else if matches(name + " " + description(item)) {
        matchesByRank[2].append(item)
      }
    }
    return matchesByRank.flatMap(\.self)
  }

  /// Returns a name followed by the search text and a cursor symbol.
  ///
  /// While nothing is typed, `placeholder` follows the name instead, if there is one.
  func title(_ name: String, placeholder: String? = nil, _ glyphs: Glyphs) -> WindowTitle {
    let (before, after): (String, String) = editor.visibleText(columns: 60)
    let start: String = "\(name): \(before.escapingControlCharacters)"
    if isEmpty, let placeholder {
      return WindowTitle(name + placeholder, caretColumn: start.columns)
    }
    let cursor: Unicode.Scalar = after.isEmpty ? glyphs.cursor : glyphs.marginBar
    return WindowTitle(
      "\(start)\(Character(cursor))\(after.escapingControlCharacters)", caretColumn: start.columns)
  }

  /// The message shown when no item matches the filter.
  var noMatchMessage: String {
    "Nothing matches \"\(text.escapingControlCharacters)\". Press Backspace to change the search."
  }

  private static func words(_ text: String) -> [Substring] {
    text.lowercased().split { !isPartOfWord($0) }
  }

  /// Returns whether a lowercased character belongs to a word.
  ///
  /// The ASCII path avoids the slow lookup of Unicode properties.
  private static func isPartOfWord(_ character: Character) -> Bool {
    guard let byte = character.asciiValue else { return character.isLetter || character.isNumber }
    return switch Unicode.Scalar(byte) {
    case "a"..."z", "0"..."9", ".": true
    default: false
    }
  }
}
