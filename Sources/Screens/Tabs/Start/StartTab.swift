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
      [.down, .character("j")], "↓ j", StartAction.move(1), "choose", "select the next row",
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

  /// Lines of the language open demos and begin worlds.
  static let queries: [TabQuery] = []

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.wholeTab(scene, bodyLayout.above, draw: Scene.drawStartTab, click: Scene.startTarget)]
  }

  static func refresh(_ model: inout Model) { model.refreshStartTab() }
}
