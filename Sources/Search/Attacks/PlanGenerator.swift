internal import PBFT
internal import Simulation

/// Generates one random attack plan: a number of view changes, competing requests, and faults for
/// each view.
///
/// A fault applies to all messages of one kind in one view. Choosing per view instead of per
/// message makes it likely to find the long runs that break agreement. Generation does not depend
/// on which rules are disabled.
struct PlanGenerator {
  let seeds: PlanSeeds
  let opening: Opening
  let settings: Settings
  let viewChanges: Int
  /// The replicas that this plan may make Byzantine.
  private(set) var byzantine: [ReplicaID] = []
  private var stages: [Plan.Stage]
  private var moveCount: Int = 0
  /// The plan's faults; some are dropped if the plan would exceed its limit on moves.
  private var faults: [Plan.Move] = []

  /// A command, with the stage and the tick at which it is performed.
  typealias TimedCommand = (stage: Int, tick: Int, command: Command)

  /// Returns the plan for `seeds`, without the preparatory commands of `opening`.
  static func plan(
    from seeds: PlanSeeds, after opening: Opening, mostMoves: Int, mostByzantine: Int
  ) -> Plan {
    let moves: Int = mostMoves - opening.moveCount
    var generator: PlanGenerator = PlanGenerator(seeds, opening, mostViewChanges: moves)
    generator.byzantine = generator.drawByzantineReplicas(atMost: mostByzantine)
    generator.addRequests()
    generator.addMisbehaviours()
    var informed: [ReplicaID] = []
    for stage in 0...generator.viewChanges {
      if stage > 0 { generator.addViewChange(to: stage, informed: informed) }
      informed = generator.addLinkFaults(in: stage)
      generator.addRestarts(in: stage)
      generator.addConflictingMessages(in: stage)
    }
    return generator.plan(mostFaults: moves - generator.viewChanges)
  }

  private init(_ seeds: PlanSeeds, _ opening: Opening, mostViewChanges: Int) {
    (self.seeds, self.opening, settings) = (seeds, opening, opening.run.world.settings)
    var random: RandomSource = seeds[.length]
    let count: Int =
      switch random.below(100) {
      case ..<15: 0
      case ..<65: 1
      case ..<92: 2
      case ..<98: 3
      default: random.number(0...mostViewChanges)
      }
    viewChanges = min(count, mostViewChanges)
    stages = Array(repeating: Plan.Stage(), count: viewChanges + 1)
    if random.chance(5) { stages[viewChanges].end = .afterTimeouts(2) }
  }

  private func plan(mostFaults: Int) -> Plan {
    var random: RandomSource = seeds[.excessMoves]
    let dropped: [Plan.Move] = random.some(faults.count - mostFaults, of: faults)
    var plan: Plan = Plan(stages: stages).filter { !dropped.contains($0.move) }
    for index in plan.stages.indices { plan.stages[index].actions.sort { $0.tick < $1.tick } }
    return plan
  }

  // MARK: Adding moves

  /// Adds one fault that consists of the given commands.
  mutating func add(_ commands: [TimedCommand]) {
    if !commands.isEmpty { faults.append(addMove(commands, isCounted: true)) }
  }

  /// Adds one fault whose commands all run at the same tick.
  mutating func add(_ commands: [Command], in stage: Int, at tick: Int) {
    add(commands.map { (stage, tick, $0) })
  }

  @discardableResult
  mutating func addMove(_ commands: [TimedCommand], isCounted: Bool, unlessInView: View? = nil)
    -> Plan.Move
  {
    moveCount += 1
    let move: Plan.Move = Plan.Move(id: moveCount, isCounted: isCounted)
    for (stage, tick, command) in commands {
      stages[stage].actions.append(
        Plan.Action(move: move, tick: tick, command: command, unlessInView: unlessInView))
    }
    return move
  }

  /// Returns a random tick at which the stage may still have messages in flight.
  func anyTick(in stage: Int, _ random: inout RandomSource) -> Int {
    random.number(0...(stage == 0 ? 7 : 11))
  }

  // MARK: View changes and restarts

  /// Makes replicas time out, usually after cutting one replica off from the new view.
  ///
  /// - Parameters:
  ///   - stage: The stage of the new view.
  ///   - unblockedReplicas: The only replicas that received all votes of the old view. The view
  ///     change is most likely to go wrong if one of them is cut off.
  private mutating func addViewChange(to stage: Int, informed: [ReplicaID]) {
    let (view, primary): (View, ReplicaID) = (opening.view(at: stage), opening.primary(at: stage))
    var candidates: [ReplicaID] = opening.members.filter { $0 != primary }
    var random: RandomSource = seeds[.exclusion, stage]
    if random.chance(75), !candidates.isEmpty {
      let likely: [ReplicaID] = informed.filter(candidates.contains)
      let excluded: ReplicaID = random.one(
        of: likely.isEmpty || random.chance(40) ? candidates : likely)
      let isIsolated: Bool = random.chance(70)
      let only: MessageFilter = MessageFilter(
        isIsolated ? nil : settings.protocol.viewChangeVoteKind, views: view...view)
      let links: LinkPattern = LinkPattern(
        from: .replica(excluded), to: nil, bothWays: isIsolated, only: only)
      add([.cut(links)], in: stage, at: Plan.Action.beforeTimeouts)
      if isIsolated { candidates.removeAll { $0 == excluded } }
    }
    random = seeds[.timeouts, stage]
    if random.chance(25) { stages[stage - 1].end = .atTick(anyTick(in: stage - 1, &random)) }
    // In Multi-Paxos each replica that times out would start a ballot of its own.
    let timedOut: [ReplicaID] =
      settings.protocol.hasBallots
      ? [primary]
      : random.some(
        random.chance(50) ? settings.members.cluster.weak : .max,
        of: (candidates + [primary]).sorted())
    addMove(
      timedOut.map { (stage, Plan.Action.timeouts, .fire(.replica($0), .viewChange)) },
      isCounted: true, unlessInView: view)
  }

  /// Sometimes restarts up to three replicas in turn, or crashes one replica permanently.
  private mutating func addRestarts(in stage: Int) {
    guard byzantine.count < settings.members.cluster.faultsTolerated else { return }
    var random: RandomSource = seeds[.restarts, stage]
    if random.chance(3) {
      let tick: Int = anyTick(in: stage, &random)
      return add([.crash(random.one(of: opening.members))], in: stage, at: tick)
    }
    guard random.chance(stage == 0 ? 8 : 45) else { return }
    let tick: Int =
      stage == 0 || random.chance(20)
      ? anyTick(in: stage, &random) : random.one(of: [Plan.Action.beforeTimeouts, 0])
    for replica in random.some(random.one(of: [1, 2, 2, 3]), of: opening.members) {
      // Only a protocol with recovery tolerates a lost disk.
      let losesDisk: Bool = settings.protocol.hasRecovery && random.chance(50)
      add(
        [.crash(replica), losesDisk ? .restartEmpty(replica) : .restart(replica)], in: stage,
        at: tick)
    }
  }
}
