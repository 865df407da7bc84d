internal import Cells

/// A line of text with a cursor, which the usual keys of a shell edit.
///
/// Each text field decides for itself which characters it inserts.
struct LineEditor: Hashable, Sendable {
  var textBeforeCursor: String
  private(set) var textAfterCursor: String = ""

  /// Creates an editor with the cursor at the end of the text.
  init(_ text: String = "") { textBeforeCursor = text }

  var text: String { textBeforeCursor + textAfterCursor }
  var isEmpty: Bool { textBeforeCursor.isEmpty && textAfterCursor.isEmpty }

  mutating func insert(_ character: Character) { textBeforeCursor.append(character) }

  /// Moves the cursor or deletes text; returns false if the key does neither.
  mutating func edit(with key: Key) -> Bool {
    switch key {
    case .left, .control("b"): moveLeft(1)
    case .right, .control("f"): moveRight(1)
    case .wordLeft: moveLeft(Self.wordLength(textBeforeCursor.reversed()))
    case .wordRight: moveRight(Self.wordLength(textAfterCursor))
    case .home, .control("a"): moveLeft(textBeforeCursor.count)
    case .end, .control("e"): moveRight(textAfterCursor.count)
    case .backspace: deleteLeft(1)
    case .delete, .control("d"): deleteRight(1)
    case .deleteWordLeft, .control("w"): deleteLeft(Self.wordLength(textBeforeCursor.reversed()))
    case .deleteWordRight: deleteRight(Self.wordLength(textAfterCursor))
    case .control("u"): textBeforeCursor = ""
    case .control("k"): textAfterCursor = ""
    default: return false
    }
    return true
  }

  /// Replaces the whole word at the cursor, and puts the cursor after the replacement.
  ///
  /// If the cursor is at the start of a word, that word stays.
  mutating func replaceWord(with replacement: String) {
    let typedLength: Int = textBeforeCursor.reversed().prefix { $0 != " " }.count
    deleteLeft(typedLength)
    if typedLength > 0 { deleteRight(textAfterCursor.prefix { $0 != " " }.count) }
    if replacement.last == " ", textAfterCursor.first == " " { deleteRight(1) }
    textBeforeCursor += replacement
  }

  /// Counts the characters up to the end of the first word.
  ///
  /// Only spaces separate words.
  private static func wordLength(_ characters: some Collection<Character>) -> Int {
    characters.count - characters.drop { $0 == " " }.drop { $0 != " " }.count
  }

  private mutating func moveLeft(_ count: Int) {
    textAfterCursor = String(textBeforeCursor.suffix(count)) + textAfterCursor
    deleteLeft(count)
  }

  private mutating func moveRight(_ count: Int) {
    textBeforeCursor += textAfterCursor.prefix(count)
    deleteRight(count)
  }

  private mutating func deleteLeft(_ count: Int) {
    textBeforeCursor = String(textBeforeCursor.dropLast(count))
  }

  private mutating func deleteRight(_ count: Int) {
    textAfterCursor = String(textAfterCursor.dropFirst(count))
  }

  /// Returns as much of the text on each side of the cursor as fits in `columns`.
  func visibleText(columns: Int) -> (before: String, after: String) {
    let after: String = textAfterCursor.prefix(
      columns: max(columns - textBeforeCursor.columns, columns / 3))
    return (textBeforeCursor.suffix(columns: columns - after.columns), after)
  }

  /// Returns the line with its cursor, scrolled to fit in `columns`.
  ///
  /// The cursor is no block, which the terminal's own cursor would invert.
  func spans(columns: Int, _ glyphs: Glyphs, style: Style = .plain) -> [Span] {
    let (before, after): (String, String) = visibleText(columns: columns - 1)
    let cursor: Span =
      after.first.map { Span(String($0), Style(style.role, [.underline, .caret])) }
      ?? Span(String(glyphs.cursor), Style(.focus, .caret))
    return [Span(before, style), cursor, Span(String(after.dropFirst()), style)]
  }
}

extension Key {
  /// Whether the key is a character, or edits a line of text.
  var isForText: Bool {
    if case .character = self { return true }
    var editor: LineEditor = LineEditor()
    return editor.edit(with: self)
  }
}
