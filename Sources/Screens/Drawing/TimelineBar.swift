internal import PBFT
internal import Simulation

/// Maps a range of steps to the cells of a timeline bar, for drawing and hit testing.
struct TimelineBar: Hashable {
  let firstStep: Int
  let lastStep: Int
  let columns: Int

  /// Creates a bar for the steps `firstStep` to `lastStep`, with at least one cell and one step.
  init(firstStep: Int = 0, lastStep: Int, columns: Int) {
    self.firstStep = firstStep
    self.lastStep = max(firstStep, lastStep)
    self.columns = max(columns, 1)
  }

  /// Returns the cell that shows a step.
  ///
  /// If the bar has several cells and several steps, the last cell shows `lastStep` and no other
  /// step.
  func cell(of step: Int) -> Int {
    guard lastStep > firstStep else { return 0 }
    return (min(max(step, firstStep), lastStep) - firstStep) * (columns - 1)
      / (lastStep - firstStep)
  }

  /// Returns the steps that a cell shows, or nil if it shows none, which happens if the bar has
  /// more cells than steps.
  func steps(of cell: Int) -> ClosedRange<Int>? {
    guard lastStep > firstStep, columns > 1 else { return cell == 0 ? firstStep...lastStep : nil }
    let (stepSpan, lastCellIndex) = (lastStep - firstStep, columns - 1)
    let firstOffset = (cell * stepSpan + lastCellIndex - 1) / lastCellIndex
    let lastOffset = ((cell + 1) * stepSpan + lastCellIndex - 1) / lastCellIndex - 1
    return firstOffset <= lastOffset && firstOffset <= stepSpan
      ? firstStep + firstOffset...firstStep + min(lastOffset, stepSpan) : nil
  }

  /// Returns the step that a click on a cell selects: the earliest step in the cell, or the nearest
  /// step if the cell is empty.
  func step(at cell: Int) -> Int {
    let cell = min(max(cell, 0), columns - 1)
    if let steps = steps(of: cell) { return steps.lowerBound }
    return firstStep + (cell * (lastStep - firstStep) + (columns - 1) / 2) / max(columns - 1, 1)
  }
}

/// A symbol on the timeline bar.
///
/// Each cell of the bar shows at most one symbol. The cases are listed from lowest to highest
/// priority; an event has a low priority if the user can find it in other ways.
enum TimelineMark: Hashable {
  case fork
  /// This view began.
  ///
  /// If several views began within one cell of the bar, this is the last of them.
  case viewEntered(View)
  case note, repair, fault, violation, currentStep

  var isView: Bool { if case .viewEntered = self { true } else { false } }
}

/// Chooses the symbols (for faults, views, notes and so on) to draw on the timeline bar of
/// one history branch.
struct TimelineMarkSelector {
  let history: History
  let segments: [BranchSegment]
  private let noteSteps: [Int]
  private let forkSteps: [Int]

  init(_ history: History, branch: Int) {
    self.history = history
    segments = history.path(of: branch)
    noteSteps = history.notes(along: segments).map(\.step)
    forkSteps = history.forks(along: segments)
  }

  /// Returns the symbol for the most important event in a range of steps, if any.
  ///
  /// This method does not mark the current step.
  func mark(in steps: ClosedRange<Int>) -> TimelineMark? {
    let eventCategories = history.eventFlags(in: steps, along: segments)
    if eventCategories.contains(.violation) { return .violation }
    if eventCategories.contains(.fault) {
      return history.hasCommand(in: steps, along: segments, where: \.isFault) ? .fault : .repair
    }
    if Self.hasOverlap(noteSteps, with: steps) { return .note }
    if eventCategories.contains(.view), let view = history.viewEntered(in: steps, along: segments) {
      return .viewEntered(view)
    }
    return Self.hasOverlap(forkSteps, with: steps) ? .fork : nil
  }

  /// Whether any step in the sorted array lies within `steps`.
  private static func hasOverlap(_ sortedSteps: [Int], with steps: ClosedRange<Int>) -> Bool {
    let firstIndex: Int = sortedSteps.partitionPoint { $0 >= steps.lowerBound }
    return firstIndex < sortedSteps.count && sortedSteps[firstIndex] <= steps.upperBound
  }
}
