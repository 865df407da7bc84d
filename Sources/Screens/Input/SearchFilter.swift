internal import Cells
internal import Language

/// The search text that filters a list as the user types.
package struct SearchFilter: Hashable, Sendable {
  private var editor: LineEditor
  var text: String { editor.text }

  /// Whether the text may be a whole question, with capitals and punctuation.
  var acceptsSentences: Bool
  private var maxLength: Int { acceptsSentences ? 200 : 40 }

  init(_ text: String = "", acceptsSentences: Bool = false) {
    (editor, self.acceptsSentences) = (LineEditor(text), acceptsSentences)
  }

  var isEmpty: Bool { editor.isEmpty }

  /// Returns the filter as edited by a key press, or nil if that key does not edit the filter.
  ///
  /// While the filter is empty, Space, punctuation and the editing keys remain shortcuts.
  func applying(_ key: Key) -> SearchFilter? {
    var filter: SearchFilter = self
    guard case .character(let character) = key else {
      return !isEmpty && filter.editor.edit(with: key) ? filter : nil
    }
    guard
      character.isLetter || character.isNumber
        || !isEmpty && (acceptsSentences ? " -.,+=?'’()/%<>*|;#&_!→\"" : " -.").contains(character)
    else { return nil }
    if text.count < maxLength { filter.editor.insert(character) }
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

extension Model {
  /// The filter that receives typed letters; nil if letters act as shortcuts.
  var activeFilter: SearchFilter? { tabTakesKeys ? tabs[tab].searchFilter : window?.search }

  /// Applies a key press to the search filter of the open window or the current tab.
  ///
  /// Returns false if the key is not search input and must be handled as a shortcut.
  mutating func typeIntoFilter(_ key: Key) throws(InputRefusal) -> Bool {
    if resumeSearch(with: key) { return true }
    guard let filter = activeFilter?.applying(key) else { return false }
    // If the user has rebound a letter key to Up or Down, that key moves the selection instead of
    // starting a search.
    if activeFilter?.isEmpty == true, [.up, .down].contains(keys.defaultKey(key)) { return false }
    // The user's own binding of a Ctrl key comes before its use for editing.
    if case .control = key, key != .control("u"), keys.isRebound(key) { return false }
    let isUnchanged: Bool = filter == activeFilter
    if window != nil {
      guard window?.setSearchFilter(filter, after: key) == true else { return false }
      if isUnchanged { throw InputRefusal(Self.unchangedSearchReason) }
      return true
    }
    if case .character(let character) = key, character.isUppercase, !typesCapital(key) {
      if activeFilter?.text.last?.isLetter != true {
        interruptedSearch = InterruptedSearch(tab: tab, filter: filter)
      }
      return false
    }
    updateTabs { $0.tabs[$0.tab].setSearchFilter(filter, in: $1.scene) }
    if isUnchanged { throw InputRefusal(Self.unchangedSearchReason) }
    return true
  }

  private static let unchangedSearchReason: String = "the search text ends here"
}

extension Model {
  /// Returns whether a capital is search text instead of a shortcut.
  ///
  /// A question cannot start with a capital that switches tabs. `M`, as in `MAC`, is an exception,
  /// because a list of demos has no message to inspect.
  func typesCapital(_ key: Key) -> Bool {
    guard let filter = activeFilter else { return false }
    return switch keys.action(for: key, on: tab) {
    // These would move the run at the first letter of a word such as "Prepare" or "One".
    case .runFromStart, .outcome: true
    case _ where !filter.acceptsSentences: false
    case .showTab(let tab): !filter.isEmpty || tab == .message
    case .exercises: !filter.isEmpty
    default: true
    }
  }
}
