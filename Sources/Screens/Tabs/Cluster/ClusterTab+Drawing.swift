internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// The regions of the Cluster tab; a part that is not shown has no rows.
struct ClusterLayout {
  /// The region that holds all the replicas.
  let replicas: Region
  /// The region of each replica's card (its bordered box); empty if the replicas are shown as table
  /// rows.
  let cards: [Region]
  let clients: Region
  /// The region for the network, the diagram, or both.
  let figures: Region

  init(_ region: Region, count: Int, hasFigures: Bool) {
    let perRow: Int = max(region.columns / (count <= 5 ? ReplicaCard.minimumSize.columns : 20), 1)
    let cardRows: Int = (count + perRow - 1) / perRow
    let hasCards: Bool = cardRows * ReplicaCard.minimumSize.rows < region.rows
    let preferredRows: Int =
      hasCards ? max(cardRows * 12, min(max(region.rows / 2, 15), region.rows - 13)) : count + 1
    let (top, bottom): (Region, Region) = region.split(
      top: hasFigures && region.rows - preferredRows > 10 ? preferredRows + 1 : .max)
    figures = bottom
    // Omit the clients' row if that lets every replica have a whole row.
    (clients, replicas) = top.split(bottom: !hasCards && top.rows == count + 1 ? 0 : 1)
    cards =
      hasCards
      ? Array(
        replicas.rows(cardRows).flatMap { $0.columns((count + cardRows - 1) / cardRows) }.prefix(
          count)) : []
  }
}

/// Draws the Cluster tab: a card or row for each replica, the clients, and on a large screen the
/// network or the diagram.
struct ClusterDrawing: Drawing {
  let scene: Scene
  var logScroll: LogScroll?

  func clusterLayout(_ region: Region) -> ClusterLayout {
    ClusterLayout(region, count: scene.machineCount, hasFigures: display.fitsNetworkOrDiagram)
  }

  func parts(_ bodyLayout: BodyLayout) -> [ScreenPart] {
    if display.isBig, !(display.isZoomed && scene.cursor.focus == .messages) {
      return largeDisplayParts(bodyLayout.tabContent)
        + InFlightDrawing(scene: scene).parts(bodyLayout)
    }
    if display.isZoomed { return zoomParts(bodyLayout.tabContent) }
    let layout: ClusterLayout = clusterLayout(bodyLayout.tabContent)
    let replicas: [ScreenPart] =
      layout.cards.isEmpty
      ? replicaRowParts(layout.replicas, scene.focusedSequence)
      : cards(in: layout.cards).map { card in
        ScreenPart("\(card.id)", card.region, click: { target(at: $0, in: card) }) {
          draw(&$0, card)
        }
      }
    return replicas + [
      ScreenPart("clients", layout.clients) { drawClients(&$0, layout.clients) }
    ]
      + figureParts(layout.figures) + InFlightDrawing(scene: scene).parts(bodyLayout)
  }

  private func figureParts(_ region: Region) -> [ScreenPart] {
    guard region.rows > 0 else { return [] }
    let (network, diagram) = (NetworkDrawing(scene: scene), DiagramDrawing(scene: scene))
    guard display.fitsNetworkAndDiagram else {
      return [
        display.prefersDiagram
          ? diagram.part("diagram", region) : network.part("network", region)
      ]
    }
    let halves: [Region] = region.columns(2, gap: 2)
    return [network.part("network", halves[0]), diagram.part("diagram", halves[1])]
  }
}

/// Draws the replicas as table rows when there is no space for a box each.
///
/// A short screen gets several tables side by side.
extension ClusterDrawing {
  func replicaRowParts(_ region: Region, _ n: SequenceNumber) -> [ScreenPart] {
    let ids: [ReplicaID] = world.machines
    let height: Int = max(region.rows - 1, 1)
    let blocks: [Region] = region.inset(horizontally: 1).columns(
      (ids.count + height - 1) / height, gap: 1)
    let perBlock: Int = (ids.count + blocks.count - 1) / blocks.count
    let table: Table = replicaTable(n, width: blocks.last?.columns ?? 0)
    return blocks.map { block in
      ScreenPart("heading", block.row(0)) { scene.put(&$0, [table.heading], in: block.row(0)) }
    }
      + ids.map { id in
        let row: Region = blocks[id.index / perBlock].row(1 + id.index % perBlock)
        return ScreenPart("\(id)", row, click: { _ in .replica(id) }) {
          scene.put(&$0, [table.row(id.index)], in: row)
        }
      }
  }

