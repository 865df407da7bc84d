internal import Cells
internal import Language
internal import PromptLanguage

/// The help: one screen of keys, and a search of every action and every command.
struct HelpWindow: ListWindow {
  var selectedItemIndex: Int = 0
  private var filter: SearchFilter = SearchFilter()
  private var listsEverything: Bool = false
  /// The entries that match the search, or all of them.
  private(set) var entries: [HelpEntry] = []
  /// The text for which `entries` were found.
  private var searchedText: String?

  var search: SearchFilter? { filter }
  private var showsOverview: Bool { filter.isEmpty && !listsEverything }

  mutating func setSearchFilter(_ filter: SearchFilter, after key: Key) -> Bool {
    self.filter = filter
    return true
  }

  mutating func refresh(from model: Model) -> Bool {
    guard filter.text != searchedText else { return true }
    searchedText = filter.text
    entries = HelpSearch.entries(matching: filter.text, in: model)
    selectedItemIndex = 0
    return true
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .tab:
      listsEverything = !filter.isEmpty || !listsEverything
      filter = SearchFilter()
    case .down where showsOverview, .pageDown where showsOverview: listsEverything = true
    case _ where showsOverview: return false
    case .enter: chooseSelectedItem(&context)
    default: return moveSelection(key, among: entries.count, &context)
    }
    return true
  }

  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    if !handle(distance < 0 ? .up : .down, &context) {
      context.showError("this is the start of the help")
    }
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    guard !entries.isEmpty else { return context.showError("nothing matches the search") }
    context.request(.choose(entries[selectedItemIndex]))
  }

  func listContent(in scene: Scene) -> ListContent {
    let title: WindowTitle = filter.title(
      "Help", placeholder: " (type to search all keys and commands)", scene.glyphs)
    let area: Region = BodyLayout(scene).tabArea
    guard !showsOverview else {
      let lines = HelpOverview(scene: scene).lines(
        fitting: Size(columns: area.columns - 4, rows: area.rows - 2))
      return ListContent(
        title: title, lines: lines.map { ListContent.Line(spans: $0, itemIndex: nil) },
        selectedIndex: 0, detail: [], keyHints: "Tab: list everything  Esc: close",
        maxDetailRows: 0, minimumWidth: 76)
    }
    let selected: HelpEntry? = entries.dropFirst(selectedItemIndex).first
    let enter: String = selected?.example(in: scene.world) == nil ? "run" : "put on the prompt"
    return ListContent(
      title: title, lines: listLines(in: scene), selectedIndex: selectedItemIndex,
      detail: selected.map { detail(of: $0, in: scene) } ?? [[Span(filter.noMatchMessage)]],
      keyHints: "↑ ↓: select  Enter: \(enter)  Esc: close", maxDetailRows: 4,
      minimumWidth: area.columns,
      fillsHeight: true)
  }

  /// Only the list of everything has headings.
  private func listLines(in scene: Scene) -> [ListContent.Line] {
    entries.enumerated().flatMap { index, entry in
      let line = ListContent.Line(
        spans: entry.line(in: scene, namesTab: !filter.isEmpty), itemIndex: index)
      guard filter.isEmpty, index == 0 || entries[index - 1].heading != entry.heading else {
        return [line]
      }
      let heading = Span(entry.heading, Style(.label, .bold))
      return [ListContent.Line(spans: [heading], itemIndex: nil), line]
    }
  }

  private func detail(of entry: HelpEntry, in scene: Scene) -> [[Span]] {
    if let binding = entry.binding(in: scene.keys) {
      let names: [String?] = [
        binding.name.map { "name: \($0)" }, entry.guide.map { "command: \($0.name)" },
      ]
      return [
        [Span(scene.asciiIfNeeded(binding.helpText))], [Span(entry.guide?.details ?? "")],
        [Span(names.compactMap(\.self).joined(separator: "   "), .label)],
      ].filter { $0.columns > 0 }
    }
    guard let guide = entry.guide else { return [] }
    let examples: [String] = guide.examples(in: PromptContext(scene.world))
    let usage: [Span] =
      [Span(guide.syntax.joined(separator: "; "), Style(.key))]
      + (guide.takesArguments && !examples.isEmpty
        ? [Span("   as in ", .label), Span(examples.prefix(2).joined(separator: " or "))] : [])
    return [usage] + (guide.remarks + guide.placeholderLines).map { [Span($0)] }
  }
}
