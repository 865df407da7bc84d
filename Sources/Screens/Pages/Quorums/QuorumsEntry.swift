internal import Cells
internal import Simulation

extension Page {
  package static var quorums: Page { Page(QuorumsEntry.self) }
}

/// The votes for one sequence number at each replica.
enum QuorumsEntry: PageEntry {
  static let title = "Quorums"
  static let purpose =
    "the votes that each replica holds for a number, what is missing, and the cost"
  static let isOfPBFT = true

  static let keys: [KeyEntry] = [
    key(
      [.up], "↑", QuorumsAction.move(-1), "number", "the previous sequence number"),
    key(
      [.down, .character("j")], "↓ j", QuorumsAction.move(1), "number",
      "the next sequence number; after the last one: follows the number in progress",
      rank: 10),
    key(
      [.enter], "Enter", QuorumsAction.why, "why",
      "why the number has come this far, or no further, at the focused replica", rank: 12),
    key(
      [.character("/")], "/", QuorumsAction.nextLamp, "lamp",
      "explains the next lamp of the focused replica; after the last one: what it lacks",
      rank: 11),
  ]

  static func parts(_ scene: Scene, _ strip: Strip) -> [PicturePart] {
    if !scene.world.supports(.certificates) {
      return [
        PicturePart("page", strip.above) {
          scene.drawTabulations(&$0, strip.above, scene.model.tallies)
        }
      ]
    }
    return [.page(scene, strip.above, draw: Scene.drawQuorumsPage, click: Scene.quorumsTarget)]
  }

  static func settle(_ model: inout Model) {
    if model.world.supports(.certificates) { model.settleQuorums() }
  }
}
