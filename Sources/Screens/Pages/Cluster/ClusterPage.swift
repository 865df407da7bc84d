internal import Cells
internal import PBFT
internal import Simulation

/// The regions of the Cluster tab; a part that is not shown has no rows.
struct ClusterLayout {
  /// All replicas.
  let replicas: Region
  /// One for each replica; none if they get a row each.
  let cards: [Region]
  let clients: Region
  /// For the network, the diagram, or both.
  let pictures: Region

  init(_ region: Region, count: Int, hasPictures: Bool) {
    let perRow: Int = max(region.columns / (count <= 5 ? ReplicaCard.leastSize.columns : 20), 1)
    let cardRows: Int = (count + perRow - 1) / perRow
    let hasCards: Bool = cardRows * ReplicaCard.leastSize.rows < region.rows
    let wanted: Int =
      hasCards ? max(cardRows * 12, min(max(region.rows / 2, 15), region.rows - 13)) : count + 1
    let (top, bottom): (Region, Region) = region.split(
      top: hasPictures && region.rows - wanted > 10 ? wanted + 1 : .max)
    pictures = bottom
    // The clients give way if that lets every replica have a whole row.
    (clients, replicas) = top.split(bottom: !hasCards && top.rows == count + 1 ? 0 : 1)
    cards =
      hasCards
      ? Array(
        replicas.rows(cardRows).flatMap { $0.columns((count + cardRows - 1) / cardRows) }.prefix(
          count)) : []
  }
}

extension Model {
  /// Whether the Cluster tab may show the network or the diagram below the cards.
  var hasRoomForPictures: Bool { size.columns >= 100 && size.rows >= 34 && !isBig && !isZoomed }

  /// Whether they fit side by side.
  var hasRoomForBothPictures: Bool { hasRoomForPictures && size.columns >= 160 }
}

extension Scene {
  func clusterLayout(_ region: Region) -> ClusterLayout {
    ClusterLayout(region, count: machineCount, hasPictures: model.hasRoomForPictures)
  }

  func clusterParts(_ bodyLayout: BodyLayout) -> [ScreenPart] {
    if model.isBig, !(model.isZoomed && model.focus == .messages) {
      return bigParts(bodyLayout.rest)
    }
    if model.isZoomed { return zoomParts(bodyLayout.rest) }
    let places: ClusterLayout = clusterLayout(bodyLayout.rest)
    let replicas: [ScreenPart] =
      places.cards.isEmpty
      ? replicaRowParts(places.replicas, discussedSequence)
      : cards(in: places.cards).map { card in
        ScreenPart("\(card.id)", card.region, click: { $0.target(at: $1, in: card) }) {
          draw(&$0, card)
        }
      }
    return replicas + [ScreenPart("clients", places.clients) { drawClients(&$0, places.clients) }]
      + pictureParts(places.pictures) + inFlightListParts(bodyLayout)
  }

  private func pictureParts(_ region: Region) -> [ScreenPart] {
    guard region.rows > 0 else { return [] }
    guard model.hasRoomForBothPictures else {
      return [
        model.prefersDiagram ? diagramPart("diagram", region) : networkPart("network", region)
      ]
    }
    let halves: [Region] = region.columns(2, gap: 2)
    return [networkPart("network", halves[0]), diagramPart("diagram", halves[1])]
  }
}
