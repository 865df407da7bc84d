internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What the Cluster tab shows below the logs.
enum ClusterPicture: Sendable {
  case diagram, cards, network
  /// Where the diagram does not fit, the logs take its room.
  case logsAlone
}

/// The screen regions of the Cluster tab; the region of a hidden part is empty.
///
/// Outside lessons, they depend only on the screen, the number of replicas and the user's choice.
struct ClusterLayout {
  /// The log grid, split into several only if there are more replicas than rows.
  private(set) var gridRegions: [Region] = []
  /// The rows of the grid if equal logs are folded.
  private(set) var foldedLogs: LogRows?
  private(set) var rowSize: LogRowSize = .oneLine
  private(set) var legendRegion: Region = Region(size: .zero)
  /// The region of the cards or, if they do not fit, of a table of the replicas.
  private(set) var replicasRegion: Region = Region(size: .zero)
  private(set) var hasCards: Bool = false
  private(set) var clientsRegion: Region = Region(size: .zero)
  private(set) var diagramRegion: Region = Region(size: .zero)
  private(set) var networkRegion: Region = Region(size: .zero)

  /// The pictures that `/` cycles through; the first is the default.
  private let offeredPictures: [ClusterPicture]
  private var picture: ClusterPicture
  private let count: Int
  /// The rows that no part has taken yet.
  private var rest: Region

  /// How the cards are arranged, and the heights of one card.
  struct Cards {
    let rowCount: Int
    let minimumHeight: Int
    /// The height that the cards get before the logs get tall rows.
    let usefulHeight: Int
  }

  private static let leastDiagramColumns: Int = 76
  private static let leastNetworkRows: Int = 10

  var nextPicture: ClusterPicture {
    let index: Int = offeredPictures.firstIndex(of: picture) ?? 0
    return offeredPictures[(index + 1) % offeredPictures.count]
  }

  init(_ region: Region, _ scene: Scene, cards: () -> Cards) {
    count = scene.totalReplicaCount
    rest = region
    offeredPictures = Self.offeredPictures(region, scene)
    let choice: ClusterPicture? = offeredPictures.first { $0 == scene.display.chosenPicture }
    picture = choice ?? offeredPictures[0]
    let usualSize: LogRowSize = usualRowSize(scene)
    if choice == nil, Self.needsCards(scene, usualSize) {
      let keepsDiagram: Bool = scene.display.isLarge && picture == .diagram
      picture = .cards
      if keepsDiagram, placeCardsAboveDiagram(scene, cards(), usualSize) { return }
    }
    switch picture {
    case .diagram:
      placeLogs(usualSize, scene, leaving: min(rowsBelowOneLineLogs, usualDiagramRows))
      diagramRegion = rest
    case .network:
      let rows: Int = Self.leastNetworkRows + 1
      placeLogs(rowSize(atMost: usualSize, leaving: rows), scene, leaving: rows)
      clientsRegion = take(1)
      networkRegion = rest
    case .logsAlone:
      let clientRows: Int = Self.clientRows(scene)
      placeLogs(usualSize, scene, leaving: scene.pointedItems.includesClientOrMessage ? 1 : 0)
      clientsRegion = take(clientRows)
    case .cards: placeCards(scene, cards(), scene.display.isLarge ? usualSize : .oneLine)
    }
  }

  private static func offeredPictures(_ region: Region, _ scene: Scene) -> [ClusterPicture] {
    let count: Int = scene.totalReplicaCount
    let rowsBelowLogs: Int = region.rows - (count + 2)
    // The diagram needs a heading and a client. On a large screen, one row for each replica will do.
    let diagramRows: Int = scene.display.isLarge ? count + 3 : 2 * count + 1
    let fitsDiagram: Bool =
      rowsBelowLogs >= diagramRows && region.columns >= leastDiagramColumns
      && !scene.display.isBigMode
    let fitsNetwork: Bool = scene.display.isLarge && rowsBelowLogs > leastNetworkRows
    return [fitsDiagram ? .diagram : .logsAlone, .cards] + (fitsNetwork ? [.network] : [])
  }

  /// Returns whether the lesson or the `values` command asks for something that only the cards show.
  private static func needsCards(_ scene: Scene, _ size: LogRowSize) -> Bool {
    guard scene.presentation.answer == nil else { return false }
    if scene.showsValues { return true }
    let pointed: LessonHighlights = scene.pointedItems
    return !pointed.isEmpty
      && pointed.needsCards(beside: scene.logGrid.logs, showingVotes: size.isTall)
  }

  /// A heading, a client, and two rows for each replica, the last of which takes the caption.
  private var usualDiagramRows: Int { 2 * count + 2 }

  private var rowsBelowOneLineLogs: Int { rest.rows - (count + 2) }

  /// Big mode has a row for the clients only if a lesson points at it.
  private static func clientRows(_ scene: Scene) -> Int {
    scene.display.isBigMode && !scene.pointedItems.includesClientOrMessage ? 0 : 1
  }

