internal import Simulation

/// Makes one short, repeatable attack from the plans that have reached the goal.
///
/// It minimises every plan with a few other latency seeds, repairs the timing of the best one, and
/// minimises that again. While the result fails with any seed, it looks for more plans and repeats
/// this, up to a limit.
struct AttackRefiner: Sendable {
  private indirect enum Work: Sendable {
    case firstMinimisation(PlanMinimiser), repair(TimingRepair), lastMinimisation(PlanMinimiser)
    case furtherSearch(AttackPlanBatch)
  }

  /// The result, once the refiner has finished.
  private(set) var attack: Attack?

  private let seeds: LatencySeeds
  /// The number of the first plan that reached the goal.
  private let planNumber: Int
  private var untouchedPlans: [AttackPlan]
  /// The minimised plans that have not been repaired.
  private var shortlist: [TestedPlan] = []
  @CopyOnWrite private var work: Work?
  private var best: TestedPlan?
  private var batchIndex: Int
  /// How many more plans may be repaired, and how many steps may be spent on finding them.
  private var (repairsLeft, stepsLeft): (Int, Int) = (5, 1_000_000)

  private static let firstSeedCount: Int = 5

  /// Creates a refiner for one or more successful plans.
  init(_ plans: [NumberedPlan], in space: SearchSpace) {
    (untouchedPlans, planNumber) = (plans.map(\.plan), plans[0].number)
    batchIndex = (planNumber - 1) / AttackPlanBatch.size
    seeds = LatencySeeds(
      in: space, forRunsOf: space.runPlan(plans[0].plan).world.step - space.start.step)
  }

  /// Tests about one version of a plan.
  mutating func advance(in space: SearchSpace) {
    switch work.take() {
    case nil: beginNextPlan(in: space)
    case .firstMinimisation(var minimiser):
      minimiser.tryShorterPlan(in: space)
      guard minimiser.isFinished else { return work = .firstMinimisation(minimiser) }
      shortlist.append(
        TestedPlan(
          successful: minimiser.shortest.plan, with: seeds.prefix(3 * Self.firstSeedCount),
          in: space))
    case .repair(var repair):
      guard !repair.isFinished else {
        return work = .lastMinimisation(
          PlanMinimiser(repair.best.withFixedWaits(in: space), with: seeds))
      }
      repair.tryNextEdit(in: space)
      work = .repair(repair)
    case .lastMinimisation(var minimiser):
      minimiser.tryShorterPlan(in: space)
      guard minimiser.isFinished else { return work = .lastMinimisation(minimiser) }
      keepIfBest(minimiser.shortest, in: space)
      repairsLeft = best?.failureCount == 0 ? 0 : repairsLeft - 1
      beginNextBatch(in: space)
    case .furtherSearch(var batch):
      batch.tryNextPlan(in: space)
      guard batch.isOver || batch.stepCount > stepsLeft else { return work = .furtherSearch(batch) }
      (untouchedPlans, stepsLeft) = (batch.successfulPlans.map(\.plan), stepsLeft - batch.stepCount)
      if untouchedPlans.isEmpty { beginNextBatch(in: space) }
    }
  }

  private mutating func keepIfBest(_ plan: TestedPlan, in space: SearchSpace) {
    if let known = best, plan.cost <= known.cost, plan.run.moveCount <= space.maxMoves {
      best = plan
    }
  }

  private mutating func beginNextBatch(in space: SearchSpace) {
    guard repairsLeft > 0, stepsLeft > 0 else { return }
    batchIndex += 1
    work = .furtherSearch(AttackPlanBatch(batchIndex, of: .max, seed: space.seed))
  }

  private mutating func beginNextPlan(in space: SearchSpace) {
    if !untouchedPlans.isEmpty {
      work = .firstMinimisation(firstMinimiser(of: untouchedPlans.removeFirst(), in: space))
    } else if repairsLeft > 0, !shortlist.isEmpty {
      shortlist.sort { $0.cost < $1.cost }
      let next: TestedPlan = TestedPlan(
        successful: shortlist.removeFirst().plan, with: seeds, in: space)
      best = best ?? next
      work = .repair(TimingRepair(next, with: seeds))
    } else {
      attack = best?.attack(on: space.goal, planNumber: planNumber)
    }
  }

  /// Returns a minimiser that keeps a repeatable plan repeatable.
  ///
  /// Any other plan is only shortened, because a comparison of its failures would keep moves that
  /// merely shift the timing.
  private func firstMinimiser(of plan: AttackPlan, in space: SearchSpace) -> PlanMinimiser {
    let fewSeeds: LatencySeeds = seeds.prefix(Self.firstSeedCount)
    // The last stage leaves time for messages that a repair delays.
    let plan: AttackPlan = AttackPlan(
      stages: plan.stages + [AttackPlan.Stage(endCondition: .atTick(16))])
    let slower: TestedPlan? = TestedPlan(
      AttackPlan(stages: plan.stages, spareTicks: 2), with: fewSeeds, in: space)
    let tested: TestedPlan =
      slower.flatMap { $0.run.moveCount <= space.maxMoves ? $0 : nil }
      ?? TestedPlan(successful: plan, with: fewSeeds, in: space)
    return PlanMinimiser(tested, with: tested.failureCount == 0 ? fewSeeds : LatencySeeds())
  }
}
