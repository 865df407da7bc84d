internal import PBFT

/// Tracks which steps on the current path through a history have been visited.
///
/// With it, a caller can keep its results for the part of the path that has not changed.
public struct HistoryCursor: Sendable {
  /// The visited step ranges, each with the stable ID of its branch.
  private var known: [(id: Int, first: Int, last: Int)] = []

  public init() {}

  /// Marks the history's whole current path as visited, and returns the last step that it shares
  /// with the previously visited path.
  ///
  /// This suits callers that look up steps on demand. The path includes the steps after the current
  /// one.
  public mutating func turn(to history: History) -> Int {
    let line = line(of: history)
    defer { known = line }
    return common(with: line)
  }

  /// Returns the last visited step that is still on the history's current path.
  package func common(with history: History) -> Int { common(with: line(of: history)) }

  /// Passes the trace events of each unvisited step, up to the current one, to `body`.
  ///
  /// One call covers at most `intervals` snapshot intervals. Callers must first discard their
  /// results for the steps after ``lastCommonStep(with:)``.
  package mutating func follow(
    _ history: History, atMost parts: Int?, _ body: ([TraceEvent]) -> Void
  ) {
    go(along: history, atMost: parts) { history.visit($0, body) }
  }

  /// Passes the range of unvisited steps, up to the current one, to `visit`.
  ///
  /// One call covers at most `intervals` snapshot intervals.
  mutating func go(along history: History, atMost parts: Int?, _ visit: (ClosedRange<Int>) -> Void)
  {
    let line = line(of: history)
    let common = common(with: line)
    guard history.step > common else {
      forget(after: common)
      return
    }
    let end = parts.map { (common / History.stride + $0) * History.stride } ?? .max
    let last = min(history.step, end)
    visit((common + 1)...last)
    known = line.compactMap { stretch in
      stretch.first > last ? nil : (stretch.id, stretch.first, min(stretch.last, last))
    }
  }

  private func line(of history: History) -> [(id: Int, first: Int, last: Int)] {
    history.line(of: history.branch).filter { $0.first <= $0.last }.map {
      (id: history.branches[$0.branch].id, first: $0.first, last: $0.last)
    }
  }

  private func common(with line: [(id: Int, first: Int, last: Int)]) -> Int {
    var common = 0
    for (mine, other) in zip(known, line) {
      guard mine.id == other.id, mine.first == other.first else { break }
      common = min(mine.last, other.last)
      if mine.last != other.last { break }
    }
    return common
  }

  private mutating func forget(after step: Int) {
    known = known.compactMap {
      $0.first > step ? nil : ($0.id, $0.first, min($0.last, step))
    }
  }
}
