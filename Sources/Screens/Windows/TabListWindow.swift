internal import Cells
internal import Language

/// Lists the tabs that the bar leaves out, each with its key.
struct TabListWindow: ListWindow {
  var selectedItemIndex: Int = 0

  private func tabs(in scene: Scene) -> [Tab] {
    let listed: [Tab] = TabBarDrawing(scene: scene).listedTabs(width: scene.bodyRegion.columns)
    return Tab.allCases.filter { !listed.contains($0) && scene.world.isAvailable($0) }
  }

  func listContent(in scene: Scene) -> ListContent {
    let tabs: [Tab] = tabs(in: scene)
    let keyWidth: Int = tabs.map { scene.keyLabel(.showTab($0)).columns }.max() ?? 0
    let lines: [ListContent.Line] = tabs.enumerated().map { index, tab in
      let key: String = scene.keyLabel(.showTab(tab)).leftAligned(keyWidth + 2)
      return ListContent.Line(spans: [Span(key, Style(.key)), Span(tab.title)], itemIndex: index)
    }
    let selected: Tab? = tabs.dropFirst(selectedItemIndex).first
    return ListContent(
      title: "More tabs", lines: lines, selectedIndex: selectedItemIndex,
      detail: [[Span(selected?.definition.shortDescription.sentenceCased ?? "")]],
      keyHints: "Enter: open  Esc: close", maxDetailRows: 2, minimumWidth: 48)
  }

  mutating func click(line: Int, _ context: inout ActionContext) {
    selectedItemIndex = line
    chooseSelectedItem(&context)
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    guard key == .enter else {
      return moveSelection(key, among: tabs(in: context.scene).count, &context)
    }
    chooseSelectedItem(&context)
    return true
  }

  func chooseSelectedItem(_ context: inout ActionContext) {
    guard let tab = tabs(in: context.scene).dropFirst(selectedItemIndex).first else { return }
    context.request(.closeWindow, .action(.showTab(tab)))
  }
}
