internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// What the Cluster tab does with the rows that logs of one line leave free.
enum ClusterPicture: Sendable {
  case diagram, tallLogs
}

/// The screen regions of the Cluster tab; the region of a hidden part is empty.
///
/// In free play, they depend only on the screen, the number of replicas and the user's choice.
struct ClusterLayout {
  private(set) var logs: LogsDrawing
  /// The log grid, split into several only if there are more replicas than rows.
  ///
  /// A stop that has no room for two grids has none.
  private(set) var gridRegions: [Region] = []
  /// The rows for the facts that a lesson points at, and that have no room beside the logs.
  private(set) var factsRegion: Region = Region(size: .zero)
  /// The row for the legend, or for the facts about the selected replica.
  private(set) var legendRegion: Region = Region(size: .zero)
  private(set) var clientsRegion: Region = Region(size: .zero)
  private(set) var diagramRegion: Region = Region(size: .zero)
  /// Whether there is room for the diagram, whether it is shown or not.
  let fitsDiagram: Bool

  private let scene: Scene
  /// The rows that no part has taken yet.
  private var rest: Region

  /// On a narrower screen, free play prefers taller logs to a diagram with short labels.
  private static let leastDiagramColumns: Int = 76

  init(_ region: Region, _ scene: Scene) {
    self.scene = scene
    rest = region
    let sizes = RowSizes(scene, rows: region.rows)
    let count = scene.totalReplicaCount
    fitsDiagram = Self.fitsDiagram(region, scene)
    let picture = Self.picture(region, scene)
    let size = picture == .diagram ? sizes.aboveDiagram : sizes.alone
    logs = LogsDrawing(scene, width: region.columns, size: size)
    let pointed = scene.pointedItems
    // The picture of two quorums is the subject of its stop.
    let wantsDiagram =
      picture == .diagram && (scene.pointedOverlap == nil || pointed.includesArrow)
    let extraRows =
      logs.factRowCount + (pointed.includesUndrawnMessage ? 1 : 0)
      + (pointed.includes(.cluster(.legend)) ? 1 : 0)
    // A stop sets its parts apart, as far as all the lesson's stops have the rows for it.
    let gapCount = scene.followsScript ? sizes.spareRows(below: size) - 1 : 0
    if gapCount >= 2 { _ = take(1) }
    if wantsDiagram, sizes.fitsDiagram(rows: rest.rows - extraRows, below: size) {
      placeLogs(leaving: count + 2)
      if pointed.includesUndrawnMessage { clientsRegion = take(1) }
      if gapCount >= 1, rest.rows > sizes.usualDiagramRows + 1 { _ = take(1) }
      diagramRegion = rest
    } else if wantsDiagram, Self.splitsLogsForDiagram(region, scene) {
      splitLogs(into: 2)
      diagramRegion = rest
    } else {
      let neededRows = pointed.includesClientOrMessage ? 1 : 0
      if size.gridRows(logCount: count) + logs.factRowCount + neededRows > rest.rows {
        logs = LogsDrawing(scene, width: region.columns, size: .oneLine)
      }
      placeLogs(leaving: neededRows)
      clientsRegion = take(max(neededRows, sizes.usualClientRows))
    }
  }

  /// Returns whether the diagram is shown, unless a stop needs its rows; this lays nothing out.
  static func offersDiagram(_ region: Region, _ scene: Scene) -> Bool {
    picture(region, scene) == .diagram && fitsDiagram(region, scene)
  }

  private static func picture(_ region: Region, _ scene: Scene) -> ClusterPicture {
    let isWide = region.columns >= leastDiagramColumns || scene.followsScript
    return scene.display.chosenPicture ?? (isWide && !scene.omits(.diagram) ? .diagram : .tallLogs)
  }

  private static func fitsDiagram(_ region: Region, _ scene: Scene) -> Bool {
    RowSizes(scene, rows: region.rows).fitsDiagram(rows: region.rows)
      || splitsLogsForDiagram(region, scene)
  }

  /// An exercise keeps its diagram above the goals, even if the logs must then go side by side.
  private static func splitsLogsForDiagram(_ region: Region, _ scene: Scene) -> Bool {
    let count = scene.totalReplicaCount
    return scene.isSolvingExercise && !scene.followsScript && region.columns >= leastDiagramColumns
      && region.rows - (count + 1) >= 1 + (count + 1) / 2
  }

