/// Searches a range of earlier steps for the latest step at which one of several conditions became
/// true.
///
/// A condition becomes true where it holds and did not hold one step earlier, or where it holds at
/// step 0. The search replays the intervals between snapshots, latest first. The caller limits the
/// number of steps that each call replays.
struct BackwardSearch: Sendable {
  private let conditions: [Condition]
  private let earliestStep: Int
  /// The last step of the current interval.
  ///
  /// The search replays one interval at a time, starting each from a snapshot.
  private(set) var intervalEnd: Int
  /// The state from which `continueSearch` resumes if it stopped in the middle of an interval.
  private var resumePoint: (world: World, monitor: ConditionMonitor)?
  /// The matching step and condition, or nil if there is no match; valid once the search has
  /// finished.
  private(set) var match: (step: Int, condition: Condition)?

  init(_ conditions: [Condition], before endStep: Int, from earliestStep: Int = 0) {
    self.conditions = endStep > 0 ? conditions : []
    self.earliestStep = earliestStep
    intervalEnd = endStep - 1
  }

  /// The minimum step budget for one call of `continueSearch`.
  ///
  /// Replaying this many steps takes about half a millisecond.
  private static let minimumStepsPerCall = 256

  /// Continues the search for roughly `steps` steps, and returns whether it has finished.
  ///
  /// The number of steps replayed is subtracted from `steps`. The history must stay on the same
  /// branch between calls.
  mutating func continueSearch(in history: History, for steps: inout Int) -> Bool {
    while !conditions.isEmpty {
      guard steps > 0 else { return false }
      let intervalStart = max(
        0, (intervalEnd - 1) / History.snapshotInterval * History.snapshotInterval)
      var (world, monitor) = resumePoint ?? beginInterval(at: intervalStart, of: history)
      resumePoint = nil
      let stepCount = min(intervalEnd - world.step, max(steps, Self.minimumStepsPerCall))
      steps -= max(stepCount, 1)
      history.replaySteps(&world, to: world.step + stepCount) { world, _ in
        if let condition = monitor.newlyTrueCondition(in: world) { match = (world.step, condition) }
      }
      guard world.step == intervalEnd else {
        resumePoint = (world, monitor)
        return false
      }
      if let match {
        if match.step < earliestStep { self.match = nil }
        return true
      }
      if intervalStart <= earliestStep { return true }
      intervalEnd = intervalStart
    }
    return true
  }

  private mutating func beginInterval(at firstStep: Int, of history: History) -> (
    World, ConditionMonitor
  ) {
    let startWorld = history.replaySteps(from: firstStep, to: firstStep) { _, _ in }
    if firstStep == 0, let condition = conditions.first(where: startWorld.holds) {
      match = (0, condition)
    }
    return (startWorld, ConditionMonitor(conditions, startWorld))
  }
}
