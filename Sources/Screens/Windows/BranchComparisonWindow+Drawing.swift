internal import Cells
internal import Evidence
internal import Explanations
internal import Language
internal import PBFT
internal import Simulation

/// Draws the logs of two branches, one above the other.
struct BranchComparisonDrawing: Drawing {
  let scene: Scene
  /// The current branch, and then the other one.
  let sides: [ComparedBranch]

  /// The rows of a branch besides its logs: its title, the sequence numbers and its results.
  private static let extraRows: Int = 3

  /// Returns how many logs of each branch a window over `region` shows.
  func visibleLogCount(in region: Region) -> Int {
    min(max((region.rows - 2) / 2 - Self.extraRows, 1), scene.totalReplicaCount)
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region, firstReplica: Int) {
    let logCount: Int = visibleLogCount(in: region)
    let forkStep: Int = history.lastCommonStep(sides[0].moment.branch, sides[1].moment.branch)
    let keys: String =
      (history.branches.count > 2 ? "↑ ↓: branch  " : "") + "← →: step  "
      + (logCount < scene.totalReplicaCount ? "PgDn: more  " : "") + "Enter: switch  Esc: close"
    var rest: Region = scene.drawFrame(
      &buffer, region, WindowTitle("Two branches that split after step \(forkStep)"), keys: keys)
    let rowCount: Int = logCount + Self.extraRows
    let grids: [LogGridDrawing] = scenes.map { LogGridDrawing($0, width: rest.columns - 2) }
    // A single spare row goes to the legend, unless the cells spell their phases.
    let legendRows: Int = grids.allSatisfy(\.cells.spellsPhases) ? 0 : 1
    let gap: Int = rest.rows > 2 * rowCount + legendRows ? 1 : 0
    for (side, grid) in zip(sides, grids) {
      let area: Region = rest.split(top: rowCount).top.inset(horizontally: 1)
      draw(&buffer, area, side, grid, logs: firstReplica..<firstReplica + logCount)
      rest = rest.inset(top: rowCount + gap)
    }
    // The longer legend has the rarer symbols.
    let legends: [[Span]] = grids.map { $0.legendLine(width: rest.columns - 2) }
    scene.putLines(
      &buffer, [legends.max { $0.columns < $1.columns } ?? []], in: rest.inset(horizontally: 1))
  }

  /// A scene for each branch, in which a letter means the same request on both.
  private var scenes: [Scene] {
    var labels: DigestList = sides[0].history.world.requestLabels
    let otherLabels: DigestList = sides[1].history.world.requestLabels
    for digest in otherLabels { labels.insert(digest) }
    return sides.map {
      let branchScene = Scene(
        scene, highlightsSelectedReplica: false, showing: ($0.history, MessageDiagramLog(), nil),
        requestLabels: labels)
      branchScene.prepareForLogsAlone()
      return branchScene
    }
  }

  private func draw(
    _ buffer: inout CellBuffer, _ region: Region, _ side: ComparedBranch, _ grid: LogGridDrawing,
    logs indices: Range<Int>
  ) {
    let logs: [ReplicaLog] = grid.scene.logGrid.logs.filter { indices.contains($0.id.index) }
    let facts = LogFactLayout(grid, logs: logs, width: region.columns)
    scene.putLines(&buffer, [title(of: side, width: region.columns)], in: region)
    grid.screenPart(region.inset(top: 1, bottom: 1), logs: logs, facts: facts).draw(&buffer)
    scene.putLines(&buffer, [results(in: grid.scene)], in: region.split(bottom: 1).bottom)
  }

  /// Names a branch and sums it up as the Timeline tab does.
  private func title(of side: ComparedBranch, width: Int) -> [Span] {
    let summary = BranchSummary(side.history.world)
    let isCurrent: Bool = side.moment.branch == history.branch
    let name: String = scene.title(ofBranch: side.moment.branch).truncated(
      toColumns: width / 2, ellipsis: text(glyphs.ellipsis))
    let step: String = "  step \(side.moment.step)"
    let state: String = formatter.summary(summary)
    let texts: [String] = [
      "\(step) (\(summary.time.roundedSecondsText) s): \(state)", "\(step): \(state)", "  " + state,
    ]
    return [
      Span(name, isCurrent ? Style(.focus) : .plain.bold),
      Span(firstFitting(width - name.columns, texts), summary.violationCount > 0 ? .fault : .plain),
    ]
  }

  /// Returns what the clients have got, and the stored values, each with the replicas that hold it.
  private func results(in scene: Scene) -> [Span] {
    let clients: [[Span]] = scene.world.clients.filter {
      $0.outstandingRequest != nil || $0.lastAcceptedReply != nil
    }
    .map { ClusterDrawing(scene: scene).clientLine($0, isLong: $0.outstandingRequest == nil) }
    let running: [ReplicaID] = scene.world.machines.filter { !scene.world.isCrashed($0) }
    let values: [Span] = running.map { scene.valuesLabel($0, width: 24) }
    let stores: [[Span]] = values.uniqued().map { value in
      let holders: [String] = zip(running, values).filter { $1 == value }.map { "\($0.0)" }
      return holders.count == running.count
        ? [value] : [value, Span(" at " + holders.joined(separator: " "))]
    }
    return Array((stores + clients).joined(separator: [ReplicaFactList.gap]))
  }
}