  /// Returns the size of the logs above the default picture, which the other pictures try to keep.
  private func usualRowSize(_ scene: Scene) -> LogRowSize {
    guard offeredPictures[0] == .diagram else {
      let isBigMode: Bool = scene.display.isBigMode
      var size: LogRowSize = rowSize(
        atMost: LogRowSize(pitch: isBigMode ? 6 : 3), leaving: Self.clientRows(scene))
      size.prefersWideCells = isBigMode
      return size
    }
    guard scene.display.isLarge else { return .oneLine }
    let size: LogRowSize = rowSize(atMost: LogRowSize(pitch: 3), leaving: usualDiagramRows)
    // The logs grow further only once the diagram is roomy too.
    let largerSize: LogRowSize = rowSize(atMost: LogRowSize(pitch: 4), leaving: 5 * count + 4)
    return largerSize.pitch > size.pitch ? largerSize : size
  }

  /// Returns the largest size that leaves these rows below the logs and their legend.
  private func rowSize(atMost limit: LogRowSize, leaving rows: Int) -> LogRowSize {
    LogRowSize.largest(logCount: count, rows: rest.rows - rows - 1, maxPitch: limit.pitch)
  }

  private mutating func take(_ rows: Int) -> Region {
    let (top, below): (Region, Region) = rest.split(top: rows)
    rest = below
    return top
  }

  /// Places the logs and, unless it needs one of the rows to leave, their legend.
  private mutating func placeLogs(_ size: LogRowSize, _ scene: Scene, leaving rows: Int = 0) {
    rowSize = size
    let gridRows: Int = size.gridRows(logCount: count)
    if gridRows <= rest.rows {
      gridRegions = [take(gridRows)]
    } else if scene.openOutcome != nil, let logs = LogRows(scene, atMost: rest.rows - 2) {
      // The run is at rest, so folded logs do not change their places from step to step.
      foldedLogs = logs
      gridRegions = [take(1 + logs.logs.count)]
    } else {
      let logsPerGrid: Int = max(rest.rows - 2, 1)
      let gridCount: Int = (count + logsPerGrid - 1) / logsPerGrid
      gridRegions = take(1 + (count + gridCount - 1) / gridCount).columns(gridCount)
    }
    // On a large screen, a gap keeps the legend's colours apart from the last replica's cells.
    let hasGap: Bool = size.pitch > 2 && scene.display.isLarge && rest.rows > rows + 1
    if hasGap { rest = rest.inset(top: 1) }
    legendRegion = take(rest.rows > rows ? 1 : 0)
  }

  /// Places the cards or the table below the logs or, if both do not fit, in their place.
  private mutating func placeCards(_ scene: Scene, _ cards: Cards, _ usualSize: LogRowSize) {
    let clientRows: Int = Self.clientRows(scene)
    let listRows: Int = count + 1
    let cardRows: Int = cards.rowCount * cards.minimumHeight
    let rowsBelowLogs: Int = rest.rows - listRows - clientRows
    let needsCards: Bool =
      scene.pointedItems.includesCardOnlyItem && cardRows <= rest.rows - clientRows
    hasCards = cardRows <= rowsBelowLogs || needsCards
    let leastRows: Int = hasCards ? cardRows : listRows
    if leastRows <= rowsBelowLogs {
      let usefulRows: Int = hasCards ? cards.rowCount * cards.usefulHeight : listRows
      let size: LogRowSize = rowSize(atMost: usualSize, leaving: usefulRows + clientRows)
      placeLogs(size, scene, leaving: leastRows + clientRows)
    }
    replicasRegion = take(rest.rows - clientRows)
    clientsRegion = take(clientRows)
  }

  /// Places the logs, the cards that a lesson needs and the diagram; returns false if they do not fit.
  private mutating func placeCardsAboveDiagram(
    _ scene: Scene, _ cards: Cards, _ usualSize: LogRowSize
  ) -> Bool {
    let rowsBelowLogs: Int = rowsBelowOneLineLogs
    let cardRows: Int = cards.rowCount * cards.minimumHeight
    let fitsCards: Bool =
      cardRows + usualDiagramRows <= rowsBelowLogs || cardRows <= count + 1
      || scene.pointedItems.includesCardOnlyItem
    let rows: Int = fitsCards ? cardRows : count + 1
    guard rows + count + 2 <= rowsBelowLogs else { return false }
    hasCards = fitsCards
    let wantedRows: Int = min(rows + usualDiagramRows, rowsBelowLogs)
    placeLogs(rowSize(atMost: usualSize, leaving: wantedRows), scene, leaving: wantedRows)
    replicasRegion = take(rows)
    diagramRegion = rest
    return true
  }
}

extension Region {
  /// Divides the region into `count` boxes of about equal size, in `rowCount` rows.
  func boxes(_ count: Int, rowCount: Int) -> [Region] {
    Array(rows(rowCount).flatMap { $0.columns((count + rowCount - 1) / rowCount) }.prefix(count))
  }
}
