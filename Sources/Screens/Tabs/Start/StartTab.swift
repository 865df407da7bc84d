internal import Cells
internal import Simulation

/// The Start tab: the list of demos, and the settings for a new cluster.
struct StartTab: TabDefinition {
  /// The index of the selected row among the selectable rows.
  var selectedIndex: Int = 0
  /// Whether the row of the open file is still to be selected.
  var selectsOpenFile: Bool = false
  /// Whether the selection has moved on from the open demo, which the user has finished.
  var hasSelectedNextDemo: Bool = false
  var openFolders: Set<DemoFolder> = []
  /// The settings for a new cluster; nil until the user changes a setting.
  var changedConfiguration: Configuration?
  private(set) var filter: SearchFilter = SearchFilter(acceptsSentences: true)
  /// The index of the demos, which is built for the first search.
  private var courseSearch: CourseSearch?
  /// The rows of the demos that match the search, the best first.
  private(set) var matchingDemos: [StartTabRow] = []

  static let title = "Start"
  static let shortDescription = "lessons, exercises and settings for a new cluster"

  static let keys: [KeyBinding] = [
    keyBinding([.up], "↑", StartTabAction.move(-1), "choose", "select the previous row"),
    keyBinding(
      [.down], "↓", StartTabAction.move(1), "choose", "select the next row",
      rank: 1),
    keyBinding(
      [.pageUp, .control("p")], "PgUp Ctrl-P", StartTabAction.move(-10), "up", "move up ten rows"),
    keyBinding(
      [.pageDown, .control("n")], "PgDn Ctrl-N", StartTabAction.move(10), "down",
      "move down ten rows"),
    keyBinding(
      [.tab], "Tab", StartTabAction.jumpToSection(1), "next topic", "jump to the next section",
      rank: 1
    ),
    keyBinding(
      [.backTab], "S-Tab", StartTabAction.jumpToSection(-1), "previous topic",
      "jump to the previous section"),
    keyBinding(
      [.enter], "Enter", StartTabAction.activateSelection, "open",
      "open the selected demo, heading or setting, or start the new cluster",
      command: "open again", rank: 0),
    keyBinding(
      [.character("/")], "/", StartTabAction.openByName, "by name",
      "open a demo or a file by name", command: "open 2-primary-crash", rank: 2),
  ]

  /// The commands that show this tab's contents in the line-based `--plain` mode.
  static let plainModeCommands: [TabQuery] = [
    query(
      "find-demo", as: "find-demo checkpoint",
      "list the lessons, exercises and rule demos that match"
    ) { tab, context, words in
      guard !words.isEmpty else { return nil }
      let demos: [DemoFile] = context.scene.scenarioLibrary.demos
      tab.setSearchFilter(SearchFilter(words.joined(separator: " ")), in: context.scene)
      let lines: [String] = tab.rows(in: context.scene).compactMap {
        if case .demo(let index) = $0 {
          "open \(demos[index].name)  # \(demos[index].title)"
        } else {
          nil
        }
      }
      return lines.isEmpty ? ["no demo matches"] : lines
    }
  ]

  func selection(in scene: Scene) -> SelectedItem { .other(name: "a line of this list") }

  /// The search text that filters the list.
  var searchFilter: SearchFilter? { filter }

  mutating func setSearchFilter(_ filter: SearchFilter, in scene: Scene) {
    let rowToKeepSelected: StartTabRow? =
      filter.isEmpty || filter.text == self.filter.text ? selectedRow(in: scene) : nil
    self.filter = filter
    self.filter.acceptsSentences = true
    matchingDemos = filter.isEmpty ? [] : searchDemos(in: scene)
    selectedIndex = rowToKeepSelected.flatMap(rows(in: scene).firstIndex) ?? 0
  }

  private mutating func searchDemos(in scene: Scene) -> [StartTabRow] {
    let demos: [DemoFile] = scene.scenarioLibrary.demos
    let search: CourseSearch = courseSearch ?? CourseSearch(demos)
    courseSearch = search
    let listedRows: [StartTabRow] = DemoGroup.nonEmptyGroups(of: demos).flatMap {
      $0.indices.map(StartTabRow.demo)
    }
    return search.matches(filter.text).map(StartTabRow.demo)
      + literalMatches(among: listedRows, in: scene)
  }

  /// Returns the areas of the screen that this tab draws.
  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [StartTabDrawing(scene: scene, tab: self).screenPart(bodyLayout.tabArea)]
  }

  /// Selects the row of the open file once the tab is shown, because listing the rows reads the demos.
  mutating func selectOpenFile(_ context: inout ActionContext) {
    (selectsOpenFile, hasSelectedNextDemo) = (true, false)
    refresh(&context)
  }

  mutating func refresh(_ context: inout ActionContext) {
    if context.cursor.tab == .start, selectsOpenFile {
      select(demoAt: context.scene.scenarioLibrary.openFilePath, in: context.scene)
    }
    if context.cursor.tab == .start, !hasSelectedNextDemo, context.scene.lesson?.isFinished == true
    {
      selectDemo(after: context.scene.scenarioLibrary.openFilePath, in: context.scene)
    }
    if context.cursor.tab != .start, !filter.isEmpty {
      setSearchFilter(SearchFilter(), in: context.scene)
    }
    if context.cursor.tab == .start, selectedIndex > 0 {
      selectedIndex = max(min(selectedIndex, rows(in: context.scene).count - 1), 0)
    }
  }
}
