internal import PBFT
internal import Simulation

/// Runs attack plans on a copy of a simulation, and stops as soon as the goal holds.
///
/// Commands that are invalid, or that would make too many replicas faulty, are skipped.
struct AttackPlanRunner: Sendable {
  private(set) var world: World
  /// The commands that reproduce the attack so far, including the `run` commands that advance time.
  private(set) var steps: [Attack.Step] = []
  /// The actions of the attack plan that have been carried out so far.
  private(set) var performedActions: [AttackPlan.Action] = []
  private var hasReachedGoal: Bool = false
  /// Whether the run was stopped because a stage of the attack plan processed too many events.
  ///
  /// This can happen under heavy load or with rules disabled.
  private(set) var hasReachedStepLimit: Bool = false

  private let goal: Condition
  /// The number of replicas that the attack may make faulty at the same time.
  ///
  /// A value below the cluster's f is treated as f.
  private let maxFaulty: Int
  private let initialFaultCount: Int
  /// The simulation step at which to give up on the attack plan; it is reset at the start of each
  /// stage of the plan.
  private var stepLimit: Int = .max

  /// The maximum number of ticks to wait for the network to become idle.
  ///
  /// A tick is half the maximum message latency. The wait is long enough for a view change and one
  /// request.
  private static let maxTicksUntilNetworkIdle: Int = 24

  init(from world: World, goal: Condition, maxFaulty: Int) {
    self.world = world.copyForTrialRun(for: goal)
    // Without optimisations, only a goal that names linearizability can observe it.
    if !Invariant.linearizable.isChecked(under: world.settings),
      !goal.atoms.contains(.violated(.linearizable))
    {
      self.world.stopCheckingLinearizability()
    }
    (self.goal, self.maxFaulty, initialFaultCount) = (goal, maxFaulty, world.faultCount)
  }

  /// Whether the attack has reached its goal without making too many replicas faulty.
  ///
  /// The limit is checked again here, because a reconfiguration can add faulty replicas to the
  /// cluster. If the cluster started with more than `faultLimit` faulty replicas, that initial
  /// number is the limit.
  var isSuccess: Bool { hasReachedGoal && isWithinFaultLimit }
  var isWithinFaultLimit: Bool { world.faultCount <= max(faultLimit, initialFaultCount) }

  /// The number of faults and view changes so far.
  var moveCount: Int { performedActions.distinctMoves.count(where: \.countsTowardsLimit) }

  private var faultLimit: Int { max(maxFaulty, world.cluster.faultsTolerated) }
  var isOver: Bool { hasReachedGoal || hasReachedStepLimit }
  var tickMicroseconds: Int { (world.configuration.mostLatency.microseconds + 1) / 2 }

  /// Runs the stages of `plan`, starting from the current state.
  mutating func play(_ plan: AttackPlan) {
    for stage in plan.stages where !isOver { play(stage, spareTicks: plan.spareTicks) }
  }

  mutating func play(_ stage: AttackPlan.Stage, spareTicks: Int = 0) {
    let firstStep: Int = world.step
    let replicaCount: Int = world.cluster.replicaCount
    stepLimit = world.step + max(1_000, 50 * replicaCount * replicaCount)
    var tick: Int = 0
    for action in stage.actions {
      run(microseconds: (action.tick - tick) * tickMicroseconds)
      tick = max(tick, action.tick)
      perform(action)
    }
    let timeoutMicroseconds: Int = world.settings.viewChangeTimeout.microseconds
    switch stage.endCondition {
    case .whenNetworkIdle:
      let start: Instant = world.now
      runUntilNetworkIdle()
      if world.now > start { run(microseconds: spareTicks * tickMicroseconds) }
    case .atTick(let lastTick): run(microseconds: (lastTick - tick) * tickMicroseconds)
    case .afterTimeouts(let count): run(microseconds: count * timeoutMicroseconds)
    case .whenRequestsComplete:
      runUntilNetworkIdle()
      for _ in 0..<16 where world.clients.contains(where: { $0.outstandingRequest != nil }) {
        run(microseconds: timeoutMicroseconds / 2)
        runUntilNetworkIdle()
      }
      if world.step > firstStep { run(microseconds: spareTicks * tickMicroseconds) }
    }
  }

  private mutating func perform(_ action: AttackPlan.Action) {
    guard !isOver, isAllowed(action), (try? world.perform(action.command)) != nil else { return }
    performedActions.append(action)
    steps.append(Attack.Step(action.command, attackerMoveID: action.move.id))
    hasReachedGoal = world.holds(goal)
  }

  private func isAllowed(_ action: AttackPlan.Action) -> Bool {
    if let view = action.targetView, case .fire(.replica(let replica), _) = action.command {
      return world.viewStatus(of: replica).map { $0.view < view } ?? false
    }
    guard let replica = action.command.faultyReplica else { return true }
    guard world.members.replicas.contains(replica) else { return false }
    let correctReplicas: [ReplicaID] = world.correctReplicas
    return !correctReplicas.contains(replica)
      || world.cluster.replicaCount - correctReplicas.count < faultLimit
  }

  private mutating func runUntilNetworkIdle() {
    for _ in 0..<Self.maxTicksUntilNetworkIdle {
      guard !isOver, world.hasImminentMessage else { return }
      run(microseconds: tickMicroseconds)
    }
  }

  /// Advances the simulation, and records a command in `steps` that reproduces the advance.
  ///
  /// Nothing is recorded if the step limit is reached.
  private mutating func run(microseconds: Int) {
    guard microseconds > 0, !isOver else { return }
    var totalDuration: Duration = Duration(microseconds: microseconds)
    let end: Instant = world.now + totalDuration
    let result: World.StopReason = world.processEvents(
      dueBy: end, orUntil: goal, maxEvents: stepLimit - world.step)
    hasReachedStepLimit = result == .reachedEventLimit
    guard !hasReachedStepLimit else { return }
    if result == .noEventDue { world.wait(until: end) }
    // Merge consecutive `run` commands into one.
    if case .run(let previousDuration)? = steps.last?.command {
      totalDuration = Duration(microseconds: previousDuration.microseconds + microseconds)
      steps.removeLast()
    }
    if result == .reachedGoal {
      hasReachedGoal = true
      steps.append(
        Attack.Step(
          .runUntil(goal, within: totalDuration > World.defaultRunTimeLimit ? totalDuration : nil)))
    } else {
      hasReachedGoal = world.holds(goal)
      steps.append(Attack.Step(.run(totalDuration)))
    }
  }
}

extension Command {
  /// The replica that this command makes faulty, if any.
  ///
  /// Only the commands that attack plans use are recognised.
  fileprivate var faultyReplica: ReplicaID? {
    switch self {
    case .crash(let replica), .silence(let replica), .equivocate(let replica, _),
      .misbehave(let replica, _), .twin(let replica, _):
      replica
    case .forge(let forgery): forgery.from
    default: nil
    }
  }
}
