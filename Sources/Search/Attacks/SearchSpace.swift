internal import PBFT
internal import Simulation

/// The starting states, limits and goal that all plans of one attack search share.
struct SearchSpace: Sendable {
  let goal: Condition
  /// The simulation run in its starting state, before any attack plan has been applied.
  let start: PlanRun
  let seed: UInt64
  private let maxMoves: Int
  private let maxByzantine: Int
  private let openings: [RandomSource.WeightedChoice<Opening>]

  init(for goal: Condition, from world: World, limits: SearchLimits) {
    (self.goal, seed, maxMoves) = (goal, limits.seed, limits.moves)
    maxByzantine = limits.byzantineReplicas(in: world)
    start = PlanRun(from: world, goal: goal, maxFaulty: maxByzantine)
    openings = Opening.all(after: start, maxMoves: maxMoves)
  }

  static let faultFreePlanCount: Int = 2

  /// The plans that are tried first.
  ///
  /// They contain no faults, because waiting or sending many requests may be enough to reach the
  /// goal.
  var plansWithoutFaults: [Plan] {
    [
      Plan(stages: [Plan.Stage(end: .afterTimeouts(30))]),
      Plan(stages: Opening.requests(50, in: start.world)),
    ]
  }

  /// Generates a plan from `seeds` and runs it; the returned plan includes its preparatory stages.
  func play(_ seeds: PlanSeeds) -> (plan: Plan, run: PlanRun) {
    var random: RandomSource = seeds[.opening]
    let opening: Opening = random.draw(from: openings)
    let plan: Plan = PlanGenerator.plan(
      from: seeds, after: opening, maxMoves: maxMoves, maxByzantine: maxByzantine)
    var run: PlanRun = opening.run
    run.play(plan)
    return (Plan(stages: opening.preparations.stages + plan.stages), run)
  }

  func play(_ plan: Plan) -> PlanRun {
    var run: PlanRun = start
    run.play(plan)
    return run
  }
}
