internal import Cells

extension Tab {
  package static var rules: Tab { Tab(RulesTab.self) }
}

/// The Rules tab: the catalogue of rules, and how often each has accepted and rejected something.
enum RulesTab: TabDefinition {
  static let title = "Rules"
  static let purpose = "the protocol's rules, which you can disable one by one"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    key([.up], "↑", RulesAction.move(-1), "rule", "select the previous rule"),
    key(
      [.down, .character("j")], "↓ j", RulesAction.move(1), "rule", "select the next rule", rank: 1),
    key([.pageUp], "PgUp", RulesAction.move(-10), "rules", "move up ten rules"),
    key([.pageDown], "PgDn", RulesAction.move(10), "rules", "move down ten rules"),
    key(
      [.enter], "Enter", RulesAction.switchOver, "off/on",
      "disable or enable the selected rule from this step on",
      command: "rule NAME off", rank: 0),
  ]

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [.page(scene, bodyLayout.above, draw: Scene.drawRulesTab, click: Scene.rulesTarget)]
  }

  static func open(_ model: inout Model) { model.showRules() }
}
