internal import PBFT
internal import Simulation

/// Generates a random attack plan in which successive primaries get competing requests.
///
/// Breaking agreement can take a long series of lost messages, which is unlikely if each loss is
/// chosen separately. One random choice therefore affects many messages of a view.
///
/// The plan does not depend on which protocol rules are disabled.
struct PlanGenerator {
  let seeds: AttackPlanSeeds
  let startingState: StartingState
  let settings: Settings
  let viewChangeCount: Int
  /// The replicas that this plan may make Byzantine.
  private(set) var byzantineReplicas: [ReplicaID] = []
  /// The parts of the plan, one for each view.
  private var stages: [AttackPlan.Stage]
  private var lastAttackerMoveID: Int = 0
  /// The faults generated so far.
  ///
  /// If there are more than the plan's limit allows, some are removed at random at the end.
  private var faults: [AttackPlan.Move] = []

  /// A command and when to perform it.
  ///
  /// `stage` counts the view changes since the attack began, and `tick` is the time within that
  /// stage.
  typealias TimedCommand = (stage: Int, tick: Int, command: Command)

  /// Generates a random attack plan from `seeds`.
  ///
  /// The plan begins at `startingState` and does not include the commands that set up that state.
  static func plan(
    from seeds: AttackPlanSeeds, after startingState: StartingState, maxMoves: Int,
    maxByzantine: Int
  ) -> AttackPlan {
    let maxFaultsAndViewChanges: Int = maxMoves - startingState.spentMoveCount
    var generator: PlanGenerator = PlanGenerator(
      seeds, startingState, maxViewChanges: maxFaultsAndViewChanges)
    generator.byzantineReplicas = generator.chooseByzantineReplicas(atMost: maxByzantine)
    generator.addRequests()
    generator.addByzantineFaults()
    var replicasReceivingAllVotes: [ReplicaID] = []
    for stage in 0...generator.viewChangeCount {
      if stage > 0 {
        generator.addForgedViewChanges(in: stage)
        generator.addViewChange(to: stage, replicasReceivingAllVotes: replicasReceivingAllVotes)
      }
      replicasReceivingAllVotes = generator.addLinkFaults(in: stage)
      generator.addRestarts(in: stage)
      generator.addConflictingMessages(in: stage)
    }
    return generator.plan(maxFaults: maxFaultsAndViewChanges - generator.viewChangeCount)
  }

  private init(_ seeds: AttackPlanSeeds, _ startingState: StartingState, maxViewChanges: Int) {
    (self.seeds, self.startingState, settings) = (
      seeds, startingState, startingState.runAfterSetup.world.settings
    )
    var random: RandomSource = seeds[.viewChangeCount]
    let count: Int =
      switch random.integerBelow(100) {
      case ..<15: 0
      case ..<65: 1
      case ..<92: 2
      case ..<98: 3
      default: random.integer(in: 0...maxViewChanges)
      }
    viewChangeCount = min(count, maxViewChanges)
    stages = Array(repeating: AttackPlan.Stage(), count: viewChangeCount + 1)
    if random.chance(percent: 5) { stages[viewChangeCount].endCondition = .afterTimeouts(2) }
  }

  private func plan(maxFaults: Int) -> AttackPlan {
    var random: RandomSource = seeds[.droppedFaults]
    let droppedFaults: [AttackPlan.Move] = random.sample(faults.count - maxFaults, of: faults)
    var plan: AttackPlan = AttackPlan(stages: stages).filter { !droppedFaults.contains($0.move) }
    for index in plan.stages.indices { plan.stages[index].actions.sort { $0.tick < $1.tick } }
    return plan
  }

  // MARK: Adding faults and commands

  /// Adds one fault that consists of the given commands.
  mutating func addFault(_ commands: [TimedCommand]) {
    if !commands.isEmpty { faults.append(addAttackerMove(commands, countsTowardsLimit: true)) }
  }

  /// Adds one fault whose commands all run at the same simulated time.
  mutating func addFault(_ commands: [Command], in stage: Int, at tick: Int) {
    addFault(commands.map { (stage, tick, $0) })
  }

  // Adds a group of commands that together form one fault, view change or client request.
  @discardableResult
  mutating func addAttackerMove(
    _ commands: [TimedCommand], countsTowardsLimit: Bool, targetView: View? = nil
  )
    -> AttackPlan.Move
  {
    lastAttackerMoveID += 1
    let attackerMove: AttackPlan.Move = AttackPlan.Move(
      id: lastAttackerMoveID, countsTowardsLimit: countsTowardsLimit)
    for (stage, tick, command) in commands {
      stages[stage].actions.append(
        AttackPlan.Action(move: attackerMove, tick: tick, command: command, targetView: targetView))
    }
    return attackerMove
  }

