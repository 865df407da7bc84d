internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The window that explains the last event, and why a sequence number has or has not reached a
/// phase at the selected replica.
struct WhyWindow: Window {
  private(set) var cell: PhaseGridCell
  let showsSelectedReplica: Bool = true
  let showsCurrentStep: Bool = true

  init(cell: PhaseGridCell) { self.cell = cell }

  func requiredHistoryData(in scene: Scene) -> [HistoryLookup] { [.votes] }

  func diagnosisSubject(in scene: Scene) -> Diagnosis.Subject? {
    WhyWindowDrawing(scene: scene).diagnosisSubject(of: cell)
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    WhyWindowDrawing(scene: scene).drawWindow(
      &buffer, region, cell)
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    let drawing: WhyWindowDrawing = WhyWindowDrawing(
      scene: context.scene)
    guard
      let clickedCell = drawing.windowLayout(context.layout.tabArea, cell).cell(
        at: position, chosen: cell)
    else { return }
    (cell, context.cursor.sequence, context.cursor.focus) = (
      clickedCell, clickedCell.sequence, .replicas
    )
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    let before: PhaseGridCell = cell
    switch key {
    case .up: move(down: -1, in: context.scene)
    case .down, .character("j"): move(down: 1, in: context.scene)
    case .left: move(right: -1, in: context.scene)
    case .right: move(right: 1, in: context.scene)
    case .pageUp, .pageDown:
      let layout: WhyWindowLayout = WhyWindowDrawing(scene: context.scene).windowLayout(
        context.layout.tabArea, cell)
      let pageRows: Int = max(layout.reasonsArea.rows - 1, 1)
      cell.scrollOffset = max(
        min(
          cell.scrollOffset + (key == .pageUp ? -pageRows : pageRows),
          layout.reasonLines.count - pageRows), 0)
    case .enter:
      let wait: Wait? = diagnosisSubject(in: context.scene).flatMap {
        context.scene.diagnosis($0).completed.waits.first
      }
      if case .ends(let ending) = wait?.forecast {
        context.request(
          .command(
            .run(Duration(microseconds: ending.time.microseconds - context.world.now.microseconds)))
        )
      } else if let remedy = wait?.remedy, !remedy.isEmpty {
        for command in remedy { context.request(.command(command)) }
      } else {
        context.showError("there is no suggested command to run")
      }
    default: return false
    }
    if key != .enter, cell == before { context.showError(Self.edgeReason) }
    return true
  }

  mutating func handleWheel(by distance: Int, _ context: inout ActionContext) {
    let before = cell
    move(down: distance, in: context.scene)
    if cell == before { context.showError(Self.edgeReason) }
  }

  private static let edgeReason: String = "there is nothing further that way"

  private mutating func move(down: Int = 0, right: Int = 0, in scene: Scene) {
    let sequences: ClosedRange<Int> = scene.world.queryableSequences(at: scene.replica)
    let n: Int =
      down == 0
      ? cell.sequence.number
      : min(max((cell.sequence + down).number, sequences.lowerBound), sequences.upperBound)
    let phases: [Milestone] = Milestone.all(in: scene.settings.protocol)
    let column: Int = (phases.firstIndex(of: cell.milestone) ?? 0) + right
    cell = PhaseGridCell(SequenceNumber(n), phases[min(max(column, 0), phases.count - 1)])
  }
}

/// A cell of the grid in `WhyWindow`, which has a row for each sequence number and a column for
/// each protocol phase.
struct PhaseGridCell: Hashable, Sendable {
  var sequence: SequenceNumber
  /// The phase, such as prepared, committed or executed.
  var milestone: Milestone
  /// The scroll offset of the explanation, in rows.
  var scrollOffset = 0
  /// Whether to explain what the cluster waits for, because the cell itself is not stuck.
  var defersToCluster: Bool = false

  init(_ sequence: SequenceNumber, _ milestone: Milestone) {
    self.sequence = sequence
    self.milestone = milestone
  }

  /// Creates the cell for the next sequence number that the replica must execute, at the first
  /// phase not yet reached.
  init(for replica: ReplicaID, in world: World) {
    self.init(world.lastExecuted(of: replica).next, at: replica, in: world)
  }

  /// Creates the cell for the first phase that `sequence` has not reached at the replica.
  ///
  /// If it has reached every phase or left the log, the cell is the one for `executed`.
  init(_ sequence: SequenceNumber, at replica: ReplicaID, in world: World) {
    let phases = Milestone.all(in: world.settings.protocol)
    let firstUnreachedPhase = phases.first { !world.hasReached($0, sequence, at: replica) }
    let hasLeftLog: Bool =
      sequence <= world.lastExecuted(of: replica) && world.digest(at: sequence, of: replica) == nil
    self.init(sequence, hasLeftLog ? .executed : firstUnreachedPhase ?? .executed)
  }
}
