internal import Cells

extension Page {
  package static var cluster: Page { Page(ClusterEntry.self) }
}

/// Every replica with its phases and its log.
enum ClusterEntry: PageEntry {
  static let title = "Cluster"
  static let purpose = "every replica with its phases, its timer and its log"

  static let keys: [KeyEntry] = [
    key(
      [.character("/")], "/", ClusterAction.swapPicture, "swap",
      "on a large screen: the diagram below the cards, or the network"
    ).optional
  ]

  static func parts(_ scene: Scene, _ strip: Strip) -> [PicturePart] { scene.clusterParts(strip) }

  static func legend(_ scene: Scene) -> [LegendChapter] { scene.clusterLegend }

  static func turnWheel(
    _ model: inout Model, by distance: Int, at position: Position, _ strip: Strip
  ) -> Bool {
    model.turnWheelOnCluster(by: distance, at: position, strip)
    return true
  }

  static func settle(_ model: inout Model) { model.settleLogScroll() }
}
