internal import Simulation

/// A fixed range of plan numbers, tried in order.
///
/// A batch mutates only its own near misses. Its plans therefore depend on nothing but the seed and
/// its number, whichever job or shard tries them.
struct PlanBatch: Sendable {
  static let size: Int = 250
  /// It ends after this many successes, of which the shortest becomes the result.
  private static let mostSuccesses: Int = 8

  private(set) var planCount: Int = 0
  /// How many events and commands its plans have simulated.
  private(set) var stepCount: Int = 0
  private(set) var successes: [(number: Int, plan: Plan)] = []

  private let numbers: Range<Int>
  private var random: RandomSource
  /// The latest of the plans that came closest to a violation of agreement.
  private var nearMiss: (seeds: PlanSeeds, score: Int)?

  /// Batch number `index` of a search of `total` plans.
  init(_ index: Int, of total: Int, seed: UInt64) {
    numbers = index * Self.size..<index * Self.size + min(Self.size, total - index * Self.size)
    var mixer: RandomSource = RandomSource(seed)
    mixer = RandomSource(mixer.seed() &+ UInt64(index))
    random = RandomSource(mixer.seed())
  }

  var isOver: Bool { planCount == numbers.count || successes.count == Self.mostSuccesses }

  mutating func tryNextPlan(in space: SearchSpace) {
    let number: Int = numbers.lowerBound + planCount
    let (plan, run): (Plan, PlanRun) = playPlan(number, in: space)
    planCount += 1
    stepCount += run.world.step - space.start.world.step
    if run.isSuccess { successes.append((number + 1, plan)) }
  }

  private mutating func playPlan(_ number: Int, in space: SearchSpace) -> (Plan, PlanRun) {
    if number < SearchSpace.countWithoutFaults {
      let plan: Plan = space.plansWithoutFaults[number]
      return (plan, space.play(plan))
    }
    let seeds: PlanSeeds =
      random.chance(50)
      ? nearMiss?.seeds.mutated(&random) ?? PlanSeeds(&random) : PlanSeeds(&random)
    let (plan, run): (Plan, PlanRun) = space.play(seeds)
    let violations: ArraySlice<Violation> = run.world.violations.dropFirst(
      space.start.world.violations.count)
    if let score = violations.map(\.invariant.closenessToFork).max(), score >= nearMiss?.score ?? 0
    {
      nearMiss = (seeds, score)
    }
    return (plan, run)
  }
}

extension Invariant {
  /// Higher for the invariants from which agreement follows directly.
  fileprivate var closenessToFork: Int {
    switch self {
    case .preparedUnique, .committedSurvives, .heldOnce, .decidedSurvives: 2
    default: 1
    }
  }
}
