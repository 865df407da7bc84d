internal import Cells
internal import Language
internal import Questions
internal import Search

/// The window in which the user picks an earlier fault to remove.
///
/// It lists the faults of the current history branch, newest first. Typing filters the list and
/// ranks the matches.
struct FaultListWindow: ListWindow {
  struct Item: Sendable {
    let fault: InjectedFault
    let words: String
  }

  let items: [Item]
  /// The index of the selected fault in `matchingItems`.
  var selectedItemIndex: Int = 0
  var filter: SearchFilter = SearchFilter()

  /// The search text that the user has typed; never nil, because this window is always searchable.
  var search: SearchFilter? { filter }

  /// A fault is found by its words, and also by its commands.
  private var matchingItems: [Item] {
    filter.rankedMatches(items, name: \.words) {
      "step \($0.fault.step) \($0.fault.commands.summary)"
    }
  }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    if filter.text != self.filter.text { selectedItemIndex = 0 }
    self.filter = filter
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    if moveSelection(key, among: matchingItems.count, &context) { return true }
    guard key == .enter else { return false }
    chooseSelectedItem(&context)
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    if matchingItems.indices.contains(selectedItemIndex) {
      context.request(
        .search(.replayWithoutCommand(step: matchingItems[selectedItemIndex].fault.step)))
    } else {
      context.showError("nothing matches the search")
    }
  }

  /// Returns the window's contents: the list of faults, and the command that removes the selected
  /// one.
  func listContent(in scene: Scene) -> ListContent {
    let matchingItems: [Item] = matchingItems
    let width: Int = "step \(items[0].fault.step)  ".columns
    let detail: [[Span]] =
      matchingItems.indices.contains(selectedItemIndex)
      ? [
        [
          Span(": ", .label),
          Span(
            SearchCommand.replayWithoutCommand(step: matchingItems[selectedItemIndex].fault.step)
              .text,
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
      lines: matchingItems.enumerated().map {
        ListContent.Line(
          spans: [
            Span("step \($1.fault.step)".leftAligned(width), .label),
            Span($1.words),
          ],
          itemIndex: $0)
      }, selectedIndex: selectedItemIndex, detail: detail,
      keyHints: "type to search  Enter: remove  Esc: close",
      maxDetailRows: 3)
  }
}
