internal import Cells

extension Tab {
  package static var start: Tab { Tab(StartTab.self) }
}

/// The Start tab: the list of demos, and the settings for a new cluster.
enum StartTab: TabDefinition {
  static let title = "Start"
  static let purpose = "lessons, exercises and settings for a new cluster"

  static let keys: [KeyBinding] = [
    key([.up], "↑", StartAction.move(-1), "choose", "select the previous row"),
    key(
      [.down], "↓", StartAction.move(1), "choose", "select the next row",
      rank: 1),
    key([.pageUp], "PgUp", StartAction.move(-10), "up", "move up ten rows"),
    key([.pageDown], "PgDn", StartAction.move(10), "down", "move down ten rows"),
    key([.tab], "Tab", StartAction.section(1), "next topic", "jump to the next section", rank: 1),
    key(
      [.backTab], "S-Tab", StartAction.section(-1), "previous topic",
      "jump to the previous section"),
    key(
      [.enter], "Enter", StartAction.choose, "open",
      "open the selected demo, change the selected setting, or start the new cluster",
      command: "open again", rank: 0),
    key(
      [.character("/")], "/", StartAction.find, "by name",
      "open a demo or a file by name", command: "open 2-primary-crash", rank: 2),
  ]

  static let queries: [TabQuery] = [
    TabQuery(
      "find-demo", as: "find-demo checkpoint",
      "list the lessons, exercises and rule demos that match"
    ) { model, words in
      guard !words.isEmpty else { return nil }
      var model: Model = model
      model.startTab.filter = TypedFilter(words.joined(separator: " "))
      let lines: [String] = model.startRows.compactMap {
        if case .demo(let place) = $0 {
          "open \(model.demos[place].name)  # \(model.demos[place].title)"
        } else {
          nil
        }
      }
      return lines.isEmpty ? ["no demo matches"] : lines
    }
  ]

  static func selection(in model: Model) -> SelectedItem { .other(name: "a line of this list") }

  static func filter(in model: Model) -> TypedFilter? { model.startTab.filter }

  static func setFilter(_ filter: TypedFilter, in model: inout Model) {
    let selected: StartRow? = filter.isEmpty ? model.startRow : nil
    model.startTab.filter = filter
    model.startTab.choice = selected.flatMap(model.startRows.firstIndex) ?? 0
  }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.wholeTab(scene, bodyLayout.above, draw: Scene.drawStartTab, click: Scene.startTarget)]
  }

  static func refresh(_ model: inout Model) {
    if model.tab != .start, !model.startTab.filter.isEmpty { setFilter(TypedFilter(), in: &model) }
    model.refreshStartTab()
  }
}