  private mutating func take(_ rows: Int) -> Region {
    let (top, below): (Region, Region) = rest.split(top: rows)
    rest = below
    return top
  }

  private mutating func splitLogs(into gridCount: Int) {
    let logsPerGrid = (scene.totalReplicaCount + gridCount - 1) / gridCount
    gridRegions = take(1 + logsPerGrid).columns(gridCount)
    logs = LogsDrawing(scene, width: gridRegions[gridCount - 1].columns)
  }

  /// Places the logs, their facts and, unless it needs one of the rows to leave, their legend.
  private mutating func placeLogs(leaving rows: Int) {
    let count = scene.totalReplicaCount
    let size = logs.grid.size
    if size.gridRows(logCount: count) <= rest.rows {
      gridRegions = [take(size.gridRows(logCount: count))]
    } else if scene.isAtOutcome || scene.followsScript,
      let folded = LogRows(scene, atMost: rest.rows - (scene.followsScript ? 1 : 2))
    {
      // The run is at rest, so folded logs do not change their places from step to step.
      logs = LogsDrawing(scene, width: rest.columns, rows: folded)
      gridRegions = [take(1 + folded.logs.count)]
    } else if !scene.followsScript || rest.rows - 2 >= (count + 1) / 2 {
      let logsPerGrid = max(rest.rows - 2, 1)
      splitLogs(into: (count + logsPerGrid - 1) / logsPerGrid)
    }
    factsRegion = take(logs.factRowCount)
    let isRequested = scene.showsFactsOfSelection || scene.pointedItems.includes(.cluster(.legend))
    guard isRequested || scene.showsLogLegend && rest.rows > rows else { return }
    // On a large screen, a gap keeps the legend's colours apart from the last replica's cells.
    if size.pitch > 2, scene.display.isLarge, rest.rows > 2 * count + 3 { _ = take(1) }
    // The diagram can do without a row for its headings.
    legendRegion = take(rest.rows >= rows ? 1 : 0)
  }
}

/// Chooses the height of the logs.
private struct RowSizes {
  private let scene: Scene
  private let count: Int
  /// The rows for the logs and what is below them.
  ///
  /// A lesson's longer captions do not count, so that the logs have one height at all its stops.
  private let usualRows: Int

  init(_ scene: Scene, rows: Int) {
    self.scene = scene
    count = scene.totalReplicaCount
    let legendRows = scene.showsLogLegend && !scene.followsScript ? 1 : 0
    usualRows =
      (scene.followsScript ? scene.bodyRegion.rows - BodyLayout.maxProseRows : rows) - legendRows
  }

  /// A heading, a client, and two rows for each replica, the last of which takes the caption.
  var usualDiagramRows: Int { 2 * count + 2 }

  /// Without a diagram, free play has a row for the clients, except in big mode.
  var usualClientRows: Int { scene.followsScript || scene.display.isBigMode ? 0 : 1 }

  /// The diagram needs one row for a client, and one for each replica.
  func fitsDiagram(rows: Int, below size: LogRowSize = .oneLine) -> Bool {
    rows - size.gridRows(logCount: count) >= count + 1
  }

  func spareRows(below size: LogRowSize) -> Int {
    usualRows - size.gridRows(logCount: count) - usualDiagramRows
  }

  var alone: LogRowSize {
    // A stop may need a row for the facts about each replica.
    let rows = scene.followsScript ? min(count, 4) : usualClientRows
    return largest(pitch: scene.display.isBigMode ? 6 : 4, leaving: rows)
  }

  var aboveDiagram: LogRowSize {
    guard fitsDiagram(rows: usualRows + (scene.followsScript ? 0 : 1)) else { return alone }
    guard scene.display.isLarge || scene.display.isBigMode else { return .oneLine }
    // Big mode has the diagram's caption only if a row is left over.
    let size = largest(pitch: 3, leaving: usualDiagramRows - (scene.display.isBigMode ? 1 : 0))
    // The logs grow further only once the diagram is roomy too.
    let largerSize =
      scene.display.isBigMode
      ? largest(pitch: 6, leaving: 3 * count + 2) : largest(pitch: 4, leaving: 5 * count + 4)
    return largerSize.pitch > size.pitch ? largerSize : size
  }

  private func largest(pitch: Int, leaving rows: Int) -> LogRowSize {
    LogRowSize.largest(logCount: count, rows: usualRows - rows, maxPitch: pitch)
  }
}
