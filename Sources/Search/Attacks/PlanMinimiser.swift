internal import Simulation

/// Shortens an attack plan that reached its goal, by testing one smaller version at a time.
struct PlanMinimiser: Sendable {
  /// What one minimisation pass tries to remove: single commands, or whole attacker moves.
  ///
  /// An attacker move consists of all the commands of one fault, view change or request.
  private enum Pass: Sendable { case moves, commands }

  private let planNumber: Int
  private var plan: Plan
  private var shortestRun: PlanRun
  /// The minimisation passes that have not finished yet.
  ///
  /// The last pass repeats the first, because removing single commands can make a whole fault
  /// unnecessary.
  private var passes: [Pass] = [.moves, .commands, .moves]
  /// Chooses which groups of actions the current pass tries to remove next, by delta debugging.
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
    // A link cut that only keeps a request from the primary is not counted above. An attack that
    // needs only such cuts is still reported as one attacker move, not as zero.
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

  /// The groups of performed actions that the current pass tries to remove.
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
  /// Whether the command is the core of a fault, so that the minimiser removes it only by removing
  /// the whole fault.
  ///
  /// Without the command, the rest of the fault would be hard to understand in the reported attack.
  fileprivate var isEssentialToMove: Bool {
    switch self {
    case .misbehave, .crash, .restart, .restartEmpty: true
    case .forge(let forgery): if case .prePrepare = forgery.content { true } else { false }
    default: false
    }
  }
}