  /// Returns a random time shortly after a view begins, when messages may still be in flight.
  ///
  /// The unit of time is a tick, which is half the maximum network latency.
  func randomTick(in stage: Int, _ random: inout RandomSource) -> Int {
    random.integer(in: 0...(stage == 0 ? 7 : 11))
  }

  // MARK: View changes and restarts

  /// Adds a view change to the plan by making replicas time out.
  ///
  /// Usually one replica is also kept out of the view change by blocking its messages. `stage` is
  /// the index of the new view within the plan.
  private mutating func addViewChange(to stage: Int, replicasReceivingAllVotes: [ReplicaID]) {
    let (view, primary): (View, ReplicaID) = (
      startingState.view(afterViewChanges: stage), startingState.primary(afterViewChanges: stage)
    )
    var candidates: [ReplicaID] = startingState.members.filter { $0 != primary }
    var random: RandomSource = seeds[.excludedReplica, stage]
    if random.chance(percent: 75), !candidates.isEmpty {
      // A view change is most likely to go wrong if it leaves out a replica that received all the
      // votes of the old view, so prefer those replicas.
      let preferredCandidates: [ReplicaID] = replicasReceivingAllVotes.filter(candidates.contains)
      let excludedReplica: ReplicaID = random.randomElement(
        of: preferredCandidates.isEmpty || random.chance(percent: 40)
          ? candidates : preferredCandidates)
      let isIsolated: Bool = random.chance(percent: 70)
      let filter: MessageFilter = MessageFilter(
        isIsolated ? nil : settings.protocol.viewChangeVoteKind, views: view...view)
      let links: LinkPattern = LinkPattern(
        from: .replica(excludedReplica), to: nil, bothWays: isIsolated, only: filter)
      addFault([.cut(links)], in: stage, at: AttackPlan.Action.beforeTimeoutsTick)
      if isIsolated { candidates.removeAll { $0 == excludedReplica } }
    }
    random = seeds[.timeouts, stage]
    if random.chance(percent: 25) {
      stages[stage - 1].endCondition = .atTick(randomTick(in: stage - 1, &random))
    }
    // In Multi-Paxos, every replica that times out starts its own ballot. To avoid competing
    // ballots, fire just one timer: the next leader's.
    let timedOutReplicas: [ReplicaID] =
      settings.protocol.hasBallots
      ? [primary]
      : random.sample(
        random.chance(percent: 50) ? settings.members.cluster.weakQuorum : .max,
        of: (candidates + [primary]).sorted())
    addAttackerMove(
      timedOutReplicas.map {
        (stage, AttackPlan.Action.timeoutsTick, .fire(.replica($0), .viewChange))
      },
      countsTowardsLimit: true, targetView: view)
  }

  /// Decides at random whether to add crashes to one view of the plan.
  ///
  /// Either one replica crashes and stays down, or up to three crash and restart in turn. Nothing
  /// is added if the plan already has f Byzantine replicas.
  private mutating func addRestarts(in stage: Int) {
    guard byzantineReplicas.count < settings.members.cluster.faultsTolerated else { return }
    var random: RandomSource = seeds[.restarts, stage]
    if random.chance(percent: 3) {
      let tick: Int = randomTick(in: stage, &random)
      return addFault(
        [.crash(random.randomElement(of: startingState.members))], in: stage, at: tick)
    }
    guard random.chance(percent: stage == 0 ? 8 : 45) else { return }
    let tick: Int =
      stage == 0 || random.chance(percent: 20)
      ? randomTick(in: stage, &random)
      : random.randomElement(of: [AttackPlan.Action.beforeTimeoutsTick, 0])
    // A replica that has just timed out has the most to forget.
    let timedOut: [ReplicaID] = stages[stage].actions.compactMap {
      if case .fire(.replica(let replica), _) = $0.command { replica } else { nil }
    }
    let candidates: [ReplicaID] =
      !timedOut.isEmpty && random.chance(percent: 60) ? timedOut : startingState.members
    for replica in random.sample(random.randomElement(of: [1, 2, 2, 3]), of: candidates) {
      // Erase the disk only if the protocol has a recovery procedure, because other protocols
      // cannot tolerate that loss.
      let losesDisk: Bool = settings.protocol.hasRecovery && random.chance(percent: 50)
      addFault(
        [.crash(replica), losesDisk ? .restartEmpty(replica) : .restart(replica)], in: stage,
        at: tick)
    }
  }
}
