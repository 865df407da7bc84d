internal import PBFT

/// Tracks which steps of a branching history a caller has already processed.
///
/// After a switch of branch, the caller need not process again the steps that both branches share.
public struct HistoryCursor: Sendable {
  /// The steps that the caller has already processed, as one range per branch.
  ///
  /// `id` is the branch's ID, not its index.
  private var processedRanges: [(id: Int, first: Int, last: Int)] = []

  public init() {}

  /// Marks all steps up to the end of the current branch as processed, without reading their
  /// events.
  ///
  /// This suits callers that fetch steps on demand.
  ///
  /// - Returns: The value of ``lastCommonStep(with:)`` before the call. Anything that the caller
  ///   has cached about later steps is out of date.
  public mutating func markAllStepsProcessed(in history: History) -> Int {
    let currentRanges = stepRanges(of: history)
    defer { processedRanges = currentRanges }
    return lastCommonStep(with: currentRanges)
  }

  /// Returns the last processed step that belongs to the current branch, counting the steps
  /// inherited from parent branches.
  ///
  /// Anything that the caller has cached about later steps is out of date.
  package func lastCommonStep(with history: History) -> Int {
    lastCommonStep(with: stepRanges(of: history))
  }

  /// Passes the trace events of each unprocessed step, up to the current one, to `body`.
  ///
  /// If `chunkCount` is given, one call handles at most `chunkCount * History.snapshotInterval`
  /// steps.
  ///
  /// Before calling, discard anything cached about the steps after ``lastCommonStep(with:)``.
  package mutating func processNewSteps(
    of history: History, atMost chunkCount: Int?, _ body: ([TraceEvent]) -> Void
  ) {
    advance(along: history, atMost: chunkCount) { history.visit($0, body) }
  }

  /// Calls `visit` with the range of unprocessed steps up to the current step, unless that range is
  /// empty.
  ///
  /// If `chunkCount` is given, the range has at most `chunkCount * History.snapshotInterval` steps.
  mutating func advance(
    along history: History, atMost chunkCount: Int?, _ visit: (ClosedRange<Int>) -> Void
  ) {
    let currentRanges = stepRanges(of: history)
    let commonStep = lastCommonStep(with: currentRanges)
    guard history.step > commonStep else {
      forgetProcessedSteps(after: commonStep)
      return
    }
    let maxStep =
      chunkCount.map { (commonStep / History.snapshotInterval + $0) * History.snapshotInterval }
      ?? .max
    let lastStep = min(history.step, maxStep)
    visit((commonStep + 1)...lastStep)
    processedRanges = currentRanges.compactMap { segment in
      segment.first > lastStep ? nil : (segment.id, segment.first, min(segment.last, lastStep))
    }
  }

  private func stepRanges(of history: History) -> [(id: Int, first: Int, last: Int)] {
    history.path(of: history.branch).filter { $0.firstStep <= $0.lastStep }.map {
      (id: history.branches[$0.branch].id, first: $0.firstStep, last: $0.lastStep)
    }
  }

  private func lastCommonStep(with currentRanges: [(id: Int, first: Int, last: Int)]) -> Int {
    var commonStep = 0
    for (processedRange, currentRange) in zip(processedRanges, currentRanges) {
      guard processedRange.id == currentRange.id, processedRange.first == currentRange.first
      else { break }
      commonStep = min(processedRange.last, currentRange.last)
      if processedRange.last != currentRange.last { break }
    }
    return commonStep
  }

  private mutating func forgetProcessedSteps(after step: Int) {
    processedRanges = processedRanges.compactMap {
      $0.first > step ? nil : ($0.id, $0.first, min($0.last, step))
    }
  }
}
