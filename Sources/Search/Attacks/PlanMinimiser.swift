internal import Simulation

/// Shortens a successful plan, one trial at a time.
struct PlanMinimiser: Sendable {
  /// The unit that one pass tries to remove: whole moves (such as a fault), or single commands.
  private enum Pass: Sendable { case moves, commands }

  private let number: Int
  private var plan: Plan
  private var best: PlanRun
  /// The remaining passes; moves are tried twice, because removing commands can make a whole move
  /// unnecessary.
  private var passes: [Pass] = [.moves, .commands, .moves]
  /// The delta debugger for the current pass; each element is all the actions of one move, or a
  /// single action.
  private var debugger: DeltaDebugger<[Plan.Action]> = DeltaDebugger([])
  private let goal: Condition

  init(_ plan: Plan, number: Int, in space: SearchSpace) {
    (self.plan, self.number, goal) = (plan, number, space.goal)
    best = space.play(plan)
    precondition(best.isSuccess, "a plan must play the same with and without its cached opening")
    debugger = DeltaDebugger(parts)
  }

  /// The shortest attack so far.
  var attack: Attack {
    let counted: Int = best.performed.moves.count(where: \.isCounted)
    // A link cut that blocks a competing request counts as a move only if there is no other fault.
    let isBlocking: Bool = best.performed.contains {
      if case .cut = $0.command { true } else { false }
    }
    return Attack(
      goal: goal, steps: best.steps, moveCount: max(counted, isBlocking ? 1 : 0), plan: number)
  }

  var isOver: Bool { passes.isEmpty }

  mutating func tryShorterPlan(in space: SearchSpace) {
    guard let candidate = debugger.candidate else {
      passes.removeFirst()
      debugger = DeltaDebugger(parts)
      return
    }
    let kept: Set<Plan.Action> = Set(candidate.joined())
    let isCommandPass: Bool = passes.first == .commands
    let shorter: Plan = plan.filter { kept.contains($0) || isCommandPass && $0.command.definesMove }
    let run: PlanRun = space.play(shorter)
    guard run.isSuccess else { return debugger.reject() }
    (plan, best) = (shorter, run)
    debugger.accept(parts)
  }

  /// The performed actions, divided into the units that this pass leaves out.
  private var parts: [[Plan.Action]] {
    let actions: [Plan.Action] = best.performed
    guard passes.first == .commands else {
      return actions.moves.map { move in actions.filter { $0.move == move } }
    }
    // Identical actions, such as repeated preparatory requests, are kept or removed together.
    var seen: Set<Plan.Action> = []
    return actions.filter { !$0.command.definesMove && seen.insert($0).inserted }.map { [$0] }
  }
}

extension Command {
  /// Whether the minimiser may remove the command only together with the rest of its fault, which
  /// would be hard to follow without it.
  fileprivate var definesMove: Bool {
    switch self {
    case .misbehave, .crash, .restart, .restartEmpty: true
    case .forge(let forgery): if case .prePrepare = forgery.content { true } else { false }
    default: false
    }
  }
}
