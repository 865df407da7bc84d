package import PBFT
internal import Search
package import Simulation

/// A run of VR or Multi-Paxos with random non-Byzantine faults.
///
/// Messages are reordered, duplicated and lost, the network is partitioned, and timers fire at any
/// moment. Replicas crash and restart, but at most f are down or recovering at any time.
package struct CrashTolerantWalk: Sendable {
  private var simulation: SoakRun
  private var randomSource: RandomSource

  package init(
    seed: UInt64, of protocol: ReplicationProtocol, rulesOff: RuleSet = []
  ) {
    var randomSource = RandomSource(seed)
    let replicaCount = randomSource.randomElement(of: [3, 3, 3, 4, 5, 5])
    var settings = Settings(
      of: `protocol`, cluster: Cluster(replicaCount: replicaCount, of: `protocol`))
    settings.rulesOff.formUnion(rulesOff)
    let configuration = Configuration(
      settings: settings, seed: seed, clientCount: randomSource.integer(in: 2...8),
      leastLatency: .milliseconds(randomSource.randomElement(of: [1, 20, 50])),
      mostLatency: .milliseconds(randomSource.randomElement(of: [60, 100, 250])), scheme: .ideal)
    simulation = SoakRun(configuration)
    self.randomSource = randomSource
  }

  /// Performs one random run and returns its outcome.
  ///
  /// `isOver` can cut short the final liveness check.
  package static func outcome(
    of seed: UInt64, in protocol: ReplicationProtocol, rulesOff: RuleSet = [],
    until isOver: () -> Bool = { false }
  ) -> RandomWalkOutcome {
    var randomRun = CrashTolerantWalk(seed: seed, of: `protocol`, rulesOff: rulesOff)
    randomRun.injectFaults()
    if randomRun.world.violations.isEmpty { randomRun.simulation.checkRecovery(until: isOver) }
    return RandomWalkOutcome(randomRun.simulation, seed: seed)
  }

  package var world: World { simulation.world }

  private var allPrincipals: [Principal] {
    world.machines.map(Principal.replica) + world.clients.map { .client($0.id) }
  }

  /// A command that cuts the leader off from the other replicas.
  ///
  /// The leader stays connected to a random subset of the clients, and so can keep proposing
  /// requests.
  private var commandToIsolateLeader: Command {
    mutating get {
      let leader = world.machines.last { world.summary(of: $0).isLeader } ?? ReplicaID(0)
      let clients = world.clients.map { Principal.client($0.id) }.filter { _ in
        randomSource.chance(percent: 50)
      }
      let otherParticipants = allPrincipals.filter {
        $0 != .replica(leader) && !clients.contains($0)
      }
      return .partition([[.replica(leader)] + clients, otherParticipants])
    }
  }

  private enum Action {
    case request, deliver, advanceTime, drop, duplicate, fireTimer, partition, heal, crash, restart
  }

  private static let weightedActions: [RandomSource.WeightedChoice<Action>] = [
    .init(14, .request), .init(60, .deliver), .init(3, .advanceTime), .init(10, .drop),
    .init(4, .duplicate),
    .init(9, .fireTimer), .init(3, .partition), .init(2, .heal), .init(3, .crash),
    .init(5, .restart),
  ]

  private static var actionCount: Int { 160 }

  package mutating func injectFaults() {
    for _ in 0..<Self.actionCount where world.violations.isEmpty { performRandomAction() }
  }

  private mutating func performRandomAction() {
    let messages = world.inFlight
    let message = messages.isEmpty ? nil : randomSource.randomElement(of: messages)
    let messageReference = message.map { MessageReference.number($0.id) }
    let replica = randomSource.randomElement(of: world.machines)
    switch randomSource.weightedElement(from: Self.weightedActions) {
    case .request:
      let client = ClientID(randomSource.integerBelow(world.configuration.clientCount))
      simulation.attempt(.request(client, .append(key: "x", value: "\(client.index)")))
    case .deliver: if let messageReference { simulation.attempt(.deliver(messageReference)) }
    case .advanceTime: simulation.attempt(.run(.milliseconds(randomSource.integer(in: 1...200))))
    case .drop: if let messageReference { simulation.attempt(.drop(messageReference)) }
    case .duplicate: if let messageReference { simulation.attempt(.duplicate(messageReference)) }
    case .fireTimer:
      let timerNames: [TimerName] = [.viewChange, .viewChange, .resend, .idle]
      simulation.attempt(.fire(.replica(replica), randomSource.randomElement(of: timerNames)))
    case .partition:
      simulation.attempt(
        randomSource.chance(percent: 60)
          ? commandToIsolateLeader : randomSource.partition(of: allPrincipals))
    case .heal: simulation.attempt(.heal(nil))
    case .crash:
      // A recovering replica counts as crashed, and at most f replicas may be down at once.
      let unavailableReplicaCount = world.cluster.replicaCount - world.correctReplicas.count
      if unavailableReplicaCount < world.cluster.faultsTolerated {
        simulation.attempt(.crash(replica))
      }
    case .restart:
      guard let crashedReplica = world.machines.first(where: world.isCrashed) else { return }
      let losesDisk = world.settings.protocol.hasRecovery && randomSource.chance(percent: 50)
      simulation.attempt(losesDisk ? .restartEmpty(crashedReplica) : .restart(crashedReplica))
    }
  }
}

