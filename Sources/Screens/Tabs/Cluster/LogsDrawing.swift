internal import Cells
internal import Evidence
internal import Language
internal import PBFT
internal import Simulation

/// Draws the logs of the Cluster tab, with the facts about their replicas and their legend.
struct LogsDrawing: Drawing {
  let scene: Scene
  let grid: LogGridDrawing
  private let logs: [ReplicaLog]
  private let facts: LogFactLayout

  /// `width` includes the margin at the left.
  init(_ scene: Scene, width: Int, size: LogRowSize = .oneLine, rows: LogRows? = nil) {
    self.scene = scene
    logs = rows?.logs ?? scene.logGrid.logs
    grid = LogGridDrawing(
      scene, width: width - 1, size: size, foldedNames: rows?.foldedNames ?? [:])
    facts = LogFactLayout(grid, logs: logs, width: width - 2)
  }

  /// The rows that the facts need below the logs.
  var factRowCount: Int { facts.linesBelow.count }

  /// Returns the logs, divided between the regions.
  func gridParts(_ regions: [Region]) -> [ScreenPart] {
    guard !regions.isEmpty else { return [] }
    let logsPerGrid = (logs.count + regions.count - 1) / regions.count
    return regions.enumerated().map { index, region in
      let shown = Array(logs.dropFirst(index * logsPerGrid).prefix(logsPerGrid))
      return grid.screenPart(region.inset(left: 1), logs: shown, facts: facts)
    }
  }

  func factsPart(_ region: Region) -> ScreenPart {
    ScreenPart("facts", region) {
      scene.putLines(&$0, facts.linesBelow, in: region.inset(horizontally: 1))
    }
  }

  /// Returns the line that explains the symbols or, in its place, describes the selected replica.
  ///
  /// `keyHints` has the wordings of each hint that may end the legend, longest first.
  func legendPart(_ region: Region, keyHints: [[String]] = []) -> ScreenPart {
    let row = region.inset(horizontally: 1)
    return ScreenPart("log legend", row) { buffer in
      guard !row.isEmpty else { return }
      let line =
        scene.showsFactsOfSelection
        ? ReplicaFactList(scene: scene, id: scene.replica, width: row.columns).line
        : grid.legendLine(width: row.columns, hints: keyHints)
      scene.putLines(&buffer, [line], in: row)
    }
  }
}

extension Scene {
  var showsLogLegend: Bool { shownParts.legend && !display.isBigMode }

  /// The facts would change too quickly to read during a run, and an outcome has its own subject.
  var showsFactsOfSelection: Bool {
    cursor.showsReplicaFacts && cursor.focus == .replicas && cursor.client == nil && !isRunning
      && !followsScript && !isAtOutcome
  }
}
