internal import Cells
internal import Simulation

/// The content of a list window: its lines, the selected item, and an explanation of that item.
struct Chooser {
  struct Line {
    let spans: [Span]
    /// The line's index among the selectable items; nil for a heading.
    let itemIndex: Int?
  }

  let title: String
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

  /// The index in `lines` of the chosen item.
  var selectedLine: Int? { lines.firstIndex { $0.itemIndex == selectedIndex } }
}

/// The regions of a list window, shared by drawing and hit testing.
struct ChooserLayout {
  let area, detail: Region
  let list: ListViewport

  /// Centres the window in `region`, sized to fit its lines unless it uses the full height.
  init(_ chooser: Chooser, in region: Region) {
    let maxLineWidth = chooser.lines.map(\.spans.columns).max() ?? 0
    let innerWidth = max(
      min(max(maxLineWidth, chooser.minimumWidth, chooser.title.columns), region.columns - 4), 1)
    // Reserve a fixed number of rows for the explanation, so that the layout does not jump as the
    // selection moves.
    let detailRows = min(chooser.maxDetailRows, max(region.rows - 2, 0) * 2 / 5)
    area = region.centred(
      Size(
        columns: innerWidth + 4,
        rows: chooser.fillsHeight ? region.rows : chooser.lines.count + detailRows + 3
      ))
    let innerRegion = area.inset(by: 1)
    let (below, above) = innerRegion.split(bottom: detailRows)
    detail = below.inset(horizontally: 1)
    list = ListViewport(
      above.split(bottom: detailRows > 0 ? 1 : 0).rest.inset(horizontally: 1),
      count: chooser.lines.count,
      centring: chooser.selectedLine ?? 0)
  }
}

/// A window with a list of selectable items.
protocol ListWindow: Window {
  /// The index of the selected item.
  var choice: Int { get set }
  func chooser(in scene: Scene) -> Chooser
  mutating func click(line: Int, _ context: inout ActionContext)
}

extension ListWindow {
  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    let chooser: Chooser = chooser(in: scene)
    let layout: ChooserLayout = ChooserLayout(chooser, in: region)
    let innerRegion: Region = scene.drawFrame(
      &buffer, layout.area, chooser.title, keys: chooser.keyHints)
    scene.drawList(&buffer, layout.list, selected: chooser.selectedLine) { chooser.lines[$0].spans }
    if layout.detail.rows > 0 {
      scene.drawDetails(&buffer, chooser.detail, in: layout.detail, of: innerRegion)
    }
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    let chooser: Chooser = chooser(in: context.scene)
    let row: Int? = ChooserLayout(chooser, in: context.layout.tabArea).list.index(at: position)
    if let row, let line = chooser.lines[row].itemIndex { click(line: line, &context) }
  }

  /// Selects the clicked item or, if it is already selected, acts as if Enter was pressed.
  ///
  /// `line` counts only the selectable lines.
  mutating func click(line: Int, _ context: inout ActionContext) {
    if line == choice { _ = handle(.enter, &context) } else { choice = line }
  }

  /// Moves the selection in a list of `count` lines; returns false if `key` is not a navigation
  /// key.
  mutating func moveSelection(_ key: Key, among count: Int) -> Bool {
    switch key {
    case .up: choice -= 1
    case .down, .character("j"): choice += 1
    case .pageUp: choice -= 8
    case .pageDown: choice += 8
    case .home: choice = 0
    case .end: choice = count - 1
    default: return false
    }
    choice = max(min(choice, count - 1), 0)
    return true
  }

  /// Formats the commands that a menu item performs, such as `: crash R0`.
  func commandLine(_ commands: [Command]) -> [Span] {
    [Span(": ", .label), Span(commands.summary, Style(.key))]
  }
}
