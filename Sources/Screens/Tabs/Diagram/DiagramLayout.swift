internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The screen positions of the lines of a diagram.
struct DiagramLayout {
  let headingRegion, namesRegion, plotRegion: Region
  /// The nodes that fit in the diagram, from top to bottom.
  let nodes: [Principal]
  /// The number of rows between the timelines of two replicas; clients are one row apart.
  let rowSpacing: Int
  private let lastClientRowOffset: Int

  init(_ region: Region, _ diagram: MessageDiagram, nameWidth: Int, selected: ReplicaID) {
    let (top, body): (Region, Region) = region.split(
      top: region.rows > diagram.nodes.count || nameWidth > 6 ? 1 : 0)
    headingRegion = top.inset(left: nameWidth)
    (namesRegion, plotRegion) = body.split(left: nameWidth)
    var visibleNodes: [Principal] = Array(diagram.nodes.prefix(body.rows))
    if !visibleNodes.isEmpty, !visibleNodes.contains(.replica(selected)) {
      visibleNodes[visibleNodes.count - 1] = .replica(selected)
    }
    nodes = visibleNodes
    lastClientRowOffset = max(
      visibleNodes.count { if case .client = $0 { true } else { false } } - 1, 0)
    // If the name column is wide enough, leave one extra row at the bottom for the last replica's
    // phase label.
    rowSpacing = min(
      max(
        (body.rows - lastClientRowOffset - (nameWidth > 6 ? 2 : 1))
          / max(visibleNodes.count - lastClientRowOffset - 1, 1), 1
      ), 8)
  }

  func x(_ position: Double) -> Int {
    plotRegion.x + Int((position * Double(max(plotRegion.columns - 1, 0))).rounded())
  }

  func y(_ node: Principal) -> Int? {
    nodes.firstIndex(of: node).map {
      plotRegion.y + min($0, lastClientRowOffset) + max($0 - lastClientRowOffset, 0) * rowSpacing
    }
  }
}
