internal import Questions
internal import Simulation

/// What has been typed into a field of the What if menu, with the state before each character.
struct FieldTyping: Sendable {
  private(set) var entry: FieldEntry = FieldEntry()
  /// Why the field refuses the entry; nil if it has taken it.
  private(set) var problem: String?
  private var earlier: [(entry: FieldEntry, problem: String?, editor: QuestionEditor)] = []

  var isEmpty: Bool { entry.isEmpty }

  /// Types a character; returns false if the field is full.
  mutating func append(
    _ character: Character, to field: QuestionField, of editor: inout QuestionEditor
  )
    -> Bool
  {
    let before = (entry, problem, editor)
    guard entry.append(character) else { return false }
    earlier.append(before)
    do throws(CommandError) {
      try editor.enter(entry, into: field)
      problem = nil
    } catch {
      problem = error.description
      // The `1` of `1,5` must not stay as the value. Each digit for a replica is a value of its own.
      if editor.digitMeaning(in: field) != .replica { editor = earlier[0].editor }
    }
    return true
  }

  mutating func removeLast(from editor: inout QuestionEditor) {
    guard let before = earlier.popLast() else { return }
    entry = before.entry
    problem = before.problem
    editor = before.editor
  }
}
