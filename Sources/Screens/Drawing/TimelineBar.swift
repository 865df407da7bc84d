internal import PBFT
internal import Simulation

/// Maps a range of steps to the cells of a timeline bar, for drawing and hit testing.
struct TimelineBar: Hashable {
  let first: Int
  let last: Int
  let columns: Int

  /// Creates a bar for the steps `firstStep` to `lastStep`, with at least one cell and one step.
  init(first: Int = 0, last: Int, columns: Int) {
    self.first = first
    self.last = max(first, last)
    self.columns = max(columns, 1)
  }

  /// Returns the cell that shows a step; only the last step maps to the last cell.
  func cell(of step: Int) -> Int {
    guard last > first else { return 0 }
    return (min(max(step, first), last) - first) * (columns - 1) / (last - first)
  }

  /// Returns the steps that a cell shows, or nil if it shows none, which happens if the bar has
  /// more cells than steps.
  func steps(of cell: Int) -> ClosedRange<Int>? {
    guard last > first, columns > 1 else { return cell == 0 ? first...last : nil }
    let (length, cells) = (last - first, columns - 1)
    let lower = (cell * length + cells - 1) / cells
    let upper = ((cell + 1) * length + cells - 1) / cells - 1
    return lower <= upper && lower <= length ? first + lower...first + min(upper, length) : nil
  }

  /// Returns the step that a click on a cell selects: the cell's first step, or the nearest step if
  /// it has none.
  func step(at cell: Int) -> Int {
    let cell = min(max(cell, 0), columns - 1)
    if let steps = steps(of: cell) { return steps.lowerBound }
    return first + (cell * (last - first) + (columns - 1) / 2) / max(columns - 1, 1)
  }
}

/// A symbol on the timeline bar; the cases are in order of increasing priority.
///
/// If several symbols fall in one cell, the one with the highest priority is shown. The current
/// step and violations rank highest, then the user's faults and notes, then new views. Events that
/// the user can find in other ways rank lowest.
enum TimelineMark: Hashable {
  case checkpoint, viewChange, fork
  /// A new view began; the value is the last view entered during the steps that the bar's cell
  /// covers.
  case view(Int)
  case note, fault, violation, currentStep
}

/// Chooses the symbols (for faults, views, checkpoints and so on) to draw on the timeline bar of
/// one history branch.
struct TimelinePainter {
  let history: History
  let segments: [BranchSegment]
  private let notes: [Int]
  private let forks: [Int]

  init(_ history: History, branch: Int) {
    self.history = history
    segments = history.path(of: branch)
    notes = history.notes(along: segments).map(\.step)
    forks = history.forks(along: segments)
  }

  /// Returns the symbol for the most important event in a range of steps; the result is never
  /// `.currentStep`.
  func mark(in steps: ClosedRange<Int>) -> TimelineMark? {
    let marks = history.marks(in: steps, along: segments)
    if marks.contains(.violation) { return .violation }
    if marks.contains(.fault) { return .fault }
    if Self.isAny(of: notes, in: steps) { return .note }
    if marks.contains(.view), let view = history.viewEntered(in: steps, along: segments) {
      return .view(view.numberInEpoch)
    }
    if Self.isAny(of: forks, in: steps) { return .fork }
    if marks.contains(.viewChange) { return .viewChange }
    // Omit checkpoints if a cell covers over 100 steps, because nearly every cell would then have
    // the mark.
    return marks.contains(.checkpoint) && steps.count <= 100 ? .checkpoint : nil
  }

  /// Whether any step in the sorted array lies within `steps`.
  private static func isAny(of sorted: [Int], in steps: ClosedRange<Int>) -> Bool {
    let first: Int = sorted.partitionPoint { $0 >= steps.lowerBound }
    return first < sorted.count && sorted[first] <= steps.upperBound
  }
}
