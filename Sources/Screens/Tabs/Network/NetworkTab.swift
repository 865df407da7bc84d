internal import Cells
internal import Explanations
internal import Simulation

extension Tab {
  package static var network: Tab { Tab(NetworkTab.self) }
}

/// The Network tab: replicas and clients as nodes, with the messages on the links between them.
enum NetworkTab: TabDefinition {
  static let title: String = "Network"
  static let purpose: String = "the links and the current position of every message"

  static let keys: [KeyBinding] = [
    key(
      [.character("/")], "/", NetworkAction.moveLink(1), "link",
      "select the next link; then d delays it, x cuts it, w holds its messages back and r heals it"
    ).optional,
    key(
      [.character("\\")], "\\", NetworkAction.moveLink(-1), "link back", "select the previous link"
    ).optional,
  ]

  static let queries: [TabQuery] = [
    TabQuery("network", "list the faulty links and the messages in flight") { model, rest in
      guard rest.isEmpty else { return nil }
      let scene: Scene = Scene(model.plain)
      return (scene.net.sentences.isEmpty ? ["all links work"] : scene.net.sentences)
        + (scene.inFlight.isEmpty
          ? ["no message is in flight"] : scene.inFlight.map(scene.description))
    }
  ]

  static let listsMessages: Bool = true
  static let messageHint: String = "press ↓ to select one"

  static func selection(in model: Model) -> SelectedItem {
    model.link.map(SelectedItem.link) ?? model.replicaOrListedCopy
  }

  static func clearSelection(_ model: inout Model) { model.link = nil }

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    [scene.networkPart("page", bodyLayout.rest)] + scene.inFlightListParts(bodyLayout)
  }

  static func refresh(_ model: inout Model) {
    if model.tab != .network { model.link = nil }
  }
}
