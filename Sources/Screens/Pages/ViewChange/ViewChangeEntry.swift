internal import Cells
internal import Simulation

extension Page {
  package static var viewChange: Page { Page(ViewChangeEntry.self) }
}

/// How one view comes about: who asks for it, and what it takes over.
enum ViewChangeEntry: PageEntry {
  static let title = "View change"
  static let purpose = "which timers run, who asks for a view, what is proposed again and why"
  static let isOfPBFT = true

  static let keys: [KeyEntry] = [
    key(
      [.up], "↑", ViewChangeAction.move(-1), "row", "the row above"),
    key(
      [.down, .character("j")], "↓ j", ViewChangeAction.move(1), "row", "the row below", rank: 1),
    key(
      [.enter], "Enter", ViewChangeAction.open, "open",
      "opens the chosen row: a VIEW-CHANGE with its C and P, a number of O with its proofs, or what a "
        + "replica waits for; on a copy: the page Message", rank: 0),
    key(
      [.character("/")], "/", ViewChangeAction.nextView, "view",
      "the next view that anybody has asked for; after the last one: the first",
      rank: 2),
  ]

  static func parts(_ scene: Scene, _ strip: Strip) -> [PicturePart] {
    if !scene.world.supports(.certificates) {
      return [
        PicturePart("page", strip.above) {
          scene.drawTabulations(&$0, strip.above, scene.model.succession)
        }
      ]
    }
    return [
      .page(scene, strip.above, draw: Scene.drawViewChangePage, click: Scene.viewChangeTarget)
    ]
  }

  static func settle(_ model: inout Model) {
    if model.world.supports(.certificates) { model.settleViewChange() }
  }
}
