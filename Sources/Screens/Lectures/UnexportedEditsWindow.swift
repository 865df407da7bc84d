internal import Cells
package import Scenarios

/// Offers the edits of the open lecture that only a journal has.
struct UnexportedEditsWindow: ListWindow {
  /// The list with those edits.
  let parts: PartList
  let time: String
  var selectedItemIndex: Int = 0

  func listContent(in scene: Scene) -> ListContent {
    ListContent(
      title: "This file lacks your edits",
      lines: [ListContent.Line(spans: [Span("Go on with the edits of \(time)")], itemIndex: 0)],
      selectedIndex: 0, detail: [[Span("They stay in their journal in any case.")]],
      keyHints: "Enter: go on  Esc: close", maxDetailRows: 1)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard key == .enter else { return false }
    chooseSelectedItem(&context)
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    let start = PartList.Place(parts.entries[0].id, at: .start)
    context.request(.closeWindow, .replaceParts(parts), .eventLoopEffect(.openPart(start)))
  }
}

extension Model {
  /// Offers a list in place of the present one; plain mode names the command that resumes it.
  package mutating func offer(_ parts: PartList, editedAt time: String, resumedBy command: String) {
    if display.isPlainMode {
      appendNotice("this file lacks your edits of \(time); `\(command)` goes on with them")
    } else {
      window = UnexportedEditsWindow(parts: parts, time: time)
    }
  }
}
