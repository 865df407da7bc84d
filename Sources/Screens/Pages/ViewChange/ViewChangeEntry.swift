internal import Cells
internal import Explanations
internal import Simulation

extension Tab {
  package static var viewChange: Tab { Tab(ViewChangeTab.self) }
}

/// The View change tab: which replicas ask for a view, and which requests the new view re-proposes.
enum ViewChangeTab: TabDefinition {
  static let title = "View change"
  static let purpose = "timers, VIEW-CHANGE messages, and what the new primary re-proposes"
  static let requiresPBFT = true

  static let keys: [KeyBinding] = [
    key(
      [.up], "↑", ViewChangeAction.move(-1), "row", "select the previous row"),
    key(
      [.down, .character("j")], "↓ j", ViewChangeAction.move(1), "row", "select the next row",
      rank: 1),
    key(
      [.enter], "Enter", ViewChangeAction.open, "open",
      "expand the selected VIEW-CHANGE, sequence number or replica; on a message, open the "
        + "Message tab", rank: 0),
    key(
      [.character("/")], "/", ViewChangeAction.nextView, "view",
      "show the next view change; after the last, return to the first",
      rank: 2),
  ]

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [content(for: scene.world).part(scene, bodyLayout.above)]
  }

  static func refresh(_ model: inout Model) { content(for: model.world).refresh(&model) }

  /// The implementation for the protocol of a simulation.
  static func content(for world: World) -> TabContent<ViewChangeAction> {
    world.supports(.certificates) ? certificates : tables
  }

  /// In PBFT, the rows of one view change open to show their certificates.
  private static let certificates: TabContent<ViewChangeAction> = TabContent(
    part: { .page($0, $1, draw: Scene.drawViewChangeTab, click: Scene.viewChangeTarget) },
    refresh: { $0.refreshViewChangeTab() }, perform: { $0.performOnViewChange($1) },
    lines: { $0.viewChangeLines(for: $1) })

  /// In VR and Multi-Paxos, tables show the present state and can only be scrolled.
  private static let tables: TabContent<ViewChangeAction> = TabContent(
    part: { scene, region in
      ScreenPart("page", region) { scene.drawTabulations(&$0, region, scene.model.succession) }
    },
    perform: { model, action in
      guard case .move(let distance) = action else { return model.refuseRowDetails() }
      model.scrollSuccession(by: distance)
    },
    lines: { model, _ in model.succession.flatMap(\.plainLines) })
}
