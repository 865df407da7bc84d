internal import Cells
internal import Language
internal import Scenarios

/// The table of contents, in which the parts are played, renamed, moved and deleted.
struct PartsWindow: NumberedListWindow {
  private static let numberWidth: Int = 4
  private static let minimumWidth: Int = 72

  var selectedItemIndex: Int
  var typedNumber: Int = 0
  /// The title while it is being edited.
  private var editor: LineEditor?
  /// Whether the old title is still selected, so that typing replaces it.
  private var replacesTitle: Bool = false
  /// The index at which the user has begun to select a range.
  private var startOfRange: Int?

  init(selecting number: Int, in parts: PartList) {
    selectedItemIndex = max(min(number, parts.entries.count) - 1, 0)
  }

  var isEditingFreeText: Bool { editor != nil }
  var receivesRawKeys: Bool { isEditingFreeText }

  /// The numbers of the parts from the start of the range to the selected one.
  private var selectedNumbers: ClosedRange<Int> {
    let start: Int = startOfRange ?? selectedItemIndex
    return min(start, selectedItemIndex) + 1...max(start, selectedItemIndex) + 1
  }

  func listContent(in scene: Scene) -> ListContent {
    let entries: [PartList.Entry] = scene.parts.entries
    let width: Int = max(min(scene.display.size.columns - 4, 100) - Self.numberWidth - 2, 8)
    let lines: [ListContent.Line] = entries.enumerated().map { index, entry in
      let title: String = entry.part.title.onOneLine.truncated(
        toColumns: width, ellipsis: String(scene.glyphs.ellipsis))
      let style: Style = entry.id == scene.teachingAids.shownEntry?.id ? .plain.bold : .plain
      let number: Span = Span("\(index + 1)".leftAligned(Self.numberWidth), .label)
      let isInRange: Bool = startOfRange != nil && selectedNumbers.contains(index + 1)
      let spans: [Span] = [number, Span(title, isInRange ? Style(.plain, .reverse) : style)]
      return ListContent.Line(spans: spans, itemIndex: index)
    }
    return ListContent(
      title: WindowTitle(scene.parts.lectureTitle?.onOneLine ?? "Lessons and questions"),
      lines: lines,
      selectedIndex: selectedItemIndex,
      detail: [detail(in: scene, width: min(width, Self.minimumWidth - 8))],
      keyHints: editor == nil ? Self.keyHints(scene.keys) : "Enter: rename  Esc: cancel",
      maxDetailRows: 1, minimumWidth: Self.minimumWidth)
  }

  /// The window borrows the keys of these actions, and so follows the user's bindings for them.
  private static func keyHints(_ keys: KeyMap) -> String {
    let moveKeys = "\(keys.name(of: .moveOnTimeline(-1))) \(keys.name(of: .moveOnTimeline(1)))"
    return "Enter: play  \(keys.name(of: .restart)): rename  \(moveKeys): move  "
      + "\(keys.name(of: .drop)): delete  \(keys.name(of: .undo)): undo  Esc: close"
  }

  private func detail(in scene: Scene, width: Int) -> [Span] {
    guard let editor else { return advice(scene.keys) }
    let style: Style = replacesTitle ? Style(.plain, .reverse) : .plain
    return [Span("Title ", .label)] + editor.spans(columns: width, scene.glyphs, style: style)
  }

  private func advice(_ keys: KeyMap) -> [Span] {
    let rangeKey = Span(keys.name(of: .continueOrPause), Style(.key))
    guard startOfRange != nil else {
      return [
        Span(":export NAME.pbft", Style(.key)), Span(" keeps this list as a lecture. ", .label),
        rangeKey, Span(" starts a range.", .label),
      ]
    }
    let first: Int = selectedNumbers.lowerBound
    let last: Int = selectedNumbers.upperBound
    let parts: String = first == last ? "part \(first)" : "parts \(first) to \(last)"
    return [
      Span(keys.name(of: .drop), Style(.key)),
      Span(" deletes \(parts). The arrows extend the range; ", .label), rangeKey,
      Span(" cancels it.", .label),
    ]
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard editor == nil else {
      editTitle(with: key, &context)
      return true
    }
    let entries: [PartList.Entry] = context.scene.parts.entries
    if selectByNumber(key, among: entries.count, &context) { return true }
    let number: Int = selectedItemIndex + 1
    switch key {
    case .enter: chooseSelectedItem(&context)
    case .character("x"), .delete: context.request(.parts(.delete(selectedNumbers)))
    case .character(" "): startOfRange = startOfRange == nil ? selectedItemIndex : nil
    case .character("U"): context.request(.parts(.undo))
    case .character("<"), .character(">"):
      let distance: Int = key == .character("<") ? -1 : 1
      let index: Int = context.movedIndex(
        selectedItemIndex, by: distance, of: entries.count, "part")
      if index != selectedItemIndex { context.request(.parts(.move(number, to: index + 1))) }
    case .character("r"):
      editor = entries.isEmpty ? nil : LineEditor(entries[selectedItemIndex].part.title.onOneLine)
      replacesTitle = true
    default: return moveSelection(key, among: entries.count, &context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    let number = selectedItemIndex + 1
    guard let editor else { return context.request(.parts(.play(number))) }
    context.request(.parts(.rename(number, editor.text)))
  }

  mutating func click(line: Int, _ context: inout ActionContext) {
    if line == selectedItemIndex || editor != nil {
      chooseSelectedItem(&context)
    } else {
      selectedItemIndex = line
    }
  }

  private mutating func editTitle(with key: Key, _ context: inout ActionContext) {
    defer { replacesTitle = false }
    switch key {
    case .escape: editor = nil
    case .enter: chooseSelectedItem(&context)
    case .character(let character):
      if replacesTitle { editor = LineEditor() }
      let length: Int = (editor?.text.utf8.count ?? 0) + character.utf8.count
      guard length <= Scenario.maxTextLength else {
        return context.showError("a title cannot be longer")
      }
      editor?.insert(character)
    default: _ = editor?.edit(with: key)
    }
  }
}
