internal import PBFT
internal import Simulation

/// A simulation state from which the search tries attacks.
///
/// The current state is one starting state. Some attacks need an unused sequence number, a
/// checkpoint, or a request that has already been answered. The search therefore prepares more
/// starting states by repairing faults, executing requests or changing the membership.
struct StartingState: Sendable {
  let setupPlan: AttackPlan
  /// The simulation after `setupPlan` has run; each attack starts from a copy of it.
  let runAfterSetup: AttackPlanRunner
  /// How much of the attacker's budget of moves was spent on reaching this state.
  ///
  /// For example, restarting a replica costs one move.
  let spentMoveCount: Int
  let members: [ReplicaID]
  /// The client requests that an attack can use in conflicting proposals for one sequence number.
  let competingRequests: [CompetingRequest]
  /// The two sequence numbers that an attack can target.
  ///
  /// The first is the sequence number that the slowest correct replica will execute next. The
  /// second is one above the highest sequence number that any correct replica has logged or
  /// executed.
  let targetSequenceNumbers: [SequenceNumber]
  private let view: View

  /// The operation of requests that only use up sequence numbers.
  static let fillerOperation: Operation = .add(key: "count", amount: 1)

  /// A client's pending request, or a request that the client has yet to send.
  struct CompetingRequest: Sendable {
    let name: RequestName
    let isSent: Bool
  }

  private init(_ setupPlan: AttackPlan, after initialRun: AttackPlanRunner) {
    var run: AttackPlanRunner = initialRun
    run.play(setupPlan)
    let world: World = run.world
    (self.setupPlan, self.runAfterSetup, members) = (
      setupPlan, run, world.members.replicas
    )
    spentMoveCount = run.moveCount
    view = world.view(afterViewChanges: 0)
    competingRequests = Self.competingRequests(in: world)
    targetSequenceNumbers = [
      (world.correctReplicas.map(world.lastExecuted).min() ?? .zero).next, world.nextFreeSequence,
    ]
  }

  /// Returns the view that the cluster would reach after `count` more view changes.
  func view(afterViewChanges count: Int) -> View {
    runAfterSetup.world.settings.view(count, after: view)
  }

  func primary(afterViewChanges count: Int) -> ReplicaID {
    runAfterSetup.world.settings.primary(of: view(afterViewChanges: count))
  }

  /// Returns up to three requests that can compete for one sequence number.
  ///
  /// Requests that await a result are listed first, followed by the next request of each idle
  /// client. If there is only one client, it contributes two consecutive requests.
  private static func competingRequests(in world: World) -> [CompetingRequest] {
    let clients: [Client] = world.clients.filter { !$0.id.isAdministrator }
    func nextRequest(of client: Client, skipping count: Int = 0) -> CompetingRequest {
      let timestamp: Int = client.lastTimestamp.number + client.queue.count + count + 1
      return CompetingRequest(name: RequestName(client.id, Timestamp(timestamp)), isSent: false)
    }
    var requests: [CompetingRequest] = clients.compactMap(\.outstandingRequest).map {
      CompetingRequest(name: RequestName($0), isSent: true)
    }
    requests += clients.filter { $0.outstandingRequest == nil }.map { nextRequest(of: $0) }
    if clients.count == 1 {
      requests.append(nextRequest(of: clients[0], skipping: requests[0].isSent ? 0 : 1))
    }
    return Array(requests.prefix(3))
  }
}

extension StartingState {
  /// Returns the starting states for a search, each with its weight for random selection.
  static func all(after initialRun: AttackPlanRunner, maxMoves: Int) -> [RandomSource
    .WeightedChoice<
      StartingState
    >]
  {
    let world: World = initialRun.world
    let repairStage: AttackPlan.Stage = makeRepairStage(in: world)
    var choices: [(weight: Int, stages: [AttackPlan.Stage])] = [(40, [])]
    if !repairStage.actions.isEmpty {
      choices += [
        (10, [AttackPlan.Stage(actions: repairStage.actions, endCondition: .atTick(0))]),
        (30, [repairStage]),
      ]
    }
    if world.clients.contains(where: { $0.outstandingRequest != nil }) {
      choices.append((15, [AttackPlan.Stage(endCondition: .whenRequestsComplete)]))
    }
    choices.append((2, [repairStage] + makeRequestStages(1, in: world)))
    if world.supports(.checkpoints) {
      // If a few requests can bring the cluster to just before a checkpoint, also start from there.
      // The attack's first request then triggers the checkpoint.
      let interval: Int = world.settings.checkpointInterval
      let lastUsedSequence: Int =
        StartingState(AttackPlan(stages: [repairStage]), after: initialRun).targetSequenceNumbers[1]
        .number - 1
      let requestCount: Int = interval - 1 - lastUsedSequence % interval
      if requestCount > 1, requestCount <= 20 {
        choices.append((2, [repairStage] + makeRequestStages(requestCount, in: world)))
      }
    }
    choices += makeMembershipStages(in: world).map { (3, [repairStage, $0]) }
    return choices.compactMap { weight, stages in
      let startingState: StartingState = StartingState(
        AttackPlan(stages: stages), after: initialRun)
      return startingState.spentMoveCount <= maxMoves
        && !startingState.runAfterSetup.hasReachedStepLimit
        ? .init(weight, startingState) : nil
    }
  }

  /// Returns `count` stages of an attack plan; in each stage, the first client sends a request and
  /// waits for the result.
  static func makeRequestStages(_ count: Int, in world: World) -> [AttackPlan.Stage] {
    let request: AttackPlan.Action = AttackPlan.Action(
      move: AttackPlan.Move(id: -1, countsTowardsLimit: false), tick: 0,
      command: .request(world.clients[0].id, fillerOperation))
    return Array(
      repeating: AttackPlan.Stage(actions: [request], endCondition: .whenRequestsComplete),
      count: count)
  }

  /// Returns alternative stages, in which the cluster gains or loses a member.
  private static func makeMembershipStages(in world: World) -> [AttackPlan.Stage] {
    // A smaller cluster must still tolerate the attacker, unless it is too small to be allowed.
    let mayShrink: Bool = !world.cluster.hasMinimumSize || world.cluster.faultsTolerated == 1
    let commands: [Command] =
      world.membershipCommands(joining: Array(world.spareMachines.prefix(1)), leaving: [])
      + world.membershipCommands(
        joining: [], leaving: world.members.replicas.suffix(mayShrink ? 1 : 0))
    return commands.map {
      AttackPlan.Stage(
        actions: [
          AttackPlan.Action(
            move: AttackPlan.Move(id: 0, countsTowardsLimit: true), tick: 0, command: $0)
        ], endCondition: .whenRequestsComplete)
    }
  }

  /// Returns the stage of an attack plan that repairs the cluster.
  ///
  /// It stops the periodic requests, heals the network, restarts crashed replicas and lets pending
  /// requests finish.
  private static func makeRepairStage(in world: World) -> AttackPlan.Stage {
    var commands: [Command] = world.loadInterval == nil ? [] : [.load(every: nil)]
    if !world.networkFaults.isEmpty { commands.append(.heal(nil)) }
    commands += world.members.replicas.filter(world.isCrashed).map { .restart($0) }
    let actions: [AttackPlan.Action] = commands.enumerated().map { index, command in
      AttackPlan.Action(
        move: AttackPlan.Move(id: -2 - index, countsTowardsLimit: command != .load(every: nil)),
        tick: 0,
        command: command)
    }
    return AttackPlan.Stage(actions: actions, endCondition: .whenRequestsComplete)
  }
}
