internal import Cells
internal import Evidence
internal import Explanations
internal import PBFT
internal import Simulation

/// The positions of the lanes (lifelines) of a sequence diagram, and of the times and labels beside
/// them.
struct SequenceDiagramLanes {
  /// The node of each lane; nil marks the lane shared by the clients that have no lane of their
  /// own.
  let nodes: [Principal?]
  let labelsRegion: Region
  /// The screen area of the diagram's rows, including their timestamps and labels.
  let region: Region
  /// The distance between adjacent lanes, in screen columns.
  let laneSpacing: Int
  /// The column of the first lane.
  private let firstLaneX: Int

  /// The number of screen columns reserved for the timestamp at the start of a row, including its
  /// margin.
  static let timeWidth = 7

  init(_ region: Region, replicas: [ReplicaID], clients: [ClientID]) {
    self.region = region
    let availableWidth = region.columns - Self.timeWidth
    func laneWidth(_ laneCount: Int, _ labelWidth: Int) -> Int {
      (availableWidth - labelWidth) / max(laneCount, 1)
    }
    // If the lanes are too narrow, first shrink the labels, then let clients share one lane.
    let maxLabelWidth = min(max(region.columns / 4, 18), 44)
    var (clientLaneCount, labelWidth) = (clients.count, maxLabelWidth)
    while labelWidth > 9,
      laneWidth(replicas.count + clientLaneCount, labelWidth) < min(6, 2 + labelWidth / 4)
    { labelWidth -= 1 }
    while clientLaneCount > 1, laneWidth(replicas.count + clientLaneCount, labelWidth) < 3 {
      clientLaneCount -= 1
    }
    let sharedLane: [Principal?] = clientLaneCount < clients.count ? [nil] : []
    let clientsWithOwnLane = clients.prefix(clientLaneCount - sharedLane.count).map {
      Principal?.some(.client($0))
    }
    nodes = clientsWithOwnLane + sharedLane + replicas.map { .replica($0) }
    self.laneSpacing = min(max(laneWidth(nodes.count, labelWidth), 2), 30)
    firstLaneX = region.x + Self.timeWidth + self.laneSpacing / 2
    let lanesEndX = min(region.x + Self.timeWidth + self.laneSpacing * nodes.count + 1, region.endX)
    labelsRegion = Region(
      x: lanesEndX, y: region.y, columns: region.endX - lanesEndX, rows: region.rows)
  }

  /// Returns the screen column of the lane with the given index.
  func screenColumn(ofLane lane: Int) -> Int { firstLaneX + laneSpacing * lane }

  /// Returns the index of the lane on which a replica or client is drawn.
  func lane(of principal: Principal) -> Int? {
    if let index = nodes.firstIndex(of: principal) { return index }
    if case .client = principal { return nodes.firstIndex(of: nil) }
    return nil
  }
}

extension LadderDrawing {
  func laneLayout(_ region: Region, _ diagramRows: [SequenceDiagramRow]) -> SequenceDiagramLanes {
    // Outside lessons, every client has a lane from the start, so that no lane moves.
    var clients = Set(
      world.clients.filter { !scene.isInLesson || $0.lastTimestamp.number > 0 }.map(\.id))
    for diagramRow in diagramRows {
      for case .client(let client) in [diagramRow.from].compactMap({ $0 })
        + diagramRow.recipientCopies.map(\.to)
      {
        clients.insert(client)
      }
    }
    if clients.isEmpty, let first = world.clients.first { clients = [first.id] }
    return SequenceDiagramLanes(region, replicas: world.machines, clients: clients.sorted())
  }

  private func isInactive(_ lane: Principal?, atStep step: Int) -> Bool {
    guard case .replica(let replica) = lane else { return false }
    // A replica takes no part before it joins the cluster or after it leaves.
    return world.isCrashed(replica) || !world.tookPart(replica, atStep: step)
  }

  /// Returns one screen cell of a node's lifeline.
  ///
  /// The line is dotted for a replica that is currently crashed, or that was not a cluster member
  /// at `step`. Otherwise it is dashed if one of the node's links is faulty.
  func laneCell(_ lane: Principal?, atStep step: Int) -> Cell {
    if isInactive(lane, atStep: step) { return Cell(glyphs.empty, .muted) }
    let hasFaultyLink = lane.map(scene.network.hasFaultyLink) ?? false
    return hasFaultyLink
      ? Cell(glyphs.dashedVertical, Style(.notice))
      : Cell(glyphs.lightLines.vertical, Style(.frame))
  }

  func drawLaneNames(_ buffer: inout CellBuffer, _ y: Int, _ lanes: SequenceDiagramLanes) {
    for (index, lane) in lanes.nodes.enumerated() {
      let availableWidth = max(lanes.laneSpacing - 1, 1)
      let name = firstFitting(availableWidth, laneNames(lane, lanes))
      let hasStatusChanged =
        lane.map { lane in scene.hasChanged { laneStatusFlags(lane, in: $0) } } ?? false
      let nameWidth = min(name.columns, availableWidth)
      let centringOffset = min(nameWidth, max(lane?.description.columns ?? 2, 1)) / 2
      let startX = max(
        lanes.screenColumn(ofLane: index) - centringOffset,
        lanes.screenColumn(ofLane: index) - lanes.laneSpacing / 2)
      let style: Style =
        if case .replica(let id) = lane, scene.isSelected(id) { laneStyle(lane).reverse } else {
          laneStyle(lane)
        }
      buffer.put(
        name, at: Position(x: startX, y: y),
        style: style.markedAsChanged(if: hasStatusChanged)
          .highlighted(if: lane.map(scene.highlights.includes(node:)) == true),
        maxWidth: availableWidth)
    }
  }

  /// Returns alternative headings for a lane, from longest to shortest, so that the caller can pick
  /// one that fits.
  private func laneNames(_ lane: Principal?, _ lanes: SequenceDiagramLanes) -> [String] {
    switch lane {
    case nil:
      let clientLaneCount = lanes.nodes.count { if case .client = $0 { true } else { false } }
      let activeClientCount = world.clients.count { $0.lastTimestamp.number > 0 }
      return ["others", "+\(max(activeClientCount - clientLaneCount, 1))", "+"]
    case .client(let client): return [client.description, String(client.description.prefix(1))]
    case .replica(let id):
      var statusSymbols: [String] = []
      if world.isFaulty(id) { statusSymbols.append(text(glyphs.faulty)) }
      if world.isCrashed(id) {
        statusSymbols.append(text(glyphs.crashed))
      } else if world.isLeading(id) {
        statusSymbols.append(text(glyphs.primary))
      }
      let lanePrefix = statusSymbols.last ?? "R"
      return [
        ([id.description] + statusSymbols).joined(separator: " "), "\(lanePrefix)\(id.index)",
        "\(id.index)",
        "\(id.index % 10)",
      ]
    }
  }

  private func laneStyle(_ lane: Principal?) -> Style {
    guard case .replica(let id) = lane else { return Style(.plain, .bold) }
    if world.isFaulty(id) || world.isCrashed(id) { return .fault }
    return world.isLeading(id) ? Style(.leader) : Style(.plain, .bold)
  }

  /// Returns three flags for a replica (faulty, crashed, primary), so that a change in any of them
  /// can be highlighted.
  private func laneStatusFlags(_ lane: Principal, in world: World) -> [Bool] {
    guard case .replica(let id) = lane else { return [] }
    return [world.isFaulty(id), world.isCrashed(id), world.isLeading(id)]
  }
}
