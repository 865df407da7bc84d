internal import PBFT

/// Runs the simulation forward until an event occurs, a condition becomes true or a value changes.
///
/// It works on a copy of the history, so a failed search adds no steps to the original.
struct ForwardSearch: Sendable {
  /// The test that decides whether a step matches the search.
  private enum Criterion: Sendable {
    /// An event of the given kind occurs.
    case event(NavigationTarget)
    /// One of several conditions becomes true.
    case condition(ConditionMonitor)
    /// The value of a watch expression differs from its starting value.
    case change(WatchExpression, from: WatchExpression.Value)
  }

  private var criterion: Criterion
  /// The search's own copy of the history, positioned at the last step examined.
  private(set) var history: History
  /// The step at which the search gives up.
  private let stepLimit: Int
  /// Whether the search has ended without a match.
  private(set) var isExhausted: Bool = false
  /// Each correct replica that was behind when a search for an event began, with its next number.
  private var laggingReplicas: [(id: ReplicaID, next: SequenceNumber)] = []

  /// Creates a search for a kind of event, starting after the last recorded step.
  init(for target: NavigationTarget, from history: History) {
    criterion = .event(target)
    self.history = history
    self.history.seek(history.end)
    stepLimit = history.end + TimeCommand.forwardSearchLimit
    let world: World = history.world
    let highestExecuted: SequenceNumber =
      world.correctReplicas.map(world.lastExecuted).max() ?? .zero
    laggingReplicas = world.correctReplicas.map { ($0, world.lastExecuted(of: $0).next) }
      .filter { $0.next <= highestExecuted }
  }

  /// Creates a search for the first step after the current one at which a condition becomes true.
  init(for conditions: [Condition], from history: History) {
    criterion = .condition(ConditionMonitor(conditions, history.world))
    self.history = history
    stepLimit = history.step + TimeCommand.forwardSearchLimit
  }

  /// Creates a search for the next change of a watch expression's value.
  init(forChangeOf watchExpression: WatchExpression, from history: History) {
    criterion = .change(watchExpression, from: history.world.value(of: watchExpression))
    self.history = history
    stepLimit = history.step + TimeCommand.forwardSearchLimit
  }

  /// Advances the search, and returns whether a match was found.
  ///
  /// `steps` is the remaining budget, and is decremented for each step taken.
  /// - Throws: `CommandError` if the cluster goes idle or a step limit is reached before a match.
  mutating func advance(for steps: inout Int) throws(CommandError) -> Bool {
    while history.step < stepLimit {
      guard steps > 0 else { return false }
      steps -= 1
      if history.step < history.end {
        _ = history.replayNextStep()
      } else {
        guard history.world.nextDueTime != nil else {
          isExhausted = true
          throw CommandError(
            "there is no \(noun) before the cluster goes idle at step \(history.step)",
            help: adviceWhenIdle)
        }
        _ = try history.performAndRecord(.step)
      }
      if currentStepMatches { return true }
    }
    isExhausted = true
    throw CommandError(
      "there is no \(noun) within the next \(TimeCommand.forwardSearchLimit) events")
  }

  private var noun: String {
    switch criterion {
    case .event(let target): target.noun
    case .condition: "match"
    case .change: "change"
    }
  }

  private var adviceWhenIdle: String {
    guard let (id, n) = laggingReplicas.first(where: { history.world.lastExecuted(of: $0) >= $1 })
    else { return "send a request to continue" }
    return "\(id) has yet to execute seq \(n.number), so step or run to see it catch up"
  }

  private var currentStepMatches: Bool {
    mutating get {
      switch criterion {
      case .event(let target): return history.eventFlags(of: history.step).matches(target)
      case .condition(var monitor):
        history.stoppedAt = monitor.newlyTrueCondition(in: history.world)
        criterion = .condition(monitor)
        return history.stoppedAt != nil
      case .change(let watchExpression, let initialValue):
        return history.world.value(of: watchExpression) != initialValue
      }
    }
  }
}
