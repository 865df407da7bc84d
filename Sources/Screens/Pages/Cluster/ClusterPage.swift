internal import Cells
internal import PBFT
internal import Simulation

/// Every replica with its phases and its log, and below them what is on its way and why.
extension Scene {
  /// The pieces of the page: the panes, the ladder where there is room, and what is on its way.
  func clusterParts(_ strip: Strip) -> [PicturePart] {
    if !world.supports(.certificates) {
      return model.isBig ? bigGuestParts(strip.rest) : guestParts(strip)
    }
    if model.isBig, !(model.isZoomed && model.focus == .messages) { return bigParts(strip.rest) }
    if model.isZoomed { return zoomParts(strip.rest) }
    let places = clusterPlaces(strip.rest)
    let panes = places.panes.compactMap { pane -> PicturePart? in
      guard let replica = world.pbft(ReplicaID(pane.index)) else { return nil }
      return PicturePart(
        "\(replica.id)", pane.region,
        click: { $0.paneTarget(at: $1, pane.region, replica) }
      ) {
        let isLast = pane.index == places.panes.last?.index
        let kept = isLast ? shownWidth(places.panes) : 0
        drawPane(&$0, pane.region, replica, keeping: kept)
        if isLast { drawShown(&$0, places.panes) }
      }
    }
    return panes + [
      PicturePart("ladder", places.ladder) { drawLadder(&$0, places.ladder) }
    ] + trafficParts(strip)
  }

  /// Which of the replicas are shown, in the lower edge of the last pane.
  func drawShown(_ buffer: inout CellBuffer, _ panes: [(index: Int, region: Region)]) {
    guard let first = panes.first, let last = panes.last, panes.count < machineCount,
      let replica = world.pbft(ReplicaID(last.index))
    else { return }
    let range = "R\(first.index)-R\(last.index)"
    let beside = foot(
      replica, last.region.columns - 2 - shownWidth(panes)
    ).columns
    let told = fitting(
      last.region.columns - 4 - beside,
      [
        " \(range) of \(machineCount), Tab ", " \(range) of \(machineCount) ",
        range,
      ])
    buffer.put(
      [Span(told, .label)], endingAt: last.region.endX - 2, y: last.region.endY - 1,
      maxWidth: last.region.columns - 4)
  }

  /// The least room that this takes.
  func shownWidth(_ panes: [(index: Int, region: Region)]) -> Int {
    guard let first = panes.first, let last = panes.last, panes.count < machineCount
    else { return 0 }
    return "R\(first.index)-R\(last.index)".columns + 2
  }

  /// The panes that can be clicked, with the indices of their replicas.
  func shownPanes(_ strip: Strip) -> [(index: Int, region: Region)] {
    if model.isBig { return bigPlaces(strip.rest).panes }
    return model.isZoomed ? [] : clusterPlaces(strip.rest).panes
  }

  /// Where the panes and the ladder are, above the strip.
  func clusterPlaces(
    _ rest: Region
  ) -> (panes: [(index: Int, region: Region)], ladder: Region) {
    let isWide = rest.rows >= 22
    let perRow = panesPerRow(rest.columns)
    let paneRows = isWide && perRow < machineCount && rest.rows >= 24 ? 2 : 1
    let ladderRows = isWide && paneRows == 1 ? max(7, rest.rows - max(15, rest.rows * 9 / 20)) : 0
    let (all, ladder) = rest.split(top: rest.rows - ladderRows)
    return (panePlaces(all, perRow: perRow, rows: paneRows), ladder)
  }

  /// How many panes stand side by side.
  private func panesPerRow(_ columns: Int) -> Int {
    min(machineCount, max(4, columns / 18))
  }

  /// Each pane with its replica's index.
  func panePlaces(
    _ region: Region, perRow: Int, rows: Int
  ) -> [(index: Int, region: Region)] {
    let shown = min(machineCount, perRow * rows)
    // The focused replica is always among those shown.
    let page = model.replica.index / shown
    let first = min(page * shown, machineCount - shown)
    var places: [(index: Int, region: Region)] = []
    for line in region.rows(rows) {
      let next = first + places.count
      let count = rows == 1 ? shown : min((shown + rows - 1) / rows, first + shown - next)
      for pane in line.columns(count) where first + places.count < machineCount {
        places.append((first + places.count, pane))
      }
    }
    return places
  }
}
