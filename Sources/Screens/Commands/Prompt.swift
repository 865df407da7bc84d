internal import Cells
package import Language
internal import Simulation

/// The state of the `:` prompt: the typed text, the selected suggestion and the last error.
package struct Prompt: Hashable, Sendable {
  private(set) var editor: LineEditor = LineEditor()
  package var text: String { editor.text }
  /// The index of the suggestion that is selected with the arrow keys; nil while the user is
  /// typing.
  package internal(set) var selectedIndex: Int?
  /// The parse error of the last entered line.
  package internal(set) var error: LanguageError?
  /// Why the input was rejected, for example because it is too long.
  ///
  /// Parse errors are stored in `error` instead.
  package internal(set) var rejectionReason: String?
  /// A note on how many lines ran and how many were skipped, set when one line of a multi-line
  /// paste fails.
  package internal(set) var pasteFailureNote: String?

  /// The line with which the key for notes has opened the prompt; nil if another key has.
  ///
  /// In such a prompt, quotation marks are part of the text.
  private var initialNoteLine: String?

  /// Whether an outcome was open when the prompt opened.
  var coversOutcome: Bool = false

  /// Why the program has opened the prompt by itself, if it has.
  var reason: String?

  /// Whether the line is an example that the user has not edited, whose arguments typing replaces.
  var isExample: Bool = false

  /// What the key for notes puts into the prompt.
  private static let startOfNote: String = "note \""

  var isForNote: Bool { initialNoteLine != nil }

  /// Whether the user has left the note as it was, so that there is nothing to write.
  var isNoteUnchanged: Bool { initialNoteLine == text }

  /// The note as it was typed, without any closing quotation mark; nil if the line is no such note.
  var typedNote: String? {
    guard isForNote, text.hasPrefix(Self.startOfNote) else { return nil }
    let typed: Substring = text.dropFirst(Self.startOfNote.count)
    let markCount: Int = typed.replacing("\\\"", with: "").count { $0 == "\"" }
    let isClosed: Bool = !markCount.isMultiple(of: 2) && typed.hasSuffix("\"")
    return String(typed.dropLast(isClosed ? 1 : 0)).replacing("\\\"", with: "\"")
  }

  /// The maximum length of a line, in UTF-8 bytes.
  ///
  /// It leaves room for the longest `note "…"` command. A limit on characters would not bound the
  /// size, because one character can have any number of combining marks.
  static let maxBytes = Note.maxTextLength + 8

  /// Fills the prompt with a note to edit, or with the start of a new one.
  mutating func beginNote(_ note: String) {
    for spelling in [note.onOneLine, note.onOneLine.replacing("\"", with: "\\\"")] {
      replace(with: Self.startOfNote + spelling)
      initialNoteLine = text
      // A quotation mark at the end of the note would be taken for the closing one.
      if typedNote == note.onOneLine { return }
    }
  }

  mutating func insert(_ text: String) {
    // A space adds to an example, as for the options of `export`.
    if isExample, text != " " { editor = LineEditor(self.text.prefix { $0 != " " } + " ") }
    for character in text {
      guard self.text.utf8.count + character.utf8.count <= Self.maxBytes else { break }
      if !character.isNewline { editor.insert(character) }
    }
    clearSelectionAndErrors()
  }

  /// Inserts pasted text, unless the line would become too long.
  ///
  /// The text is rejected rather than truncated, because truncation could change a command's
  /// meaning.
  mutating func insert(pasted lines: String) {
    // A line break inside the text separates two words.
    let body: Substring = lines.dropLast(lines.last?.isNewline ?? false ? 1 : 0)
    let text: String = String(body.map { $0.isNewline ? " " : $0 })
    let length = self.text.utf8.count + text.utf8.count
    guard length <= Self.maxBytes else {
      rejectionReason =
        "the pasted text would make the line \(length) bytes long, but the limit is \(Self.maxBytes)"
      return
    }
    insert(text)
  }

  /// Applies an editing key.
  ///
  /// An error stays while the cursor moves towards its cause.
  mutating func edit(with key: Key) {
    let oldText: String = text
    let wasNote: Bool = typedNote != nil
    if editor.edit(with: key) { selectedIndex = nil }
    // Clearing a note must not turn the next sentence into a command.
    if wasNote, key == .control("u"), typedNote == nil {
      for character in Self.startOfNote { editor.insert(character) }
    }
    isExample = false
    if text != oldText { clearSelectionAndErrors() }
  }

  /// Replaces the unfinished word at the cursor with a completion.
  mutating func complete(with completion: Completion) {
    // Add no space after a completion such as `seed=`, because a value must follow directly, as in
    // `seed=7`.
    let expectsValue = [">", "=", "\""].contains(where: completion.text.hasSuffix)
    editor.replaceWord(with: completion.text + (expectsValue ? "" : " "))
    clearSelectionAndErrors()
  }

  mutating func replace(with text: String) {
    editor = LineEditor(text)
    clearSelectionAndErrors()
  }

  private mutating func clearSelectionAndErrors() {
    selectedIndex = nil
    isExample = false
    error = nil
    rejectionReason = nil
    pasteFailureNote = nil
  }
}

/// One line that the command palette offers.
enum PaletteItem: Sendable {
  /// A match of the help's search, for the first word of the line.
  case entry(HelpEntry)
  case completion(Completion)
}
