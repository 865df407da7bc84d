internal import Cells
internal import Explanations
internal import Simulation

extension Page {
  package static var network: Page { Page(NetworkEntry.self) }
}

/// Replicas and clients as nodes, with the messages on the links between them.
enum NetworkEntry: PageEntry {
  static let title: String = "Network"
  static let purpose: String = "the links and the current position of every message"

  static let keys: [KeyEntry] = [
    key(
      [.character("/")], "/", NetworkAction.moveLink(1), "link",
      "select the next link; then d delays it, x cuts it, w holds its messages back and r heals it"
    ).optional,
    key(
      [.character("\\")], "\\", NetworkAction.moveLink(-1), "link back", "select the previous link"
    ).optional,
  ]

  static let words: [PageWord] = [
    PageWord("network", "list the faulty links and the messages in flight") { model, rest in
      guard rest.isEmpty else { return nil }
      let scene: Scene = Scene(model.plain)
      return (scene.net.sentences.isEmpty ? ["all links work"] : scene.net.sentences)
        + (scene.inFlight.isEmpty
          ? ["no message is in flight"] : scene.inFlight.map(scene.description))
    }
  ]

  static func parts(_ scene: Scene, _ strip: Strip) -> [PicturePart] {
    [scene.networkPart("page", strip.rest)] + scene.trafficParts(strip)
  }

  static func leave(_ model: inout Model) -> Bool {
    guard model.link != nil || model.focus == .messages else { return false }
    (model.link, model.focus) = (nil, .replicas)
    return true
  }

  static func settle(_ model: inout Model) {
    if model.page != .network { model.link = nil }
  }
}
