public import PBFT

/// The values that watch expressions have had up to the current step, and when each value changed.
///
/// Call ``follow(_:atMost:)`` before a query, to record the steps that are still missing.
public struct WatchHistory: Sendable {
  /// A new value, with the step and time at which it first appeared.
  public struct Change: Hashable, Sendable {
    public let step: Int
    public let time: Instant
    public let value: WatchExpression.Value
  }

  public let watchExpressions: [WatchExpression]
  /// For each watch expression, its changes of value in step order.
  ///
  /// The lists cover every visited step of the branch, even steps after the current one.
  private var changes: [[Change]]
  private var cursor = HistoryCursor()

  public init(_ watchExpressions: [WatchExpression] = []) {
    self.watchExpressions = watchExpressions
    changes = watchExpressions.map { _ in [] }
  }

  /// Returns the values that a watch expression has had up to the current step, from newest to
  /// oldest.
  ///
  /// The last element is the initial value. Call ``follow(_:atMost:)`` beforehand.
  public func pastValues(of expressionIndex: Int, in history: History) -> [Change] {
    changes[expressionIndex].prefix { $0.step <= history.step }.reversed()
  }

  /// Records the values of the watch expressions up to the history's current step.
  ///
  /// The history is replayed in intervals, each from one snapshot to the next. One interval takes
  /// as long as a `History.seek`. To limit the work, pass a maximum number of `intervals`; the next
  /// call resumes where this call stopped.
  public mutating func follow(_ history: History, atMost intervals: Int? = nil) {
    guard !watchExpressions.isEmpty else { return }
    let commonStep = cursor.lastCommonStep(with: history)
    for index in changes.indices {
      while let last = changes[index].last, last.step > commonStep { changes[index].removeLast() }
    }
    if changes[0].isEmpty { recordValues(in: history.world(at: history.start)) }
    var cursor = cursor
    cursor.advance(along: history, atMost: intervals) { steps in
      history.visitStates(steps) { recordValues(in: $0) }
    }
    self.cursor = cursor
  }

  /// Returns the last step of the current branch for which values have been recorded.
  ///
  /// That step may be later than the current step.
  public func lastVisitedStep(in history: History) -> Int { cursor.lastCommonStep(with: history) }

  private mutating func recordValues(in world: World) {
    for (index, watchExpression) in watchExpressions.enumerated() {
      let value = world.value(of: watchExpression)
      guard changes[index].last?.value != value else { continue }
      changes[index].append(Change(step: world.step, time: world.now, value: value))
    }
  }
}

extension History {
  /// Calls `body` with the simulation's state at each step in a range of the current branch.
  fileprivate func visitStates(_ steps: ClosedRange<Int>, _ body: (World) -> Void) {
    if steps == step...step {
      body(world)
      return
    }
    _ = replaySteps(from: steps.lowerBound - 1, to: steps.upperBound) { world, _ in
      if world.step >= steps.lowerBound { body(world) }
    }
  }

  mutating func watch(_ watchExpression: WatchExpression) throws(CommandError) {
    try world.validate(watchExpression)
    guard !watchExpressions.contains(watchExpression) else { return }
    guard watchExpressions.count < Self.maxWatchExpressions else {
      throw CommandError(
        "you cannot watch more than \(watchExpressions.count) values",
        help: "use `watch off` to clear the list")
    }
    watchExpressions.append(watchExpression)
  }

  mutating func stopWatching(_ watchExpression: WatchExpression?) throws(CommandError) {
    guard let watchExpression else {
      watchExpressions = []
      return
    }
    guard let index = watchExpressions.firstIndex(of: watchExpression) else {
      throw CommandError(
        "this value is not being watched", help: "`watch off` stops watching everything")
    }
    watchExpressions.remove(at: index)
  }
}
