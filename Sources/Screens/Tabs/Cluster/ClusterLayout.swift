internal import Cells
internal import Language
internal import PBFT
internal import Simulation

/// The screen regions of the Cluster tab; the region of a hidden part is empty.
///
/// Outside lessons, they depend only on the screen and the number of replicas.
struct ClusterLayout {
  /// The log grid, split into several only if there are more replicas than rows.
  private(set) var gridRegions: [Region] = []
  /// The rows of the grid if equal logs are folded.
  private(set) var foldedLogs: LogRows?
  private(set) var gridRowHeight: Int = 1
  private(set) var isGridBesideTable: Bool = false
  private(set) var legendRegion: Region = Region(size: .zero)
  /// The region of the cards or, if they do not fit, of a table of the replicas.
  private(set) var replicasRegion: Region = Region(size: .zero)
  private(set) var hasCards: Bool = false
  private(set) var clientsRegion: Region = Region(size: .zero)
  /// The region for the diagram or the network below the cards.
  private(set) var diagramsRegion: Region = Region(size: .zero)

  /// Whether there is room for the cards or for the diagram, but not for both.
  private(set) var offersCardsOrDiagram: Bool = false
  /// The region of the diagram if it stands in for the cards.
  private(set) var lanesRegion: Region = Region(size: .zero)

  /// How the cards are arranged, and the heights of one card.
  struct Cards {
    let rowCount: Int
    let minimumHeight: Int
    /// The height that the cards get before the grid gets its legend.
    let usefulHeight: Int
  }

  private static let minimumDiagramRows: Int = 10
  /// The width at which the table fits beside the grid.
  private static let leastColumnsForBoth: Int = 60

  init(_ region: Region, _ scene: Scene, cards: Cards) {
    self.init(withCardsIn: region, scene, cards: cards)
    // The diagram needs a heading, a client, and two rows for each replica.
    let (grid, below): (Region, Region) = region.split(top: scene.totalReplicaCount + 1)
    let spareRows: Int = below.rows - 2 - 2 * scene.totalReplicaCount
    offersCardsOrDiagram =
      diagramsRegion.isEmpty && spareRows >= 0 && region.columns >= 76 && !scene.display.isBigMode
    guard offersCardsOrDiagram, !scene.prefersCards else { return }
    (gridRegions, gridRowHeight, isGridBesideTable, hasCards) = ([grid], 1, false, false)
    (replicasRegion, clientsRegion) = (Region(size: .zero), Region(size: .zero))
    (legendRegion, lanesRegion) = below.split(top: spareRows > 1 ? 1 : 0) as (Region, Region)
  }

  private init(withCardsIn region: Region, _ scene: Scene, cards: Cards) {
    let count: Int = scene.totalReplicaCount
    let clientRows: Int = scene.display.isBigMode ? 0 : 1
    let (listRows, cardRows): (Int, Int) = (count + 1, cards.rowCount * cards.minimumHeight)
    let freeRows: Int = region.rows - clientRows - listRows
    var rest: Region = region
    func take(_ rows: Int) -> Region {
      defer { rest = rest.inset(top: rows) }
      return rest.split(top: rows).top
    }
    let pointed: LessonHighlights = scene.pointedItems
    let needsCards: Bool = pointed.includesCardOnlyItem && cardRows <= region.rows - clientRows
    hasCards = cardRows <= freeRows || needsCards
    let fitsTableAndGrid: Bool =
      listRows <= freeRows || listRows <= region.rows && region.columns >= Self.leastColumnsForBoth
    if hasCards ? cardRows > freeRows : !fitsTableAndGrid && pointed.includesItemOutsideGrid {
      // What the lesson points at leaves no room for the grid.
      replicasRegion = take(region.rows - clientRows)
    } else if hasCards || listRows <= freeRows {
      // The grid goes above the cards or the table.
      let fullRows: Int = hasCards ? cards.rowCount * max(cards.usefulHeight, 10) : listRows
      let diagramRows: Int = scene.display.fitsNetworkOrDiagram ? Self.minimumDiagramRows : 0
      if freeRows - fullRows - diagramRows > count + 2 { gridRowHeight = 2 }
      gridRegions = [take(1 + count * gridRowHeight)]
      legendRegion = take(
        freeRows > (hasCards ? cards.rowCount * cards.usefulHeight : listRows) ? 1 : 0)
      let spareRows: Int = rest.rows - clientRows - fullRows - diagramRows
      let hasDiagrams: Bool =
        diagramRows > 0
        && fullRows + spareRows >= (hasCards ? max(cardRows, fullRows - 2) : listRows)
      replicasRegion = take(
        hasDiagrams
          ? fullRows + min(spareRows, hasCards ? max(spareRows - 12, 0) / 2 : 0)
          : rest.rows - clientRows)
    } else if listRows <= region.rows {
      // The table and the grid share their rows.
      let tableWidth: Int =
        region.columns < Self.leastColumnsForBoth
        ? 0 : min(max(region.columns - 44, 20), region.columns / 2)
      let (table, grid): (Region, Region) = take(listRows).split(left: tableWidth)
      (replicasRegion, gridRegions, isGridBesideTable) = (table, [grid], tableWidth > 0)
      legendRegion = take(freeRows > 0 ? 1 : 0)
    } else if scene.openOutcome != nil,
      let rows = LogRows(scene, atMost: region.rows - clientRows - 1)
    {
      // The run is at rest, so folded logs do not change their places from step to step.
      foldedLogs = rows
      gridRegions = [take(1 + rows.logs.count)]
      legendRegion = take(rest.rows > clientRows ? 1 : 0)
    } else {
      // Only the logs fit, in several grids side by side.
      let perGrid: Int = max(region.rows - clientRows - 1, 1)
      let gridCount: Int = (count + perGrid - 1) / perGrid
      gridRegions = take(1 + (count + gridCount - 1) / gridCount).columns(gridCount)
      legendRegion = take(rest.rows > clientRows ? 1 : 0)
    }
    clientsRegion = take(clientRows)
    if scene.display.fitsNetworkOrDiagram, rest.rows >= Self.minimumDiagramRows {
      diagramsRegion = rest
    }
  }
}

extension Region {
  /// Divides the region into `count` boxes of about equal size, in `rowCount` rows.
  func boxes(_ count: Int, rowCount: Int) -> [Region] {
    Array(rows(rowCount).flatMap { $0.columns((count + rowCount - 1) / rowCount) }.prefix(count))
  }
}
