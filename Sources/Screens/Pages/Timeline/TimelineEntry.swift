internal import Cells

extension Tab {
  package static var timeline: Tab { Tab(TimelineTab.self) }
}

/// The Timeline tab: the tree of branches.
enum TimelineTab: TabDefinition {
  static let title = "Timeline"
  static let purpose = "the tree of branches you have explored"

  static let keys: [KeyBinding] = [
    key([.up], "↑", TimelineAction.move(-1), "branch", "select the previous branch"),
    key(
      [.down, .character("j")], "↓ j", TimelineAction.move(1), "branch", "select the next branch",
      rank: 1),
    key(
      [.enter], "Enter", TimelineAction.goThere, "go to", "go to the end of the selected branch",
      rank: 0),
  ]

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.page(scene, bodyLayout.above, draw: Scene.drawTimelineTab, click: Scene.branchTarget)]
  }

  static func open(_ model: inout Model) { model.showTimeline() }

  static func refresh(_ model: inout Model) { model.refreshTimelineTab() }
}
