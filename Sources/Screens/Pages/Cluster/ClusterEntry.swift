internal import Cells

extension Tab {
  package static var cluster: Tab { Tab(ClusterTab.self) }
}

/// The Cluster tab: every replica with its phases and its log.
enum ClusterTab: TabDefinition {
  static let title = "Cluster"
  static let purpose = "each replica's phases, timer and log"

  static let keys: [KeyBinding] = [
    key(
      [.character("/")], "/", ClusterAction.swapPicture, "swap",
      "switch between the diagram and the network below the replicas (large screens only)"
    ).optional
  ]

  static func parts(_ scene: Scene, _ bodyLayout: BodyLayout) -> [ScreenPart] {
    scene.clusterParts(bodyLayout)
  }

  static func legend(_ scene: Scene) -> [LegendChapter] { scene.clusterLegend }

  static func handleWheel(
    _ model: inout Model, by distance: Int, at position: Position, _ bodyLayout: BodyLayout
  ) -> Bool {
    model.scrollClusterLog(by: distance, at: position, bodyLayout)
    return true
  }

  static func refresh(_ model: inout Model) { model.refreshLogScroll() }
}
