internal import PBFT
internal import Simulation

/// Builds an attack plan while running it, so that each move can aim at the current state.
///
/// The attacker sees what the replicas and clients have done, but not which rules are disabled.
struct Attacker {
  private(set) var run: AttackPlanRunner
  /// The stages that have run so far.
  private(set) var plan: AttackPlan
  let goal: Condition
  let maxByzantine: Int
  /// The members that the attacker controls, whether or not they have misbehaved yet.
  var byzantine: [ReplicaID]
  /// The requests that the attack uses, in order; one that is sent again appears twice.
  var requests: [RequestName] = []
  /// For each Byzantine replica, the move to which its forged proposals and votes belong.
  var forgeryMoves: [ReplicaID: AttackPlan.Move] = [:]

  private let seeds: AttackPlanSeeds
  private var choiceCount: Int = 0
  private var movesLeft: Int
  private var lastMoveID: Int
  /// The actions that the next call of ``wait(_:)`` performs.
  private var pendingActions: [AttackPlan.Action] = []

  init(from start: StartingState, seeds: AttackPlanSeeds, in space: SearchSpace) {
    (plan, run, self.seeds) = (start.setupPlan, start.runAfterSetup, seeds)
    (goal, maxByzantine, lastMoveID) = (space.goal, space.maxByzantine, plan.lastMoveID)
    // A successful plan rarely needs all its moves, so it may exceed the limit before minimisation.
    movesLeft = space.maxMoves * 3 / 2 - run.moveCount
    byzantine = Array(run.world.members.replicas.filter(run.world.isFaulty).prefix(maxByzantine))
  }

  // MARK: The current state

  var settings: Settings { run.world.settings }
  var members: [ReplicaID] { run.world.members.replicas }
  var correct: [ReplicaID] { members.filter { !byzantine.contains($0) } }
  var view: View { run.world.view(afterViewChanges: 0) }
  var primary: ReplicaID { settings.primary(of: view) }
  var nextView: View { run.world.view(afterViewChanges: 1) }
  var nextPrimary: ReplicaID { settings.primary(of: nextView) }
  var correctBackups: [ReplicaID] { correct.filter { [primary] in $0 != primary } }
  var faultsTolerated: Int { max(run.world.cluster.faultsTolerated, 1) }

  // MARK: Building the plan

  /// Returns the random numbers for the next decision, which has a seed of its own.
  mutating func nextRandom() -> RandomSource {
    choiceCount += 1
    return seeds[decision: choiceCount]
  }

  mutating func chance(percent: Int) -> Bool {
    var random: RandomSource = nextRandom()
    return random.chance(percent: percent)
  }

  /// Schedules commands as one move, and returns nil if there are none or no move is left.
  @discardableResult
  mutating func add(_ commands: [Command], isFault: Bool = true, targetView: View? = nil)
    -> AttackPlan.Move?
  {
    guard !commands.isEmpty, !isFault || movesLeft > 0 else { return nil }
    (lastMoveID, movesLeft) = (lastMoveID + 1, movesLeft - (isFault ? 1 : 0))
    let move: AttackPlan.Move = AttackPlan.Move(id: lastMoveID, countsTowardsLimit: isFault)
    extend(move, with: commands, targetView: targetView)
    return move
  }

  /// Schedules further commands of an earlier move, such as the end of a link fault.
  mutating func extend(_ move: AttackPlan.Move?, with commands: [Command], targetView: View? = nil)
  {
    guard let move else { return }
    pendingActions += commands.map {
      AttackPlan.Action(move: move, tick: 0, command: $0, targetView: targetView)
    }
  }

  /// Runs a plan that was generated in advance.
  mutating func play(_ fixedPlan: AttackPlan) {
    let earlierMoveCount: Int = run.moveCount
    run.play(fixedPlan)
    plan.stages += fixedPlan.stages
    (lastMoveID, movesLeft) = (plan.lastMoveID, movesLeft - run.moveCount + earlierMoveCount)
    byzantine = Array(members.filter(run.world.isFaulty).prefix(maxByzantine))
  }

  /// Performs the scheduled commands, and lets time pass.
  mutating func wait(_ end: AttackPlan.EndCondition = .whenNetworkIdle) {
    defer { pendingActions = [] }
    guard !run.isOver else { return }
    let stage: AttackPlan.Stage = AttackPlan.Stage(actions: pendingActions, endCondition: end)
    plan.stages.append(stage)
    run.play(stage)
  }
}
