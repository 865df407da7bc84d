internal import Cells
internal import Explanations
internal import Simulation

/// The Network tab: replicas and clients as nodes, with the messages on the links between them.
struct NetworkTab: TabDefinition {
  var selectedLink: NodePair?

  static let title: String = "Network"
  static let shortDescription: String = "the links and the current position of every message"

  static let keys: [KeyBinding] = [
    keyBinding(
      [.character("/")], "/", NetworkAction.moveLinkSelection(1), "link",
      "select the next link, to delay, cut, hold or heal it"
    ).allowedToBeUnbound,
    keyBinding(
      [.character("\\")], "\\", NetworkAction.moveLinkSelection(-1), "link back",
      "select the previous link"
    ).allowedToBeUnbound,
  ]

  /// The commands that print this tab's contents as text when the program runs with `--plain`.
  static let plainModeCommands: [TabQuery] = [
    query("network", "list the faulty links and the messages in flight") {
      tab, context, arguments in
      guard arguments.isEmpty else { return nil }
      let scene: Scene = context.scene
      return
        (scene.network.faultDescriptions.isEmpty
        ? ["all links work"] : scene.network.faultDescriptions)
        + (scene.inFlight.isEmpty
          ? ["no message is in flight"] : scene.inFlight.map(scene.description))
    }
  ]

  static let listsMessages: Bool = true
  static func messageSelectionHint(_ keys: KeyMap) -> String { "press ↓ to select one" }

  func selection(in scene: Scene) -> SelectedItem {
    guard let selectedLink, scene.cursor.focus == .replicas else {
      return scene.selectedReplicaOrMessage
    }
    return .link(selectedLink)
  }

  mutating func clearSelection() { selectedLink = nil }

  func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [
      NetworkDrawing(scene: scene, selectedLink: selectedLink).screenPart(
        "page", bodyLayout.tabContent)
    ]
      + InFlightListDrawing(scene: scene).parts(bodyLayout)
  }

  /// Deselects the link when the user leaves this tab or moves to the list of messages.
  mutating func refresh(_ context: inout ActionContext) {
    if context.cursor.tab != .network || context.cursor.focus == .messages { selectedLink = nil }
  }
}
