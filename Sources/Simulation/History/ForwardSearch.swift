internal import PBFT

/// Searches the future of a history for a moment.
///
/// It runs on a copy of the history, so a search that finds nothing leaves the branch and its
/// memory use unchanged.
struct ForwardSearch: Sendable {
  /// The kind of moment that the search looks for.
  private enum Criterion: Sendable {
    case landmark(NavigationTarget)
    /// Where one of several conditions becomes true.
    case condition(ConditionMonitor)
    /// The value of a watch expression differs from this one.
    case change(WatchExpression, from: WatchExpression.Value)
  }

  private var sought: Criterion
  /// Where it has come to.
  private(set) var history: History
  /// It goes no further.
  private let last: Int

  /// On from the end of what is known.
  init(for landmark: NavigationTarget, from history: History) {
    sought = .landmark(landmark)
    self.history = history
    self.history.seek(history.end)
    last = history.end + TimeCommand.farthest
  }

  /// On from the present moment, as far as known and then on.
  init(for conditions: [Condition], from history: History) {
    sought = .condition(ConditionMonitor(conditions, history.world))
    self.history = history
    last = history.step + TimeCommand.farthest
  }

  /// The same for a value that is to change.
  init(forChangeOf watchExpression: WatchExpression, from history: History) {
    sought = .change(watchExpression, from: history.world.value(of: watchExpression))
    self.history = history
    last = history.step + TimeCommand.farthest
  }

  /// Goes on by at most `steps` steps and subtracts them; returns whether it has reached such a moment.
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
