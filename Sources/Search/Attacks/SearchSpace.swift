internal import PBFT
internal import Simulation

/// The inputs of a search for an attack: the goal, the limits and the states that an attack may
/// start from.
struct SearchSpace: Sendable {
  let goal: Condition
  /// The simulation as it was when the search began.
  let start: World
  /// The commands that lead from a new cluster to `start`, if they are known.
  let earlierCommands: [Command]?
  let limits: SearchLimits
  /// A runner that has not left `start` yet.
  let initialRunner: AttackPlanRunner
  let maxByzantine: Int
  /// The conditions that count as a near miss, with the nearest first.
  let lesserGoals: [Condition]
  private let startingStates: [RandomSource.WeightedChoice<StartingState>]
  private let strategies: [RandomSource.WeightedChoice<Strategy>]

  init(for goal: Condition, from world: World, after commands: [Command]?, limits: SearchLimits) {
    (self.goal, start, earlierCommands, self.limits) = (goal, world, commands, limits)
    maxByzantine = limits.maxByzantineCount(in: world)
    initialRunner = AttackPlanRunner(from: world, goal: goal, maxFaulty: maxByzantine)
    startingStates = StartingState.all(after: initialRunner, maxMoves: limits.maxMovesPerPlan)
    strategies = Strategy.allCases.map { [maxByzantine] in
      .init($0.weight(for: goal, under: world.settings, hasByzantine: maxByzantine > 0), $0)
    }
    lesserGoals = goal.lesserGoals(from: startingStates[0].value).filter {
      $0 != goal && (try? world.validate($0)) != nil && !world.holds($0)
    }
  }

  /// The maximum number of faults and view changes in an attack.
  var maxMoves: Int { limits.maxMovesPerPlan }
  var seed: UInt64 { limits.seed }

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
    random = seeds[.strategy]
    let strategy: Strategy = random.weightedElement(from: strategies)
    var attacker: Attacker = Attacker(from: startingState, seeds: seeds, in: self)
    switch strategy {
    case .competingViews:
      attacker.play(
        PlanGenerator.plan(
          from: seeds, after: startingState, maxMoves: maxMoves, maxByzantine: maxByzantine))
    case .lastingFault: attacker.playLastingFault()
    case .twoBehaviours: attacker.playTwoBehaviours()
    case .forgedProposals: attacker.playForgedProposals()
    case .loneDecision: attacker.playLoneDecision()
    case .forgedNewView: attacker.playForgedNewView()
    case .misledClients: attacker.playMisledClients()
    case .lateMessages: attacker.playLateMessages()
    case .interruptedViewChange: attacker.playInterruptedViewChange()
    case .membershipChange: attacker.playMembershipChange()
    }
    if !newlyViolatedInvariants(in: attacker.run).isEmpty { attacker.replaceLatestRequest() }
    return (attacker.plan, attacker.run)
  }

  /// Returns the invariants that a run has violated since the search began.
  func newlyViolatedInvariants(in run: AttackPlanRunner) -> [Invariant] {
    run.world.violations.dropFirst(start.violations.count).map(\.invariant).uniqued()
  }

  /// Returns the step and the time at which each stage of a plan ends.
  func stageEnds(of plan: AttackPlan) -> [(step: Int, time: Instant)] {
    var run: AttackPlanRunner = initialRunner
    return plan.stages.map {
      run.play($0, spareTicks: plan.spareTicks)
      return (run.world.step, run.world.now)
    }
  }

  func runPlan(_ plan: AttackPlan) -> AttackPlanRunner {
    var run: AttackPlanRunner = initialRunner
    run.play(plan)
    return run
  }
}