/// The liveness check for VR and Multi-Paxos after the faults have stopped.
extension SoakRun {
  /// Runs the cluster until every request is answered and all correct replicas have caught up.
  ///
  /// Records a liveness failure if that takes too much simulated time. Gives up without a failure
  /// at the step limit, or when `isOver` returns true.
  mutating func checkVROrPaxosLiveness(until isOver: () -> Bool) {
    // Allow plenty of time. Several view changes in a row may fail because a recovering replica
    // cannot lead, and each failure doubles the timeout.
    let longestTimeout = world.machines.map { world.currentTimeout(of: $0).microseconds }.max() ?? 0
    let timeLimit = Duration.seconds(400).microseconds + longestTimeout << 4
    let end = world.now + Duration(microseconds: timeLimit)
    // Keep sending requests, because a new request is what makes a lagging replica notice its
    // missing entries.
    attempt(.load(every: .milliseconds(900)))
    attempt(.run(.seconds(20)))
    var isLoadRunning = true
    while world.now < end, world.violations.isEmpty, progressFailure != nil {
      wasStoppedEarly = world.step >= Self.maxSteps || isOver()
      if wasStoppedEarly { return }
      attempt(.run(.seconds(1)))
      // Stop generating requests once all are answered. The backups still learn of the last commit,
      // because the leader announces it even when idle.
      if isLoadRunning, world.clients.allSatisfy({ $0.outstandingRequest == nil }) {
        attempt(.load(every: nil))
        isLoadRunning = false
      }
    }
    guard world.violations.isEmpty, let progressFailure else { return }
    livenessFailure = progressFailure
  }

  /// The failure to report if a request is unanswered or a correct replica lags behind another;
  /// otherwise nil.
  private var progressFailure: LivenessFailure? {
    if let request = world.clients.compactMap(\.outstandingRequest).first {
      return LivenessFailure(
        condition: .accepted(RequestName(request), result: nil),
        message: "\(request) is still unanswered long after the faults stopped (\(world))")
    }
    let highestExecuted = world.correctReplicas.map(world.lastExecuted).max() ?? .zero
    guard world.correctReplicas.contains(where: { world.lastExecuted(of: $0) < highestExecuted })
    else {
      return nil
    }
    return LivenessFailure(
      condition: .executed(highestExecuted, nil, .allCorrect),
      message:
        "a replica has still not executed \(highestExecuted.label) long after the faults stopped "
        + "(\(world))")
  }
}
