internal import Cells
internal import Evidence
internal import Explanations
internal import Simulation

/// The Compare tab: simulations of other protocols that receive the same commands at the same
/// times, side by side.
struct CompareTab: TabDefinition {
  /// One simulation per other protocol; each replays the commands of the main simulation.
  var otherProtocolSimulations: [MirroredSimulation] = []
  /// The message log of each entry in `otherProtocolSimulations`, from which its sequence diagram
  /// is drawn.
  var logs: [MessageDiagramLog] = []
  /// The index of the selected column; 0 is the main simulation, which the other tabs show.
  var selectedIndex = 0
  /// Whether the selected protocol's cluster fills the tab.
  var isExpanded = false

  static let title = "Compare"
  /// The tab's identifier in settings files.
  ///
  /// The identifier must stay the same across releases.
  static let stableName: String = "beside"
  static let shortDescription = "the same scenario in PBFT, VR and Multi-Paxos, side by side"

  static let keys: [KeyBinding] = [
    keyBinding(
      [.up], "↑", CompareAction.moveSelection(-1), "protocol", "select the protocol to the left"),
    keyBinding(
      [.down, .character("j")], "↓ j", CompareAction.moveSelection(1), "protocol",
      "select the protocol to the right",
      rank: 1),
    keyBinding(
      [.enter], "Enter", CompareAction.toggleExpanded, "open",
      "show the selected protocol in full (Esc: back)", rank: 0),
  ]

  static let plainModeCommands: [TabQuery] = ["compare", "beside"].map { name in
    query(
      name, name == "compare" ? "show the same scenario in each protocol" : "the same as compare"
    ) { tab, context, arguments in
      guard arguments.isEmpty else { return nil }
      tab.synchronise(with: context.scene)
      return CompareDrawing(scene: context.scene, tab: tab).protocolTables.flatMap(\.plainLines)
    }
  }

  func selection(in scene: Scene) -> SelectedItem { .replica(scene.replica) }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    CompareDrawing(scene: scene, tab: self).parts(bodyLayout)
  }

  mutating func handleEscape(_ context: inout ActionContext) -> Bool {
    guard isExpanded else { return false }
    isExpanded = false
    return true
  }

  mutating func refresh(_ context: inout ActionContext) {
    if context.cursor.tab == .compare { synchronise(with: context.scene) }
  }
}
