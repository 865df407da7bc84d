internal import Cells
internal import Language
internal import Search

/// The window in which the user picks an earlier fault to remove.
///
/// It lists the faults of the current history branch, newest first. Typing filters the list and
/// ranks the matches.
struct FaultListWindow: ListWindow {
  let faults: [InjectedFault]
  /// The index of the selected fault in `matchingFaults`.
  var selectedItemIndex: Int = 0
  var filter: SearchFilter = SearchFilter()
  /// Whether the user has typed.
  ///
  /// If so, one Backspace too many must not remove a fault.
  var hasSearched: Bool = false

  /// The search text that the user has typed; never nil, because this window is always searchable.
  var search: SearchFilter? { filter }

  private var matchingFaults: [InjectedFault] {
    filter.rankedMatches(faults, name: \.commands.summary) { "step \($0.step)" }
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if filter.text != self.filter.text { selectedItemIndex = 0 }
    (self.filter, hasSearched) = (filter, true)
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if moveSelection(key, among: matchingFaults.count, &context) { return true }
    guard key == .enter || key == .backspace else { return false }
    if key == .backspace, hasSearched {
      context.showError("the search is empty")
    } else {
      chooseSelectedItem(&context)
    }
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    if matchingFaults.indices.contains(selectedItemIndex) {
      context.request(.search(.replayWithoutCommand(step: matchingFaults[selectedItemIndex].step)))
    } else {
      context.showError("nothing matches the search")
    }
  }

  /// Returns the window's contents: the list of faults, and the command that removes the selected
  /// one.
  func listContent(in scene: Scene) -> ListContent {
    let matchingFaults: [InjectedFault] = matchingFaults
    let width: Int = "step \(faults[0].step)  ".columns
    let detail: [[Span]] =
      matchingFaults.indices.contains(selectedItemIndex)
      ? [
        [
          Span(": ", .label),
          Span(
            SearchCommand.replayWithoutCommand(step: matchingFaults[selectedItemIndex].step).text,
            Style(.key)),
        ],
        [
          Span(
            "The run is replayed without this fault on a new branch. The other commands are given at the same times."
          )
        ],
      ] : [[Span(filter.noMatchMessage)]]
    return ListContent(
      title: filter.title("Remove a fault", placeholder: "", scene.glyphs),
      lines: matchingFaults.enumerated().map {
        ListContent.Line(
          spans: [
            Span("step \($1.step)".leftAligned(width), .label),
            Span($1.commands.summary, Style(.key)),
          ],
          itemIndex: $0)
      }, selectedIndex: selectedItemIndex, detail: detail,
      keyHints: "type to search  Enter: remove  Esc: close",
      maxDetailRows: 3)
  }
}
