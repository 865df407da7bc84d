internal import Cells
internal import Questions
internal import Simulation

/// The content of a list window: its lines, the selected item, and an explanation of that item.
struct ListContent {
  struct Line {
    let spans: [Span]
    /// The line's index among the selectable items; nil for a heading.
    let itemIndex: Int?
  }

  let title: WindowTitle
  let lines: [Line]
  let selectedIndex: Int
  /// The explanation of the selected item, which is wrapped to the window's width.
  let detail: [[Span]]
  let keyHints: String
  /// The maximum number of rows for the explanation.
  var maxDetailRows: Int = 5
  /// The window's minimum inner width, if the screen allows.
  var minimumWidth: Int = 64
  /// Whether the window uses the full height, so that it keeps its size while a search shortens the
  /// list.
  var fillsHeight: Bool = false

  /// The index in `lines` of the selected item.
  var selectedLine: Int? { lines.firstIndex { $0.itemIndex == selectedIndex } }
}

/// The regions of a list window, shared by drawing and hit testing.
struct ListWindowLayout {
  let windowRegion, detailRegion: Region
  let list: ListViewport

  /// Centres the window in `region`.
  ///
  /// The window is as tall as its content needs or, if `fillsHeight` is set, as tall as `region`.
  init(_ listContent: ListContent, in region: Region) {
    let maxLineWidth = listContent.lines.map(\.spans.columns).max() ?? 0
    let innerWidth = max(
      min(
        max(maxLineWidth, listContent.minimumWidth, listContent.title.text.columns),
        region.columns - 4),
      1)
    // Reserve a fixed number of rows for the explanation, so that the layout does not jump as the
    // selection moves.
    let detailRows = min(listContent.maxDetailRows, max(region.rows - 2, 0) * 2 / 5)
    let separatorRows = detailRows > 0 ? 1 : 0
    windowRegion = region.centred(
      Size(
        columns: innerWidth + 4,
        rows: listContent.fillsHeight
          ? region.rows : listContent.lines.count + detailRows + separatorRows + 2
      ))
    let innerRegion = windowRegion.inset(by: 1)
    let (below, above) = innerRegion.split(bottom: detailRows)
    detailRegion = below.inset(horizontally: 1)
    list = ListViewport(
      above.split(bottom: separatorRows).rest.inset(horizontally: 1),
      count: listContent.lines.count,
      centring: listContent.selectedLine ?? 0)
  }
}

/// A window with a list of selectable items.
protocol ListWindow: Window {
  /// The index of the selected item.
  var selectedItemIndex: Int { get set }
  func listContent(in scene: Scene) -> ListContent
  /// Does what the selected item offers, for Enter and for a click on it.
  mutating func chooseSelectedItem(_ context: inout ActionContext)
  mutating func click(line: Int, _ context: inout ActionContext)
}

extension ListWindow {
  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    let listContent: ListContent = listContent(in: scene)
    let layout: ListWindowLayout = ListWindowLayout(listContent, in: region)
    let innerRegion: Region = scene.drawFrame(
      &buffer, layout.windowRegion, listContent.title, keys: listContent.keyHints)
    scene.drawList(&buffer, layout.list, selected: listContent.selectedLine) {
      listContent.lines[$0].spans
    }
    if layout.detailRegion.rows > 0 {
      scene.drawDetails(&buffer, listContent.detail, in: layout.detailRegion, of: innerRegion)
    }
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    let listContent: ListContent = listContent(in: context.scene)
    let lineIndex: Int? = ListWindowLayout(listContent, in: context.layout.tabArea).list.index(
      at: position)
    if let lineIndex, let itemIndex = listContent.lines[lineIndex].itemIndex {
      click(line: itemIndex, &context)
    }
  }

  /// Selects the clicked item or, if it is already selected, chooses it.
  ///
  /// `line` counts only the selectable lines.
  mutating func click(line: Int, _ context: inout ActionContext) {
    if line == selectedItemIndex { chooseSelectedItem(&context) } else { selectedItemIndex = line }
  }

  /// Moves the selection among `count` selectable items; returns false if `key` is not a navigation
  /// key.
  mutating func moveSelection(_ key: Key, among count: Int, _ context: inout ActionContext) -> Bool
  {
    let wholeList = max(count, selectedItemIndex) + 1
    let distances: [Key: Int] = [
      .up: -1, .down: 1, .character("j"): 1, .pageUp: -8, .pageDown: 8, .home: -wholeList,
      .end: wholeList,
    ]
    guard let distance = distances[key] else { return false }
    moveSelection(by: distance, among: count, &context)
    return true
  }

  mutating func moveSelection(by distance: Int, among count: Int, _ context: inout ActionContext) {
    let before = selectedItemIndex
    selectedItemIndex = max(min(before + distance, count - 1), 0)
    if selectedItemIndex == before {
      context.showError("this is the \(distance < 0 ? "start" : "end") of the list")
    }
  }

  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    guard !isEditingFreeText else { return }
    let lastIndex = listContent(in: context.scene).lines.compactMap(\.itemIndex).max() ?? 0
    moveSelection(by: distance, among: lastIndex + 1, &context)
  }

  /// Formats the commands that a menu item performs, such as `: crash R0`.
  func commandPreview(_ commands: [Command]) -> [Span] {
    [Span(": ", .label), Span(commands.summary, Style(.key))]
  }
}
