internal import Cells
internal import Explanations
internal import Simulation

extension Tab {
  package static var compare: Tab { Tab(CompareTab.self) }
}

/// The Compare tab: simulations of other protocols that receive the same commands at the same
/// times, side by side.
enum CompareTab: TabDefinition {
  static let title = "Compare"
  static let word: String = "beside"
  static let purpose = "the same scenario in PBFT, VR and Multi-Paxos, side by side"

  static let keys: [KeyBinding] = [
    key([.up], "↑", CompareAction.move(-1), "protocol", "select the protocol to the left"),
    key(
      [.down, .character("j")], "↓ j", CompareAction.move(1), "protocol",
      "select the protocol to the right",
      rank: 1),
    key(
      [.enter], "Enter", CompareAction.open, "open",
      "show the selected protocol in full (Esc: back)", rank: 0),
  ]

  static let queries: [TabQuery] = ["compare", "beside"].map { name in
    TabQuery(
      name, name == "compare" ? "show the same scenario in each protocol" : "the same as compare"
    ) { model, rest in
      guard rest.isEmpty else { return nil }
      model.synchroniseMirrors()
      return Scene(model.plain).compareTabColumns.flatMap(\.plainLines)
    }
  }

  static func selection(in model: Model) -> SelectedItem { .replica(model.replica) }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    scene.compareTabParts(bodyLayout)
  }

  static func handleEscape(_ model: inout Model) -> Bool {
    guard model.compareTab.isOpened else { return false }
    model.compareTab.isOpened = false
    return true
  }

  static func refresh(_ model: inout Model) {
    if model.tab == .compare { model.synchroniseMirrors() }
  }
}
