internal import Simulation

/// A group of attack plans (scripts of faults) that a search tries in order.
///
/// The plans have consecutive numbers. Some are random variations of an earlier plan in the same
/// batch that nearly succeeded. Batches are independent of each other, so running them in parallel
/// does not change their plans.
struct PlanBatch: Sendable {
  static let size: Int = 250
  /// No more plans are tried once this many attacks have succeeded.
  ///
  /// The search reports the shortest successful attack.
  private static let maxSuccesses: Int = 8

  private(set) var planCount: Int = 0
  /// The number of events and commands that the batch's plans have simulated.
  private(set) var stepCount: Int = 0
  private(set) var successfulPlans: [(number: Int, plan: Plan)] = []

  private let planNumbers: Range<Int>
  private var random: RandomSource
  /// The seeds and score of the plan that came closest to violating agreement; the later plan wins
  /// a tie.
  private var closestPlan: (seeds: PlanSeeds, score: Int)?

  /// Creates batch number `index` of a search that tries `totalPlanCount` plans.
  init(_ index: Int, of totalPlanCount: Int, seed: UInt64) {
    planNumbers =
      index * Self.size..<index * Self.size + min(Self.size, totalPlanCount - index * Self.size)
    var seedMixer: RandomSource = RandomSource(seed)
    seedMixer = RandomSource(seedMixer.nextSeed() &+ UInt64(index))
    random = RandomSource(seedMixer.nextSeed())
  }

  var isOver: Bool { planCount == planNumbers.count || successfulPlans.count == Self.maxSuccesses }

  mutating func tryNextPlan(in space: SearchSpace) {
    let planIndex: Int = planNumbers.lowerBound + planCount
    let (plan, run): (Plan, PlanRun) = playPlan(planIndex, in: space)
    planCount += 1
    stepCount += run.world.step - space.initialRun.world.step
    if run.isSuccess { successfulPlans.append((planIndex + 1, plan)) }
  }

  private mutating func playPlan(_ planIndex: Int, in space: SearchSpace) -> (Plan, PlanRun) {
    if planIndex < SearchSpace.faultFreePlanCount {
      let plan: Plan = space.plansWithoutFaults[planIndex]
      return (plan, space.play(plan))
    }
    let seeds: PlanSeeds =
      random.chance(50)
      ? closestPlan?.seeds.mutated(&random) ?? PlanSeeds(&random) : PlanSeeds(&random)
    let (plan, run): (Plan, PlanRun) = space.play(seeds)
    let violations: ArraySlice<Violation> = run.world.violations.dropFirst(
      space.initialRun.world.violations.count)
    if let score = violations.map(\.invariant.nearMissScore).max(), score >= closestPlan?.score ?? 0
    {
      closestPlan = (seeds, score)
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
