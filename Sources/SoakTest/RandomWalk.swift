package import PBFT
internal import Search
package import Simulation

/// A randomised PBFT run: random faults are injected, and then the cluster must recover.
///
/// At most f replicas are made Byzantine. The seed determines every random choice, so the same seed
/// gives the same run in every process.
package struct RandomWalk: Sendable {
  package let seed: UInt64
  /// The simulation, with a record of the commands performed on it.
  package internal(set) var soakRun: SoakRun
  /// The source of the run's random choices.
  package var randomSource: RandomSource
  /// The replicas that are Byzantine from the start.
  package let byzantineReplicas: [ReplicaID]

  /// The client that is faulty from the start, if there is one; it does not count against f.
  package let faultyClient: ClientID?

  /// Whether the run repeatedly reconfigures the cluster.
  let changesMembers: Bool

  /// Sets up a randomised run without starting it.
  ///
  /// The protocol rules in `rulesOff` are disabled.
  ///
  /// If `mixed` is true, a random combination of optional protocol features is enabled. Set
  /// `optimised` to false to exclude MACs and the optimisations of §5 from that combination, and
  /// `rotating` to false to exclude regular view changes.
  ///
  /// If `release` is given, the replicas behave as they did in that PBFTScope release.
  package init(
    seed: UInt64, rulesOff: RuleSet = [], changingMembers changesMembers: Bool = false,
    mixed isMixed: Bool = false, optimised mayOptimise: Bool = true,
    rotating mayRotate: Bool = true, like release: Release? = nil,
    keepingTraceEvents keepsTraceEvents: Bool = false
  ) {
    self.seed = seed
    self.changesMembers = changesMembers
    var randomSource = RandomSource(seed)
    var configuration = Self.configuration(seed, rulesOff, &randomSource)
    if changesMembers { configuration.settings.spare = randomSource.integer(in: 1...4) }
    if isMixed {
      Self.randomiseFeatures(of: &configuration, &randomSource)
      if mayOptimise { Self.enableRandomOptimisations(into: &configuration) }
      if mayRotate, release == nil { Self.enableRandomRotation(in: &configuration) }
    }
    configuration.settings.emulatedRelease = release
    soakRun = SoakRun(configuration, mixed: isMixed, keepingTraceEvents: keepsTraceEvents)
    let cluster = configuration.settings.cluster
    let byzantineCount =
      randomSource.randomElement(of: [0, 1, 1, 1])
      * randomSource.integer(in: 1...cluster.faultsTolerated)
    var candidates = cluster.replicas
    var faultyReplicas: [ReplicaID] = []
    for _ in 0..<byzantineCount {
      // Favour the first primary, because it is the most interesting replica to make Byzantine.
      let firstPrimary = configuration.settings.primary(of: View(0))
      let primaryIndex = candidates.firstIndex(of: firstPrimary).flatMap {
        randomSource.chance(percent: 40) ? $0 : nil
      }
      faultyReplicas.append(
        candidates.remove(at: primaryIndex ?? randomSource.integerBelow(candidates.count)))
    }
    self.byzantineReplicas = faultyReplicas
    let clientCount = configuration.clientCount
    faultyClient =
      clientCount > 1 && randomSource.chance(percent: 30)
      ? ClientID(randomSource.integerBelow(clientCount)) : nil
    self.randomSource = randomSource
    for replica in faultyReplicas {
      // Mark the replica as faulty from the start. Otherwise, the messages that it sends before it
      // misbehaves would count as those of a correct replica.
      attempt(.misbehave(replica, FaultSpecification(.byHand)))
      startRandomMisbehaviour(for: replica)
    }
    if let faultyClient {
      attempt(.misbehaveClient(faultyClient, self.randomSource.clientFault(in: world)))
    }
  }

  /// Creates a randomised run with correct clients that continues the simulation in `soakRun`.
  init(continuing soakRun: SoakRun, byzantineReplicas: [ReplicaID], randomSource: RandomSource) {
    (self.soakRun, self.byzantineReplicas, self.randomSource) = (
      soakRun, byzantineReplicas, randomSource
    )
    (seed, faultyClient, changesMembers) = (soakRun.world.configuration.seed, nil, false)
  }

  /// Creates a randomised run that attacks the simulation in `soakRun`.
  ///
  /// Replicas that are already Byzantine stay so. If there are none, the primary becomes Byzantine.
  init(attacking soakRun: SoakRun) {
    let alreadyFaulty: [ReplicaID] = soakRun.world.machines.filter(soakRun.world.isFaulty)
    self.init(
      continuing: soakRun,
      byzantineReplicas: alreadyFaulty.isEmpty
        ? [soakRun.world.members.primary(of: soakRun.highestView)] : alreadyFaulty,
      randomSource: RandomSource(~soakRun.world.configuration.seed &+ 1))
    for replica in byzantineReplicas { attempt(.misbehave(replica, FaultSpecification(.byHand))) }
  }

  private static func configuration(
    _ seed: UInt64, _ rulesOff: RuleSet, _ randomSource: inout RandomSource
  ) -> Configuration {
    let cluster = randomSource.chance(percent: 12) ? Cluster(replicaCount: 7) ?? .four : .four
    let checkpointInterval = randomSource.randomElement(of: [2, 2, 3, 5])
    let logSize = checkpointInterval * randomSource.randomElement(of: [1, 2, 2, 2, 3])
    let settings = Settings(
      cluster: cluster, checkpointInterval: checkpointInterval, logSize: logSize,
      assignAhead: min(logSize, randomSource.integer(in: 1...5)),
      batchSize: randomSource.randomElement(of: [1, 1, 3]),
      viewChangeTimeout: .milliseconds(randomSource.randomElement(of: [500, 2_000, 2_000, 5_000])),
      clientTimeout: .milliseconds(randomSource.randomElement(of: [300, 1_000, 1_000, 3_000])),
      rulesOff: rulesOff,
      primaries: randomSource.chance(percent: 20) ? .permuted(seed: seed) : .inTurn,
      idleInterval: randomSource.chance(percent: 12)
        ? .milliseconds(randomSource.integer(in: 300...3_000)) : nil)
    return Configuration(
      settings: settings, seed: seed, clientCount: randomSource.integer(in: 1...3),
      leastLatency: .milliseconds(randomSource.randomElement(of: [1, 20, 50])),
      mostLatency: .milliseconds(randomSource.randomElement(of: [60, 100, 100, 250])),
      scheme: .ideal)
  }

  /// Gives one configuration in three regular view changes, some of them faster than a message.
  ///
  /// A separate generator keeps the other choices of a seed as they are.
  static func enableRandomRotation(in configuration: inout Configuration) {
    var randomSource: RandomSource = RandomSource(~configuration.seed &+ 2)
    guard randomSource.chance(percent: 33) else { return }
    configuration.settings.rotationInterval = .milliseconds(
      randomSource.randomElement(of: [10, 500, 2_000, 2_000, 6_000]))
  }

  /// The default number of rounds of fault injection.
  package static let defaultRoundCount = 150

  /// Performs the randomised run for `seed` and returns the outcome.
  ///
  /// The final check that the cluster recovers is abandoned if `isOver` returns true.
  package static func outcome(
    of seed: UInt64, rulesOff: RuleSet = [], changingMembers: Bool = false, mixed: Bool = false,
    until isOver: () -> Bool = { false }
  ) -> RandomWalkOutcome {
    var walk = RandomWalk(
      seed: seed, rulesOff: rulesOff, changingMembers: changingMembers, mixed: mixed)
    walk.runToCompletion(until: isOver)
    return walk.outcome
  }

  /// Injects faults, then stops them and checks that the cluster recovers.
  ///
  /// The run ends early if an invariant is violated.
  package mutating func runToCompletion(until isOver: () -> Bool = { false }) {
    if soakRun.combinesOptionalFeatures { injectTargetedFaults() } else { injectFaults() }
    guard world.violations.isEmpty else { return }
    soakRun.checkRecovery(until: isOver)
  }

  /// Whether the run also injects fine-grained faults, such as a fault that affects a single kind
  /// of message.
  ///
  /// One seed in five enables these faults. The other seeds do not, so that their recorded results
  /// stay reproducible.
  var usesFineGrainedFaults: Bool { seed % 5 == 4 }

  package var outcome: RandomWalkOutcome { RandomWalkOutcome(soakRun, seed: seed) }

  package var world: World { soakRun.world }
  var replicas: [ReplicaID] { world.machines }
  var clients: [ClientID] { world.clients.map(\.id) }
  var allPrincipals: [Principal] {
    replicas.map { Principal.replica($0) } + clients.map { Principal.client($0) }
  }

  /// Performs a command, or skips it if it is invalid in the current state.
  mutating func attempt(_ command: Command) { soakRun.attempt(command) }
}

