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
  private let clientCount, firstClientRow, firstReplicaRow: Int

  /// Places the replicas below `clientRows` clients, however many the diagram has.
  init(
    _ region: Region, _ diagram: MessageDiagram, clientRows: Int, nameWidth: Int,
    selected: ReplicaID
  ) {
    let clients: [Principal] = diagram.clients
    let replicaCount: Int = diagram.nodes.count - clients.count
    let (top, body): (Region, Region) = region.split(
      top: region.rows > min(clientRows, 1) + replicaCount || nameWidth > 6 ? 1 : 0)
    headingRegion = top.inset(left: nameWidth)
    (namesRegion, plotRegion) = body.split(left: nameWidth)
    let lastClientRow: Int = max(min(clientRows, body.rows - replicaCount) - 1, 0)
    // If the name column is wide enough, leave one extra row at the bottom for the last replica's
    // phase label.
    let spacedRows: Int = body.rows - lastClientRow - (nameWidth > 6 ? 2 : 1)
    rowSpacing = min(max(spacedRows / max(replicaCount - (clientRows == 0 ? 1 : 0), 1), 1), 8)
    firstReplicaRow = clientRows == 0 ? 0 : min(lastClientRow + rowSpacing, body.rows)
    clientCount = min(clients.count, firstReplicaRow)
    firstClientRow = max(lastClientRow + 1 - clientCount, 0)
    var replicas: [Principal] = Array(
      diagram.nodes.dropFirst(clients.count).prefix(body.rows - firstReplicaRow))
    if !replicas.isEmpty, !replicas.contains(.replica(selected)) {
      replicas[replicas.count - 1] = .replica(selected)
    }
    nodes = clients.prefix(clientCount) + replicas
  }

  func x(_ position: Double) -> Int {
    plotRegion.x + Int((position * Double(max(plotRegion.columns - 1, 0))).rounded())
  }

  func y(_ node: Principal) -> Int? {
    nodes.firstIndex(of: node).map {
      plotRegion.y
        + ($0 < clientCount
          ? firstClientRow + $0 : firstReplicaRow + ($0 - clientCount) * rowSpacing)
    }
  }
}

extension MessageDiagram {
  var clients: [Principal] { nodes.filter { if case .client = $0 { true } else { false } } }
}

extension DiagramDrawing {
  /// Returns the rows for the clients; outside lessons a fixed number, so that no replica moves.
  func clientRowCount(_ diagram: MessageDiagram) -> Int {
    scene.isInLesson ? diagram.clients.count : min(world.clients.count, max(settings.batchSize, 2))
  }
}
