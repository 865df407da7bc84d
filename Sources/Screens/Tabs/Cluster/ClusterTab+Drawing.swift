internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the Cluster tab: the logs, and below them the diagram or a row for the clients.
struct ClusterDrawing: Drawing {
  let scene: Scene

  var offersDiagram: Bool { ClusterLayout.offersDiagram(BodyLayout(scene).tabContent, scene) }

  func parts(_ bodyLayout: BodyLayout) -> [ScreenPart] {
    let layout: ClusterLayout = ClusterLayout(bodyLayout.tabContent, scene)
    var parts: [ScreenPart] = partsAboveDiagram(layout)
    if !layout.diagramRegion.isEmpty { parts += diagramParts(layout.diagramRegion) }
    return parts + InFlightListDrawing(scene: scene).parts(bodyLayout)
  }

  /// Returns the logs with their facts and legend, and any row of the clients.
  func partsAboveDiagram(_ layout: ClusterLayout) -> [ScreenPart] {
    let parts: [ScreenPart] =
      layout.logs.gridParts(layout.gridRegions) + [
        layout.logs.factsPart(layout.factsRegion),
        layout.logs.legendPart(layout.legendRegion, keyHints: keyHints(layout)),
      ]
    let clients: Region = layout.clientsRegion
    guard !clients.isEmpty else { return parts }
    return parts + [
      ScreenPart("clients", clients, hitTest: { client(at: $0, clients).map(ClickTarget.client) }) {
        drawClients(&$0, clients)
      }
    ]
  }

  /// Returns the wordings of each hint for the legend, longest first.
  private func keyHints(_ layout: ClusterLayout) -> [[String]] {
    // The footer has the keys of an outcome, and a lecture's audience has no keys.
    guard scene.tab == .cluster, scene.openOutcome == nil, !scene.hasAudience, !scene.followsScript
    else { return [] }
    var hints: [[String]] = []
    if layout.fitsDiagram, let key = label(of: .swapDiagram) {
      let name: String = layout.diagramRegion.isEmpty ? "the diagram" : "taller logs"
      hints.append(["press \(key) for \(name)"])
    }
    if let key = label(of: .moveInLog(1)) { hints.append(["press \(key) to select a cell"]) }
    return hints
  }

  private func label(of action: ClusterAction) -> String? {
    let keys: [Key] = scene.keys.binding(.onTab(action))?.keys ?? []
    return keys.isEmpty ? nil : scene.keyLabel(.onTab(action))
  }
}