/// Random fault injection, which is the first part of a run.
extension RandomWalk {
  /// The possible actions in a round of fault injection, each with its relative probability.
  static let weightedActions: [RandomSource.WeightedChoice<RandomAction>] = [
    .init(22) { $0.submitRandomRequest() },
    .init(28) { $0.injectMessageFault() },
    .init(12) { $0.injectLinkFault() },
    .init(6) { $0.attempt(.heal(nil)) },
    .init(6) { $0.crashOrRestart() },
    .init(3) {
      $0.attempt(.fire(.replica($0.randomSource.randomElement(of: $0.replicas)), .viewChange))
    },
    .init(2) {
      $0.attempt(.fire(.replica($0.randomSource.randomElement(of: $0.replicas)), .resend))
    },
    .init(1) { $0.attempt(.fire(.replica($0.randomSource.randomElement(of: $0.replicas)), .idle)) },
    .init(2) { $0.attempt(.fire(.client($0.randomSource.randomElement(of: $0.clients)), .retry)) },
    .init(3) { $0.attempt(.run(.milliseconds($0.randomSource.integer(in: 100...1_500)))) },
    .init(2) { if let client = $0.faultyClient { $0.changeClientBehaviour(client) } },
    .init(18) {
      if !$0.byzantineReplicas.isEmpty {
        $0.performByzantineAction(by: $0.randomSource.randomElement(of: $0.byzantineReplicas))
      }
    },
  ]

