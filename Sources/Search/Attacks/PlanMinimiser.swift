internal import Simulation

/// Shortens an attack plan that reached its goal, by testing one smaller version at a time.
struct PlanMinimiser: Sendable {
  /// What one minimisation pass tries to remove from the attack.
  ///
  /// `attackerMoves` removes a whole fault, view change or request, with all of its commands.
  /// `singleCommands` removes individual commands.
  private enum Pass: Sendable { case attackerMoves, singleCommands }

  private let planNumber: Int
  private var plan: AttackPlan
  private var shortestRun: AttackPlanRunner
  /// The minimisation passes that have not finished yet.
  ///
  /// `attackerMoves` runs twice, because the attack may need fewer faults after single commands
  /// have been removed.
  private var passes: [Pass] = [.attackerMoves, .singleCommands, .attackerMoves]
  /// The delta-debugging search that chooses which actions to try removing next.
  private var deltaDebugger: DeltaDebugger<[AttackPlan.Action]> = DeltaDebugger([])
  private let goal: Condition

  init(_ plan: AttackPlan, planNumber: Int, in space: SearchSpace) {
    (self.plan, self.planNumber, goal) = (plan, planNumber, space.goal)
    shortestRun = space.runPlan(plan)
    precondition(
      shortestRun.isSuccess, "a plan must play the same with and without its cached opening")
    deltaDebugger = DeltaDebugger(removableActionGroups)
  }

  /// The shortest attack so far.
  var attack: Attack {
    let attackerMoveCount: Int = shortestRun.performedActions.distinctMoves.count(
      where: \.countsTowardsLimit)
    // Report at least one attacker move if the attack cuts a link. `attackerMoveCount` could be
    // zero, because it omits cuts whose sole purpose is to hide a request from the primary.
    let hasLinkCut: Bool = shortestRun.performedActions.contains {
      if case .cut = $0.command { true } else { false }
    }
    return Attack(
      goal: goal, steps: shortestRun.steps,
      attackerMoveCount: max(attackerMoveCount, hasLinkCut ? 1 : 0),
      attemptNumber: planNumber)
  }

  var isFinished: Bool { passes.isEmpty }

  mutating func tryShorterPlan(in space: SearchSpace) {
    guard let candidate = deltaDebugger.candidate else {
      passes.removeFirst()
      deltaDebugger = DeltaDebugger(removableActionGroups)
      return
    }
    let keptActions: Set<AttackPlan.Action> = Set(candidate.joined())
    let removesSingleCommands: Bool = passes.first == .singleCommands
    let shorterPlan: AttackPlan = plan.filter {
      keptActions.contains($0) || removesSingleCommands && $0.command.isEssentialToFault
    }
    let run: AttackPlanRunner = space.runPlan(shorterPlan)
    guard run.isSuccess else { return deltaDebugger.reject() }
    (plan, shortestRun) = (shorterPlan, run)
    deltaDebugger.accept(removableActionGroups)
  }

  /// The candidates for removal from the attack; each inner array is kept or removed as a whole.
  private var removableActionGroups: [[AttackPlan.Action]] {
    let actions: [AttackPlan.Action] = shortestRun.performedActions
    guard passes.first == .singleCommands else {
      return actions.distinctMoves.map { move in actions.filter { $0.move == move } }
    }
    // Identical actions, such as the same request sent several times, are kept or removed together.
    var seenActions: Set<AttackPlan.Action> = []
    return actions.filter { !$0.command.isEssentialToFault && seenActions.insert($0).inserted }.map
    {
      [$0]
    }
  }
}

extension Command {
  /// Whether this command is an essential part of a fault, so that the minimiser must not remove it
  /// separately.
  ///
  /// For example, forged votes would be hard to understand without the forged PRE-PREPARE that they
  /// vote for.
  fileprivate var isEssentialToFault: Bool {
    switch self {
    case .misbehave, .crash, .restart, .restartEmpty: true
    case .forge(let forgery): if case .prePrepare = forgery.content { true } else { false }
    default: false
    }
  }
}
