internal import Cells
internal import Evidence
internal import PBFT
internal import Simulation

/// The window that explains the last event, and why a sequence number has or has not reached a
/// phase at the selected replica.
struct WhyWindow: Window {
  private(set) var cell: PhaseGridCell
  /// The cached explanation, recomputed only when the branch, step, replica or selected cell
  /// changes.
  private var cache: (key: CacheKey, answer: ProgressExplanation)?
  let showsSelectedReplica: Bool = true
  let showsCurrentStep: Bool = true

  private struct CacheKey: Hashable {
    let branch, step: Int
    let replica: ReplicaID
    let cell: PhaseGridCell
  }

  init(cell: PhaseGridCell) { self.cell = cell }

  mutating func refresh(from model: Model) -> Bool {
    let history: History = model.history
    let cacheKey = CacheKey(
      branch: history.branches[history.branch].id, step: history.step, replica: model.replica,
      cell: PhaseGridCell(cell.sequence, cell.milestone))
    if cache?.key != cacheKey {
      cache = (cacheKey, WhyWindowDrawing(scene: Scene(model)).explainProgress(cell))
    }
    return true
  }

  func draw(_ buffer: inout CellBuffer, _ region: Region, _ scene: Scene) {
    WhyWindowDrawing(scene: scene, cachedExplanation: cache?.answer).drawWindow(
      &buffer, region, cell)
  }

  mutating func click(at position: Position, _ context: inout ActionContext) {
    let drawing: WhyWindowDrawing = WhyWindowDrawing(
      scene: context.scene, cachedExplanation: cache?.answer)
    guard
      let clickedCell = drawing.windowLayout(context.layout.tabArea, cell).cell(
        at: position, chosen: cell)
    else { return }
    (cell, context.cursor.sequence, context.cursor.focus) = (
      clickedCell, clickedCell.sequence, .replicas
    )
  }

  mutating func handle(_ key: Key, _ context: inout ActionContext) -> Bool {
    switch key {
    case .up: move(down: -1, in: context.scene)
    case .down, .character("j"): move(down: 1, in: context.scene)
    case .left: move(right: -1, in: context.scene)
    case .right: move(right: 1, in: context.scene)
    case .pageUp, .pageDown:
      cell.scrollOffset = min(max(cell.scrollOffset + (key == .pageUp ? -3 : 3), 0), 200)
    case .enter:
      if let suggestedCommand = cache?.answer.suggestedCommands.first {
        context.request(.command(suggestedCommand))
      } else {
        context.showError("there is no suggested command to run")
      }
    default: return false
    }
    return true
  }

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

  init(_ sequence: SequenceNumber, _ milestone: Milestone) {
    self.sequence = sequence
    self.milestone = milestone
  }

  /// Creates the cell for the next sequence number that the replica must execute, at the first
  /// phase not yet reached.
  ///
  /// The sequence number is capped at the last row of the grid.
  init(for replica: ReplicaID, in world: World) {
    let nextSequence = world.lastExecuted(of: replica).number + 1
    self.init(
      SequenceNumber(min(nextSequence, world.queryableSequences(at: replica).upperBound)),
      at: replica,
      in: world)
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
