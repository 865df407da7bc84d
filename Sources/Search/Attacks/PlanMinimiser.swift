internal import Simulation

/// Shortens a successful plan, one trial at a time.
struct PlanMinimiser: Sendable {
  /// The unit that one pass tries to remove: whole moves (such as a fault), or single commands.
  private enum Pass: Sendable { case moves, commands }

  private let planNumber: Int
  private var plan: Plan
  private var shortestRun: PlanRun
  /// The remaining passes; moves are tried twice, because removing commands can make a whole move
  /// unnecessary.
  private var passes: [Pass] = [.moves, .commands, .moves]
  /// The delta debugger for the current pass; each element is all the actions of one move, or a
  /// single action.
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
    let countedMoves: Int = shortestRun.performedActions.moves.count(where: \.isCounted)
    // A link cut that blocks a competing request counts as a move only if there is no other fault.
    let isBlocking: Bool = shortestRun.performedActions.contains {
      if case .cut = $0.command { true } else { false }
    }
    return Attack(
      goal: goal, steps: shortestRun.steps, moveCount: max(countedMoves, isBlocking ? 1 : 0),
      planNumber: planNumber)
  }

  var isOver: Bool { passes.isEmpty }

  mutating func tryShorterPlan(in space: SearchSpace) {
    guard let candidate = debugger.candidate else {
      passes.removeFirst()
      debugger = DeltaDebugger(removableUnits)
      return
    }
    let kept: Set<Plan.Action> = Set(candidate.joined())
    let isCommandPass: Bool = passes.first == .commands
    let shorter: Plan = plan.filter {
      kept.contains($0) || isCommandPass && $0.command.isEssentialToMove
    }
    let run: PlanRun = space.play(shorter)
    guard run.isSuccess else { return debugger.reject() }
    (plan, shortestRun) = (shorter, run)
    debugger.accept(removableUnits)
  }

  /// The performed actions, divided into the units that this pass leaves out.
  private var removableUnits: [[Plan.Action]] {
    let actions: [Plan.Action] = shortestRun.performedActions
    guard passes.first == .commands else {
      return actions.moves.map { move in actions.filter { $0.move == move } }
    }
    // Identical actions, such as repeated preparatory requests, are kept or removed together.
    var seen: Set<Plan.Action> = []
    return actions.filter { !$0.command.isEssentialToMove && seen.insert($0).inserted }.map { [$0] }
  }
}

extension Command {
  /// Whether the minimiser may remove the command only together with the rest of its fault, which
  /// would be hard to follow without it.
  fileprivate var isEssentialToMove: Bool {
    switch self {
    case .misbehave, .crash, .restart, .restartEmpty: true
    case .forge(let forgery): if case .prePrepare = forgery.content { true } else { false }
    default: false
    }
  }
}
