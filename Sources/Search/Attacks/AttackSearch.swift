package import Simulation

/// Searches for faults that make a goal condition true, and then shortens the attack that it finds.
///
/// Each attempt is a plan: a random schedule of faults and requests. The search can advance
/// incrementally, with ``advanceSearch()``, or run on several processors. Both give the same result
/// for the same seed and number of plans.
package struct AttackSearch: SearchAccumulator {
  /// The attack that was found; it is nil until ``isOver`` is true.
  package var attack: Attack? { refiner?.attack }
  package private(set) var coverage: SearchCoverage = SearchCoverage()

  let space: SearchSpace
  private let maxPlans: Int
  private var finishedBatchTotals: (plans: Int, steps: Int) = (0, 0)
  /// The batch of plans that ``advanceSearch()`` is working through, if any.
  @CopyOnWrite private var batch: AttackPlanBatch?
  /// The attack plans that reached the goal.
  private(set) var successfulPlans: [NumberedPlan] = []
  @CopyOnWrite private var refiner: AttackRefiner?
  private var isOutOfTime: Bool = false

  /// Creates a search without starting it.
  ///
  /// If `commands` lead from a new cluster to `world`, the attack is also tested with other latencies
  /// in that part of the run.
  ///
  /// - Throws: `CommandError` if the protocol does not support fault injection, the goal or a limit
  ///   is invalid, or the goal is already true.
  package init(
    for goal: Condition, from world: World, after commands: [Command]? = nil, limits: SearchLimits
  ) throws(CommandError) {
    try world.require(.faultInjection)
    try world.validate(goal)
    try limits.validate(in: world)
    guard !world.holds(goal) else {
      throw CommandError("the goal is already true at this step, so there is nothing to search for")
    }
    self.init(SearchSpace(for: goal, from: world, after: commands, limits: limits))
  }

  init(_ space: SearchSpace) { (self.space, maxPlans) = (space, space.limits.maxPlans ?? .max) }

  package static let batchSize: Int = AttackPlanBatch.size

  package var goal: Condition { space.goal }
  package var start: World { space.start }
  package var limits: SearchLimits { space.limits }
  package var planCount: Int { finishedBatchTotals.plans + (batch?.triedPlanCount ?? 0) }
  /// The number of events and commands simulated in all attack plans so far.
  package var stepCount: Int { finishedBatchTotals.steps + (batch?.stepCount ?? 0) }
  package var isMinimising: Bool { attack == nil && !successfulPlans.isEmpty }
  package var isOver: Bool {
    !isMinimising && (attack != nil || finishedBatchTotals.plans >= maxPlans || isOutOfTime)
  }

  /// Does one small unit of work: tries the next attack plan, or tries to shorten a plan that has
  /// reached the goal.
  ///
  /// Does nothing once the search is over.
  package mutating func advanceSearch() {
    guard !isOver else { return }
    guard !isMinimising else { return refine() }
    var currentBatch: AttackPlanBatch =
      batch
      ?? AttackPlanBatch(
        finishedBatchTotals.plans / AttackPlanBatch.size, of: maxPlans, seed: space.seed)
    currentBatch.tryNextPlan(in: space)
    batch = currentBatch.isOver ? nil : currentBatch
    if currentBatch.isOver { record(currentBatch) }
  }

  /// Stops trying new attack plans.
  ///
  /// ``advanceSearch()`` still shortens the successful plans that have already been found.
  package mutating func stopTryingPlans() {
    if let batch { record(batch) }
    (batch, isOutOfTime) = (nil, true)
  }

  /// Runs the search from start to finish.
  ///
  /// Once `isOutOfTime` returns true, the search stops looking for attacks, but still minimises
  /// those already found.
  package mutating func runToCompletion(
    shard: Shard = .wholeSearch, jobs: Int = 1,
    until isOutOfTime: @escaping (AttackSearch) -> Bool = { _ in false }
  ) {
    let (space, maxPlans): (SearchSpace, Int) = (space, maxPlans)
    let batchIndices: StrideTo<Int> = shard.workUnitIndices(
      below: (maxPlans - 1) / AttackPlanBatch.size + 1)
    run(batchIndices, jobs: jobs, until: isOutOfTime) { index, isCancelled in
      var batch: AttackPlanBatch = AttackPlanBatch(index, of: maxPlans, seed: space.seed)
      repeat {
        batch.tryNextPlan(in: space)
      } while !batch.isOver && !(batch.triedPlanCount.isMultiple(of: 10) && isCancelled())
      return batch
    }
    stopTryingPlans()
    while !isOver { advanceSearch() }
  }

  package static func endsSearch(_ batch: AttackPlanBatch) -> Bool {
    !batch.successfulPlans.isEmpty
  }

  package mutating func record(_ batch: AttackPlanBatch) {
    finishedBatchTotals = (
      finishedBatchTotals.plans + batch.triedPlanCount, finishedBatchTotals.steps + batch.stepCount
    )
    successfulPlans += batch.successfulPlans
    coverage.merge(batch.coverage)
  }

  private mutating func refine() {
    if refiner == nil { refiner = AttackRefiner(successfulPlans, in: space) }
    let space: SearchSpace = space
    refiner?.advance(in: space)
  }
}
