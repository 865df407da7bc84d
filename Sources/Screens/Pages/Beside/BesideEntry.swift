internal import Cells
internal import Explanations
internal import Simulation

extension Page {
  package static var beside: Page { Page(BesideEntry.self) }
}

/// The same commands at the same time in worlds of other protocols, side by side.
enum BesideEntry: PageEntry {
  static let title = "Compare"
  static let word: String = "beside"
  static let purpose = "the same scenario in PBFT, VR and Multi-Paxos, side by side"

  static let keys: [KeyEntry] = [
    key([.up], "↑", BesideAction.move(-1), "protocol", "select the protocol to the left"),
    key(
      [.down, .character("j")], "↓ j", BesideAction.move(1), "protocol",
      "select the protocol to the right",
      rank: 1),
    key(
      [.enter], "Enter", BesideAction.open, "open",
      "show the selected protocol in full (Esc: back)", rank: 0),
  ]

  static let words: [PageWord] = ["compare", "beside"].map { name in
    PageWord(
      name, name == "compare" ? "show the same scenario in each protocol" : "the same as compare"
    ) { model, rest in
      guard rest.isEmpty else { return nil }
      model.followBeside()
      return Scene(model.plain).besideColumns.flatMap(\.spoken)
    }
  }

  static func parts(_ scene: Scene, _ strip: Strip) -> [PicturePart] {
    scene.besideParts(strip)
  }

  static func leave(_ model: inout Model) -> Bool {
    guard model.beside.isOpened else { return false }
    model.beside.isOpened = false
    return true
  }

  static func settle(_ model: inout Model) {
    if model.page == .beside { model.followBeside() }
  }
}
