/// Searches a range of earlier steps for the latest moment at which one of several conditions
/// became true.
///
/// A condition becomes true where it holds and did not hold one step earlier, or where it holds at
/// the beginning. The search goes from snapshot to snapshot, the latest interval first, and the
/// caller limits the steps of each call.
struct BackwardSearch: Sendable {
  private let conditions: [Condition]
  private let earliest: Int
  /// The last step of the snapshot interval that is being searched.
  private(set) var last: Int
  /// The simulation and the monitor from which a paused search resumes.
  private var place: (world: World, watch: ConditionMonitor)?
  /// The matching step and condition, valid once the search has finished.
  private(set) var found: (step: Int, condition: Condition)?

  init(_ conditions: [Condition], before limit: Int, from earliest: Int = 0) {
    self.conditions = limit > 0 ? conditions : []
    self.earliest = earliest
    last = limit - 1
  }

  /// The minimum number of steps that one call searches; replaying them takes half a millisecond.
  private static let least = 256

  /// Searches about `steps` more steps, deducts them from `steps`, and returns whether the search
  /// has finished.
  ///
  /// The history must stay on the same branch between calls.
  mutating func proceed(in history: History, for steps: inout Int) -> Bool {
    while !conditions.isEmpty {
      guard steps > 0 else { return false }
      let first = max(0, (last - 1) / History.stride * History.stride)
      var (world, watch) = place ?? begin(at: first, of: history)
      place = nil
      let count = min(last - world.step, max(steps, Self.least))
      steps -= max(count, 1)
      history.walk(&world, to: world.step + count) { world, _ in
        if let condition = watch.becomesTrue(in: world) { found = (world.step, condition) }
      }
      guard world.step == last else {
        place = (world, watch)
        return false
      }
      if let found {
        if found.step < earliest { self.found = nil }
        return true
      }
      if first <= earliest { return true }
      last = first
    }
    return true
  }

  private mutating func begin(at first: Int, of history: History) -> (World, ConditionMonitor) {
    let start = history.walk(from: first, to: first) { _, _ in }
    if first == 0, let condition = conditions.first(where: start.holds) { found = (0, condition) }
    return (start, ConditionMonitor(conditions, start))
  }
}
