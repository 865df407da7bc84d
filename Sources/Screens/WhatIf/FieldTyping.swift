internal import Questions
internal import Simulation

/// What has been typed into a field of the What if menu, with the state before each character.
struct FieldTyping: Sendable {
  private(set) var entry: FieldEntry = FieldEntry()
  /// Why the field refuses the entry; nil if it has taken it.
  private(set) var problem: String?
  private var earlier: [(entry: FieldEntry, problem: String?, editor: QuestionEditor)] = []

  var isEmpty: Bool { entry.isEmpty }

  /// Types a character.
  ///
  /// - Throws: `CommandError` if the field is full, or takes a replica and the character gives none.
  ///   Each digit for a replica is a value of its own, so nothing has to be corrected then.
  mutating func append(
    _ character: Character, to field: QuestionField, of editor: inout QuestionEditor
  ) throws(CommandError) {
    let before = (entry, problem, editor)
    var longer: FieldEntry = entry
    try longer.append(character)
    do throws(CommandError) {
      try editor.enter(longer, into: field)
      problem = nil
    } catch {
      if editor.digitMeaning(in: field) == .replica { throw error }
      problem = error.description
      // The `1` of `1,5` must not stay as the value.
      editor = earlier.first?.editor ?? editor
    }
    entry = longer
    earlier.append(before)
  }

  mutating func removeLast(from editor: inout QuestionEditor) {
    guard let before = earlier.popLast() else { return }
    entry = before.entry
    problem = before.problem
    editor = before.editor
  }
}
