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
  /// The distances of the columns' borders from the left edge; empty if the columns are equal.
  private var edges: [Int] = []

  /// Places the replicas below `clientRows` clients, however many the diagram has.
  init(
    _ region: Region, _ diagram: MessageDiagram, clientRows: Int, nameWidth: Int,
    selected: ReplicaID
  ) {
    let clients: [Principal] = diagram.clients
    let replicaCount: Int = diagram.nodes.count - clients.count
    let hasHeadingRow: Bool = region.rows > min(clientRows, 1) + replicaCount
    let body: Region = region.inset(top: hasHeadingRow ? 1 : 0)
    // Without a row of their own, the headings stand on the first lane, unless the diagram is tiny.
    headingRegion = region.split(top: hasHeadingRow || nameWidth > 6 ? 1 : 0).top.inset(
      left: nameWidth)
    (namesRegion, plotRegion) = body.split(left: nameWidth)
    let lastClientRow: Int = max(min(clientRows, body.rows - replicaCount) - 1, 0)
    // If the name column is wide enough, leave one extra row at the bottom for a caption.
    let spacedRows: Int = body.rows - lastClientRow - (nameWidth > 6 ? 2 : 1)
    let spacing: Int = min(max(spacedRows / max(replicaCount - (clientRows == 0 ? 1 : 0), 1), 1), 8)
    // Two rows for each replica matter more than the gap below the clients.
    let isTight: Bool =
      spacing == 1 && nameWidth > 7 && body.rows >= 2 * replicaCount + lastClientRow
    // With room for more, the gap below the clients may likewise be one row smaller than the others.
    let lacksOneRow: Bool =
      clientRows > 0 && (2..<8).contains(spacing) && spacedRows + 1 == (spacing + 1) * replicaCount
    rowSpacing = isTight || lacksOneRow ? spacing + 1 : spacing
    firstReplicaRow = clientRows == 0 ? 0 : min(lastClientRow + spacing, body.rows)
    clientCount = min(clients.count, firstReplicaRow)
    firstClientRow = isTight ? 0 : max(lastClientRow + 1 - clientCount, 0)
    var replicas: [Principal] = Array(
      diagram.nodes.dropFirst(clients.count).prefix(body.rows - firstReplicaRow))
    if !replicas.isEmpty, !replicas.contains(.replica(selected)) {
      replicas[replicas.count - 1] = .replica(selected)
    }
    nodes = clients.prefix(clientCount) + replicas
  }

  var clientNamesRegion: Region { namesRegion.split(top: firstReplicaRow).top }
  var hasRoomForHeadings: Bool { !edges.isEmpty }

  /// Gives each column its least width, and the rest to the narrowest that can grow; if they do not fit, all stay equal.
  mutating func divide(into columns: [(width: Int, grows: Bool)]) {
    var widths: [Int] = columns.map(\.width)
    let (spare, growing): (Int, [Int]) = (
      plotRegion.columns - widths.reduce(0, +), columns.indices.filter { columns[$0].grows }
    )
    guard spare >= 0, !growing.isEmpty else { return }
    for _ in 0..<spare { widths[growing.min { widths[$0] < widths[$1] } ?? 0] += 1 }
    edges = widths.reduce(into: [0]) { $0.append($0[$0.count - 1] + $1) }
  }

  func startOfHeading(_ index: Int, width: Int) -> Int {
    plotRegion.x + (edges[index] + edges[index + 1] - width) / 2
  }

  func x(_ position: Double) -> Int {
    let last: Int = max(plotRegion.columns - 1, 0)
    guard hasRoomForHeadings else { return plotRegion.x + Int((position * Double(last)).rounded()) }
    let place: Double = position * Double(edges.count - 1)
    let index: Int = min(Int(place), edges.count - 2)
    let offset: Double = (place - Double(index)) * Double(edges[index + 1] - edges[index])
    return plotRegion.x + min(edges[index] + Int(offset.rounded()), last)
  }

  /// Returns the part of a node's row that its label takes.
  func labelRegion(_ node: Principal) -> Region {
    namesRegion.inset(right: 1).row((y(node) ?? namesRegion.endY) - namesRegion.y)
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
    scene.isInLesson ? diagram.clients.count : usualClientRowCount
  }

  var usualClientRowCount: Int { min(world.clients.count, max(settings.batchSize, 2)) }
}
