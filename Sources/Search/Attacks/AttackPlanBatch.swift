internal import Simulation

/// A group of attack plans that a search tries one after another.
///
/// An attack plan is a script of faults. Some plans are random variations of an earlier plan in the
/// batch that nearly succeeded. Batches are independent, so running them in parallel does not
/// change their plans.
package struct AttackPlanBatch: Sendable {
  /// The number of plans in a batch; a search deals out whole batches to its jobs and shards.
  static let size: Int = 250
  /// The number of successful attacks after which the batch stops.
  ///
  /// Several are collected so that the search can report the shortest.
  private static let maxSuccessfulPlans: Int = 8

  private(set) var triedPlanCount: Int = 0
  /// The number of simulation steps run so far, summed over the attack plans tried.
  private(set) var stepCount: Int = 0
  private(set) var successfulPlans: [NumberedPlan] = []
  private(set) var coverage: SearchCoverage = SearchCoverage()
  /// How many more plans with too many moves the batch may minimise, which is slow.
  private var minimisationsLeft: Int = 4

  private let planNumbers: Range<Int>
  private var random: RandomSource
  /// The random seeds and the score of the attack plan that has come closest to violating
  /// agreement.
  ///
  /// If two plans have the same score, the later plan is kept.
  private var bestNearMiss: (seeds: AttackPlanSeeds, score: Int)?

  /// Creates one batch of attack plans.
  ///
  /// `index` is the zero-based number of this batch, and `totalPlanCount` is the number of plans in
  /// the whole search.
  init(_ index: Int, of totalPlanCount: Int, seed: UInt64) {
    planNumbers =
      index * Self.size..<index * Self.size + min(Self.size, totalPlanCount - index * Self.size)
    var seedGenerator: RandomSource = RandomSource(seed)
    seedGenerator = RandomSource(seedGenerator.nextSeed() &+ UInt64(index))
    random = RandomSource(seedGenerator.nextSeed())
  }

  var isOver: Bool {
    triedPlanCount == planNumbers.count || successfulPlans.count == Self.maxSuccessfulPlans
      || successfulPlans.contains { $0.number <= SearchSpace.faultFreePlanCount }
  }

  mutating func tryNextPlan(in space: SearchSpace) {
    let planIndex: Int = planNumbers.lowerBound + triedPlanCount
    let (plan, run): (AttackPlan, AttackPlanRunner) = simulatePlan(planIndex, in: space)
    triedPlanCount += 1
    stepCount += run.world.step - space.initialRunner.world.step
    if run.moveCount <= space.maxMoves {
      if run.isSuccess { successfulPlans.append((planIndex + 1, plan)) }
      if run.isWithinFaultLimit { coverage.record((planIndex + 1, plan), run, in: space) }
    } else if run.isSuccess, minimisationsLeft > 0 {
      minimisationsLeft -= 1
      let shortest: TestedPlan = PlanMinimiser.minimise(plan, in: space)
      if shortest.run.moveCount <= space.maxMoves {
        successfulPlans.append((planIndex + 1, shortest.plan))
      }
    }
  }

  private mutating func simulatePlan(_ planIndex: Int, in space: SearchSpace) -> (
    AttackPlan, AttackPlanRunner
  ) {
    if planIndex < SearchSpace.faultFreePlanCount {
      let plan: AttackPlan = space.plansWithoutFaults[planIndex]
      return (plan, space.runPlan(plan))
    }
    let seeds: AttackPlanSeeds =
      random.chance(percent: 50)
      ? bestNearMiss?.seeds.mutated(&random) ?? AttackPlanSeeds(&random) : AttackPlanSeeds(&random)
    let (plan, run): (AttackPlan, AttackPlanRunner) = space.runRandomPlan(seeds)
    // Variations of a successful plan would give the same attack again.
    if !run.isSuccess || run.moveCount > space.maxMoves,
      let score = space.newlyViolatedInvariants(in: run).map(\.nearMissScore).max(),
      score >= bestNearMiss?.score ?? 0
    {
      bestNearMiss = (seeds, score)
    }
    return (plan, run)
  }
}