  private func replicaTable(_ n: SequenceNumber, width: Int) -> Table {
    func column(_ heading: String, spare: Int = 0, _ cell: (ReplicaID) -> Span) -> Table.Column {
      let cells: [Span] = world.machines.map {
        world.isCrashed($0) ? Span(cell($0).text, Style(.frame)) : cell($0)
      }
      return Table.Column(heading: heading, cells: cells, dropPriority: spare)
    }
    let progress: [SequenceProgress] = world.machines.map { world.progress(of: n, at: $0) }
    let equivocatedLabels: [String] = world.machines.map {
      scene.equivocation(at: n, by: $0).map { scene.requestLabel($0.digest) }.joined(
        separator: " and ")
    }
    let isWide: Bool = width >= 56
    return Table(
      [
        Table.Column(
          heading: isWide ? "replica" : "",
          cells: world.machines.map { scene.nameLabel($0, width: isWide ? 17 : 5) }),
        column("", spare: 3) { scene.viewLabel($0, width: 10) },
        column("") {
          equivocatedLabels[$0.index].isEmpty
            ? scene.badge(progress[$0.index], padded: width >= 30) : ""
        },
        column("seq \(n.number)", spare: 1) {
          equivocatedLabels[$0.index].isEmpty
            ? scene.phaseLabel(progress[$0.index], width: isWide ? 16 : 12)
            : Span("sent " + equivocatedLabels[$0.index], .fault)
        },
        column("votes", spare: 2) { scene.quorumLabel(n, at: $0, width: isWide ? 18 : 5) },
        column("timer", spare: 4) { scene.timerBar($0, width: 10) },
        column("watermarks", spare: 6) { scene.watermarkLine($0, width: 0).first ?? "" },
        column("side") { id in
          scene.partitionSide(of: id).map { Span("\($0 + 1)", scene.style(ofSide: $0)) } ?? ""
        },
        column("links", spare: 5) { id in
          scene.partitionSide(of: id) == nil
            ? scene.linkLabel(id, width: 14).first ?? ""
            : Span(scene.customTimeoutText(of: id) ?? "", Style(.notice, .bold))
        },
      ], width: width)
  }
}

/// Draws the row below the replicas, with each client's request or result and a count of the
/// messages in flight.
extension ClusterDrawing {
  func drawClients(_ buffer: inout CellBuffer, _ region: Region) {
    let row: Region = region.inset(horizontally: 1)
    guard row.rows > 0 else { return }
    let active: [Client] =
      world.clients.filter { $0.outstanding != nil }
      + world.clients.filter { $0.outstanding == nil && $0.accepted != nil }
    func line(_ count: Int, isLong: Bool) -> [Span] {
      let visibleClients: [Client] = active.prefix(count).sorted { $0.id < $1.id }
      return visibleClients.map {
        [Span("\($0.id) ", Style(.client, .bold))] + clientState($0, isLong: isLong)
      }.joined(separator: ["   "])
        + (count < active.count ? [Span("   +\(active.count - count) more", .quiet)] : [])
    }
    let clients: [Span] = fitting(
      row.columns - 24,
      [line(active.count, isLong: true)]
        + (0...active.count).reversed().map { line($0, isLong: false) })
    scene.put(&buffer, [clients], in: row)
    guard !scene.inFlight.isEmpty else { return }
    let inFlightKinds: [Message.Kind] = scene.inFlight.map(\.message.kind)
    let kindCounts: [[Span]] = inFlightKinds.uniqued().map { kind in
      [Span("\(inFlightKinds.count { $0 == kind }) \(kind.rawValue)", Style(Role(kind)))]
    }
    let suffix: [Span] = [Span(" in flight", .quiet)]
    buffer.put(
      fitting(
        row.columns - clients.columns - 3,
        [
          kindCounts.joined(separator: [", "]) + suffix,
          [Span("\(scene.inFlight.count) messages", .quiet)] + suffix,
          [Span("\(scene.inFlight.count)", .quiet)] + suffix, [],
        ]),
      endingAt: row.endX, y: row.y)
  }

  func clientState(_ client: Client, isLong: Bool) -> [Span] {
    guard let request = client.outstanding else {
      return [
        Span(isLong ? "got the result \"\(client.accepted?.result ?? "")\" " : "", Style(.client)),
        Span(text(glyphs.done), .done),
      ]
    }
    return (world.proposal(of: request).map { [scene.badge($0), " "] } ?? [])
      + [
        Span(isLong ? "\(request.operation.text), " : "", Style(.client)),
        scene.voteLabel(
          world.replyVotes(at: client), width: .max, name: client.isReading ? "read replies" : nil),
        Span(world.hasOnlyDigests(at: client) ? " digests only" : "", Style(.notice)),
        Span(client.queue.isEmpty ? "" : " +\(client.queue.count) queued", .quiet),
      ]
  }
}
