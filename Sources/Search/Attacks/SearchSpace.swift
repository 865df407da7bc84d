internal import PBFT
internal import Simulation

/// The inputs of a search for an attack: the goal, the limits and the states that an attack may
/// start from.
struct SearchSpace: Sendable {
  let goal: Condition
  /// A runner that holds the simulation as it was when the search began.
  let initialRunner: AttackPlanRunner
  let seed: UInt64
  /// The maximum number of faults and view changes in one attack plan.
  private let maxFaultsAndViewChanges: Int
  private let maxByzantine: Int
  private let startingStates: [RandomSource.WeightedChoice<StartingState>]

  init(for goal: Condition, from world: World, limits: SearchLimits) {
    (self.goal, seed, maxFaultsAndViewChanges) = (goal, limits.seed, limits.maxMovesPerPlan)
    maxByzantine = limits.maxByzantineCount(in: world)
    initialRunner = AttackPlanRunner(from: world, goal: goal, maxFaulty: maxByzantine)
    startingStates = StartingState.all(after: initialRunner, maxMoves: maxFaultsAndViewChanges)
  }

  static let faultFreePlanCount: Int = 2

  /// The attack plans that the search tries first.
  ///
  /// They inject no faults, because merely waiting or sending many requests may reach the search's
  /// goal.
  var plansWithoutFaults: [AttackPlan] {
    [
      AttackPlan(stages: [AttackPlan.Stage(endCondition: .afterTimeouts(30))]),
      AttackPlan(stages: StartingState.makeRequestStages(50, in: initialRunner.world)),
    ]
  }

  /// Generates a random attack plan and runs it from a randomly chosen starting state.
  ///
  /// The returned plan begins with the actions that lead to the starting state.
  func runRandomPlan(_ seeds: AttackPlanSeeds) -> (plan: AttackPlan, run: AttackPlanRunner) {
    var random: RandomSource = seeds[.startingState]
    let startingState: StartingState = random.weightedElement(from: startingStates)
    let plan: AttackPlan = PlanGenerator.plan(
      from: seeds, after: startingState, maxMoves: maxFaultsAndViewChanges,
      maxByzantine: maxByzantine)
    var run: AttackPlanRunner = startingState.runAfterSetup
    run.play(plan)
    return (AttackPlan(stages: startingState.setupPlan.stages + plan.stages), run)
  }

  func runPlan(_ plan: AttackPlan) -> AttackPlanRunner {
    var run: AttackPlanRunner = initialRunner
    run.play(plan)
    return run
  }
}
