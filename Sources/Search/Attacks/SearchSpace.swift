internal import PBFT
internal import Simulation

/// The inputs of a search for an attack: the goal, the limits and the states that an attack may
/// start from.
struct SearchSpace: Sendable {
  let goal: Condition
  /// The simulation run in its starting state, before any attack plan has been applied.
  let initialRun: PlanRun
  let seed: UInt64
  /// The maximum number of faults and view changes in one attack plan.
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

  /// Generates a random attack plan and runs it from a randomly chosen starting state.
  ///
  /// The returned plan begins with the steps that lead from `initialRun` to that state.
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
