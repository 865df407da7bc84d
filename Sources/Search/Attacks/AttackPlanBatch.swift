internal import Simulation

/// A group of attack plans (scripts of faults) that a search tries in order.
///
/// The plans have consecutive numbers. Some are random variations of an earlier plan in the same
/// batch that nearly succeeded. Batches are independent of each other, so running them in parallel
/// does not change their plans.
struct AttackPlanBatch: Sendable {
  static let size: Int = 250
  /// No more plans are tried once this many attacks have succeeded.
  ///
  /// The search reports the shortest successful attack.
  private static let maxSuccessfulPlans: Int = 8

  private(set) var triedPlanCount: Int = 0
  /// The number of events and commands that the batch's plans have simulated.
  private(set) var stepCount: Int = 0
  private(set) var successfulPlans: [(number: Int, plan: AttackPlan)] = []

  private let planNumbers: Range<Int>
  private var random: RandomSource
  /// The seeds and score of the plan that came closest to violating agreement; the later plan wins
  /// a tie.
  private var bestNearMiss: (seeds: AttackPlanSeeds, score: Int)?

  /// Creates batch number `index` of a search that tries `totalPlanCount` plans.
  init(_ index: Int, of totalPlanCount: Int, seed: UInt64) {
    planNumbers =
      index * Self.size..<index * Self.size + min(Self.size, totalPlanCount - index * Self.size)
    var seedGenerator: RandomSource = RandomSource(seed)
    seedGenerator = RandomSource(seedGenerator.nextSeed() &+ UInt64(index))
    random = RandomSource(seedGenerator.nextSeed())
  }

  var isOver: Bool {
    triedPlanCount == planNumbers.count || successfulPlans.count == Self.maxSuccessfulPlans
  }

  mutating func tryNextPlan(in space: SearchSpace) {
    let planIndex: Int = planNumbers.lowerBound + triedPlanCount
    let (plan, run): (AttackPlan, AttackPlanRunner) = simulatePlan(planIndex, in: space)
    triedPlanCount += 1
    stepCount += run.world.step - space.initialRun.world.step
    if run.isSuccess { successfulPlans.append((planIndex + 1, plan)) }
  }

  private mutating func simulatePlan(_ planIndex: Int, in space: SearchSpace) -> (
    AttackPlan, AttackPlanRunner
  ) {
    if planIndex < SearchSpace.faultFreePlanCount {
      let plan: AttackPlan = space.plansWithoutFaults[planIndex]
      return (plan, space.play(plan))
    }
    let seeds: AttackPlanSeeds =
      random.chance(50)
      ? bestNearMiss?.seeds.mutated(&random) ?? AttackPlanSeeds(&random) : AttackPlanSeeds(&random)
    let (plan, run): (AttackPlan, AttackPlanRunner) = space.play(seeds)
    let violations: ArraySlice<Violation> = run.world.violations.dropFirst(
      space.initialRun.world.violations.count)
    if let score = violations.map(\.invariant.nearMissScore).max(),
      score >= bestNearMiss?.score ?? 0
    {
      bestNearMiss = (seeds, score)
    }
    return (plan, run)
  }
}

extension Invariant {
  /// How close a violation of this invariant is to a violation of agreement.
  ///
  /// The score is 2 if agreement directly depends on the invariant, and otherwise 1.
  fileprivate var nearMissScore: Int {
    switch self {
    case .preparedUnique, .committedSurvives, .heldOnce, .decidedSurvives: 2
    default: 1
    }
  }
}