  /// Runs the given number of rounds, stopping early if an invariant is violated.
  ///
  /// Each round advances the simulation briefly, and then takes a random action, such as sending a
  /// request or injecting a fault.
  package mutating func injectFaults(rounds: Int = RandomWalk.defaultRoundCount) {
    for _ in 0..<rounds {
      attempt(.run(.milliseconds(randomSource.integer(in: 0...40))))
      randomSource.weightedElement(from: Self.weightedActions)(&self)
      if changesMembers, randomSource.chance(percent: 8) { changeMembers() }
      if !world.violations.isEmpty { return }
    }
  }
}

/// Random client requests and client faults; at most one client is faulty.
extension RandomWalk {
  mutating func submitRandomRequest() {
    let client = randomSource.randomElement(of: clients)
    guard world.clients[client.index].queue.count < 2 else { return }
    attempt(.request(client, randomOperation(of: client)))
  }

  mutating func changeClientBehaviour(_ client: ClientID) {
    switch randomSource.integerBelow(10) {
    case 0: attempt(.honestClient(client))
    case 1..<4: alterRandomMessage(from: .client(client))
    default: attempt(.misbehaveClient(client, randomSource.clientFault(in: world)))
    }
  }
}

/// Random membership changes that leave at most f Byzantine replicas in the cluster.
extension RandomWalk {
  mutating func changeMembers() {
    guard let administrator = world.clients.last, administrator.id.isAdministrator,
      administrator.queue.isEmpty
    else { return }
    let members = world.members
    let joiningReplicas = chooseAtMostTwo(of: replicas.filter { !members.contains($0) })
    let leavingReplicas = chooseAtMostTwo(of: members.replicas)
    let nextMembers = members.replicas.filter { !leavingReplicas.contains($0) } + joiningReplicas
    guard !(joiningReplicas + leavingReplicas).isEmpty,
      let cluster = Cluster(replicaCount: nextMembers.count),
      nextMembers.count(where: byzantineReplicas.contains) <= cluster.faultsTolerated
    else { return }
    // A valid change names the current membership by its epoch number. Occasionally give a wrong
    // number.
    let epoch = randomSource.chance(percent: 90) ? members.epoch : members.epoch + 1
    attempt(
      .request(
        administrator.id,
        .members(MembershipChange(for: epoch, joining: joiningReplicas, leaving: leavingReplicas))
      ))
  }

  /// Returns zero, one or two randomly chosen elements of `machines`.
  private mutating func chooseAtMostTwo(of machines: [ReplicaID]) -> [ReplicaID] {
    var (remaining, chosen) = (machines, [ReplicaID]())
    for _ in 0..<randomSource.integerBelow(3) where !remaining.isEmpty {
      chosen.append(remaining.remove(at: randomSource.integerBelow(remaining.count)))
    }
    return chosen
  }
}
