internal import PBFT
internal import Simulation

/// The starting states, limits and goal shared by all candidate attacks (plans) in one search.
struct SearchSpace: Sendable {
  let goal: Condition
  /// The simulation run in its starting state, before any attack plan has been applied.
  let initialRun: PlanRun
  let seed: UInt64
  private let maxMoves: Int
  private let maxByzantine: Int
  private let startingStates: [RandomSource.WeightedChoice<StartingState>]

  init(for goal: Condition, from world: World, limits: SearchLimits) {
    (self.goal, seed, maxMoves) = (goal, limits.seed, limits.maxMovesPerPlan)
    maxByzantine = limits.maxByzantineCount(in: world)
    initialRun = PlanRun(from: world, goal: goal, maxFaulty: maxByzantine)
    startingStates = StartingState.all(after: initialRun, maxMoves: maxMoves)
  }

  static let faultFreePlanCount: Int = 2

  /// The attack plans that the search tries first.
  ///
  /// They inject no faults, because merely waiting or sending many requests may reach the search's
  /// goal.
  var plansWithoutFaults: [Plan] {
    [
      Plan(stages: [Plan.Stage(end: .afterTimeouts(30))]),
      Plan(stages: StartingState.requestStages(50, in: initialRun.world)),
    ]
  }

  /// Generates a random attack plan from `seeds` and runs it.
  ///
  /// The returned plan includes the stages that set up its starting state.
  func play(_ seeds: PlanSeeds) -> (plan: Plan, run: PlanRun) {
    var random: RandomSource = seeds[.startingState]
    let startingState: StartingState = random.draw(from: startingStates)
    let plan: Plan = PlanGenerator.plan(
      from: seeds, after: startingState, maxMoves: maxMoves, maxByzantine: maxByzantine)
    var run: PlanRun = startingState.run
    run.play(plan)
    return (Plan(stages: startingState.preparatoryPlan.stages + plan.stages), run)
  }

  func play(_ plan: Plan) -> PlanRun {
    var run: PlanRun = initialRun
    run.play(plan)
    return run
  }
}
