internal import PBFT

/// Runs a history forward in search of an event, a condition or a change of value.
///
/// It works on a copy of the history, so a search that finds nothing leaves the branch and its
/// memory use unchanged.
struct ForwardSearch: Sendable {
  /// The kind of moment that the search looks for.
  private enum Criterion: Sendable {
    case landmark(NavigationTarget)
    /// One of several conditions becomes true.
    case condition(ConditionMonitor)
    /// The value of a watch expression differs from its starting value.
    case change(WatchExpression, from: WatchExpression.Value)
  }

  private var sought: Criterion
  /// The copy of the history, positioned at the step that the search has reached.
  private(set) var history: History
  /// The step at which the search gives up.
  private let last: Int

  /// Creates a search for a kind of event, starting after the last recorded step.
  init(for landmark: NavigationTarget, from history: History) {
    sought = .landmark(landmark)
    self.history = history
    self.history.seek(history.end)
    last = history.end + TimeCommand.farthest
  }

  /// Creates a search for the first step after the current one at which a condition becomes true.
  init(for conditions: [Condition], from history: History) {
    sought = .condition(ConditionMonitor(conditions, history.world))
    self.history = history
    last = history.step + TimeCommand.farthest
  }

  /// Creates a search for the next change of a watch expression's value.
  init(forChangeOf watchExpression: WatchExpression, from history: History) {
    sought = .change(watchExpression, from: history.world.value(of: watchExpression))
    self.history = history
    last = history.step + TimeCommand.farthest
  }

  /// Advances by at most `steps` steps, deducts them from `steps`, and returns whether a match was
  /// found.
  mutating func proceed(for steps: inout Int) throws(CommandError) -> Bool {
    while history.step < last {
      guard steps > 0 else { return false }
      steps -= 1
      if history.step < history.end {
        _ = history.replayNextStep()
      } else {
        guard history.world.nextDue != nil else {
          throw CommandError(
            "no matching event occurs before the cluster goes idle at step \(history.step)",
            help: "send a request to continue")
        }
        _ = try history.performAndRecord(.step)
      }
      if isReached { return true }
    }
    throw CommandError("no matching event occurs within the next \(TimeCommand.farthest) events")
  }

  private var isReached: Bool {
    mutating get {
      switch sought {
      case .landmark(let landmark): return history.marks(of: history.step).isLandmark(landmark)
      case .condition(var watch):
        history.stoppedAt = watch.becomesTrue(in: history.world)
        sought = .condition(watch)
        return history.stoppedAt != nil
      case .change(let watchExpression, let value):
        return history.world.value(of: watchExpression) != value
      }
    }
  }
}
