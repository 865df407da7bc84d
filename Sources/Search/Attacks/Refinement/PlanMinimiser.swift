internal import PBFT
internal import Simulation

/// Shortens an attack plan that reached its goal, by testing one smaller version at a time.
///
/// A shorter plan is kept only if it fails with no more of the other latency seeds.
struct PlanMinimiser: Sendable {
  /// What one minimisation pass tries to remove from the attack.
  private enum Pass: Sendable { case moves, longWaits, singleCommands }

  /// Something that is kept or removed as a whole.
  private enum Part: Hashable, Sendable {
    case move(AttackPlan.Move)
    case longWait(stage: Int)
    /// An action, together with identical ones in its stage.
    case action(AttackPlan.Action, stage: Int)
  }

  private(set) var shortest: TestedPlan
  private let seeds: LatencySeeds
  /// The passes that have not finished yet.
  ///
  /// `moves` runs twice, because the attack may need fewer faults after the other passes.
  private var passes: [Pass] = [.moves, .longWaits, .singleCommands, .moves]
  private var deltaDebugger: DeltaDebugger<Part> = DeltaDebugger([])

  init(_ plan: TestedPlan, with seeds: LatencySeeds) {
    (shortest, self.seeds) = (plan, seeds)
    deltaDebugger = DeltaDebugger(removableParts)
  }

  /// Minimises a successful plan at once, without regard to other seeds.
  static func minimise(_ plan: AttackPlan, in space: SearchSpace) -> TestedPlan {
    var minimiser: PlanMinimiser = PlanMinimiser(
      TestedPlan(successful: plan, with: LatencySeeds(), in: space), with: LatencySeeds())
    while !minimiser.isFinished { minimiser.tryShorterPlan(in: space) }
    return minimiser.shortest
  }

  var isFinished: Bool { passes.isEmpty }

  mutating func tryShorterPlan(in space: SearchSpace) {
    guard let keptParts = deltaDebugger.candidate else {
      passes.removeFirst()
      deltaDebugger = DeltaDebugger(removableParts)
      return
    }
    let plan: AttackPlan = plan(without: Set(removableParts).subtracting(keptParts))
    let shorter: TestedPlan? = TestedPlan(plan, with: seeds, in: space) { failures, _ in
      failures > shortest.failureCount
    }
    guard let shorter else { return deltaDebugger.reject() }
    shortest = shorter
    deltaDebugger.accept(removableParts)
  }

  private func plan(without parts: Set<Part>) -> AttackPlan {
    let performed: Set<AttackPlan.Action> = Set(shortest.run.performedActions)
    var plan: AttackPlan = shortest.plan.filter {
      performed.contains($0) && !parts.contains(.move($0.move))
    }
    for case .action(let action, let stage) in parts {
      plan.stages[stage].actions.removeAll { $0 == action }
    }
    for case .longWait(let stage) in parts { plan.stages[stage].endCondition = .whenNetworkIdle }
    return plan
  }

  private var removableParts: [Part] {
    let actions: [AttackPlan.Action] = shortest.run.performedActions
    switch passes.first {
    case .moves: return actions.distinctMoves.map(Part.move)
    case .singleCommands:
      // Only other seeds can show whether a message just happens to arrive before its rival.
      let removable: Set<AttackPlan.Action> = Set(
        actions.filter {
          !$0.command.isCrashOrRestart && (seeds.count > 0 || !$0.command.preventsRace)
        })
      return shortest.plan.stages.enumerated().flatMap { index, stage in
        stage.actions.filter(removable.contains).uniqued().map { .action($0, stage: index) }
      }
    case .longWaits:
      return shortest.plan.stages.enumerated().compactMap { index, stage in
        switch stage.endCondition {
        case .afterTimeouts, .whenRequestsComplete: .longWait(stage: index)
        case .whenNetworkIdle, .atTick: nil
        }
      }
    case nil: return []
    }
  }
}

extension Command {
  fileprivate var preventsRace: Bool {
    switch self {
    case .misbehave, .deliver: true
    default: false
    }
  }

  /// Whether the command is half of a restart, which would be another fault without the other half.
  fileprivate var isCrashOrRestart: Bool {
    switch self {
    case .crash, .restart, .restartEmpty: true
    default: false
    }
  }
}
