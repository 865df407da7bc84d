internal import Simulation

/// Shortens an attack plan that reached its goal, by testing one smaller version at a time.
struct PlanMinimiser: Sendable {
  /// What one minimisation pass tries to remove: single commands, or whole moves.
  ///
  /// A move consists of all the commands of one fault, view change or request.
  private enum Pass: Sendable { case moves, commands }

  private let planNumber: Int
  private var plan: Plan
  private var shortestRun: PlanRun
  /// The minimisation passes that have not finished yet.
  ///
  /// The `.moves` pass runs twice, because removing single commands can make a whole fault
  /// unnecessary.
  private var passes: [Pass] = [.moves, .commands, .moves]
  /// The delta debugger for the current pass.
  ///
  /// Each element that it may remove is either a single action, or all the actions of one fault,
  /// view change or request.
  private var debugger: DeltaDebugger<[Plan.Action]> = DeltaDebugger([])
  private let goal: Condition

  init(_ plan: Plan, planNumber: Int, in space: SearchSpace) {
    (self.plan, self.planNumber, goal) = (plan, planNumber, space.goal)
    shortestRun = space.play(plan)
    precondition(
      shortestRun.isSuccess, "a plan must play the same with and without its cached opening")
    debugger = DeltaDebugger(removableUnits)
  }

  /// The shortest attack so far.
  var attack: Attack {
    let moveCount: Int = shortestRun.performedActions.moves.count(where: \.isCounted)
    // `moveCount` excludes link cuts that only keep a request from the primary. If the attack has
    // no other fault or view change, count those cuts as one move.
    let hasLinkCut: Bool = shortestRun.performedActions.contains {
      if case .cut = $0.command { true } else { false }
    }
    return Attack(
      goal: goal, steps: shortestRun.steps, moveCount: max(moveCount, hasLinkCut ? 1 : 0),
      planNumber: planNumber)
  }

  var isOver: Bool { passes.isEmpty }

  mutating func tryShorterPlan(in space: SearchSpace) {
    guard let candidate = debugger.candidate else {
      passes.removeFirst()
      debugger = DeltaDebugger(removableUnits)
      return
    }
    let keptActions: Set<Plan.Action> = Set(candidate.joined())
    let isCommandPass: Bool = passes.first == .commands
    let shorterPlan: Plan = plan.filter {
      keptActions.contains($0) || isCommandPass && $0.command.isEssentialToMove
    }
    let run: PlanRun = space.play(shorterPlan)
    guard run.isSuccess else { return debugger.reject() }
    (plan, shortestRun) = (shorterPlan, run)
    debugger.accept(removableUnits)
  }

  /// The performed actions, divided into the groups that the current pass tries to remove.
  private var removableUnits: [[Plan.Action]] {
    let actions: [Plan.Action] = shortestRun.performedActions
    guard passes.first == .commands else {
      return actions.moves.map { move in actions.filter { $0.move == move } }
    }
    // Identical actions, such as the same request sent several times, are kept or removed together.
    var seenActions: Set<Plan.Action> = []
    return actions.filter { !$0.command.isEssentialToMove && seenActions.insert($0).inserted }.map {
      [$0]
    }
  }
}

extension Command {
  /// Whether the command may be removed only together with the other commands of the same fault.
  ///
  /// Removing it alone would make the reported attack hard to understand.
  fileprivate var isEssentialToMove: Bool {
    switch self {
    case .misbehave, .crash, .restart, .restartEmpty: true
    case .forge(let forgery): if case .prePrepare = forgery.content { true } else { false }
    default: false
    }
  }
}
