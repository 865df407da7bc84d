import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Runs clusters in which at most f replicas have random combinations of the built-in Byzantine
/// faults.
@Suite struct `Random Byzantine replicas (§3, §4.5)` {
  static let seedCount: UInt64 = 640

  @Test
  func `f Byzantine replicas break no invariant, and requests finish after the attack ends`() {
    var executionCount = 0
    var injectedFaultKinds: Set<FaultKind> = []
    for seed in Seeds.sweep(1...Self.seedCount) {
      var run = RandomByzantineRun(seed: seed)
      run.injectFaults(rounds: 60)
      run.stopFaults()
      let problem = run.checkLiveness(within: 2_000)
      let violations = run.world.violations
      if !violations.isEmpty { fail("violated \(violations)", seed) }
      if let problem { fail(problem, seed) }
      executionCount += run.world.replicas.reduce(0) { $0 + $1.lastExecuted.number }
      injectedFaultKinds.formUnion(run.injectedFaultKinds)
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(executionCount > 0)
    #expect(injectedFaultKinds.count == FaultKind.all(in: .pbft).count)
  }
}

/// A run in which at most f replicas have random combinations of Byzantine faults.
private struct RandomByzantineRun {
  private(set) var world: World
  private(set) var injectedFaultKinds: Set<FaultKind> = []
  private var randomSource: RandomSource
  private let faultyReplicas: [ReplicaID]

  init(seed: UInt64) {
    var randomSource = RandomSource(seed ^ 0x5EED)
    let cluster = randomSource.chance(percent: 20) ? Cluster(replicaCount: 7) ?? .four : .four
    let checkpointInterval = randomSource.randomElement(of: [2, 3, 5])
    let logSize = checkpointInterval * randomSource.randomElement(of: [1, 2, 2])
    let settings = Settings(
      cluster: cluster, checkpointInterval: checkpointInterval, logSize: logSize,
      assignAhead: min(logSize, randomSource.integer(in: 1...5)),
      batchSize: randomSource.randomElement(of: [1, 1, 3]))
    world = World(
      Configuration(
        settings: settings, seed: seed, clientCount: randomSource.integer(in: 1...3),
        leastLatency: .milliseconds(randomSource.randomElement(of: [1, 20, 50])),
        mostLatency: .milliseconds(100),
        scheme: .ideal))
    var candidates = cluster.replicas
    var faultyReplicas: [ReplicaID] = []
    for _ in 0..<randomSource.integer(in: 1...cluster.faultsTolerated) {
      // Favour the primaries of the earliest views, whose faults matter most.
      faultyReplicas.append(
        candidates.remove(
          at: randomSource.chance(percent: 50) ? 0 : randomSource.integerBelow(candidates.count)))
    }
    self.faultyReplicas = faultyReplicas
    self.randomSource = randomSource
    // Mark these replicas as faulty from the start, so that the invariant checker never treats them
    // as honest.
    for replica in faultyReplicas { attempt(.misbehave(replica, FaultSpecification(.byHand))) }
  }

  private mutating func attempt(_ command: Command) {
    guard (try? world.perform(command)) != nil else { return }
    if case .misbehave(_, let fault) = command { injectedFaultKinds.insert(fault.kind) }
  }

  mutating func injectFaults(rounds: Int) {
    for _ in 0..<rounds {
      attempt(.run(.milliseconds(randomSource.integer(in: 0...120))))
      switch randomSource.integerBelow(100) {
      case 0..<25:
        let client = randomSource.randomElement(of: world.clients)
        guard client.queue.count < 2 else { continue }
        attempt(.request(client.id, .append(key: "x", value: "\(client.id.index)")))
      case 25..<55:
        attempt(
          .misbehave(
            randomSource.randomElement(of: faultyReplicas),
            randomSource.faultSpecification(in: world)))
      case 55..<60: attempt(.honest(randomSource.randomElement(of: faultyReplicas)))
      case 60..<64:
        attempt(
          .equivocate(
            randomSource.randomElement(of: faultyReplicas),
            Equivocation(votes: randomSource.chance(percent: 60))))
      case 64..<66: attempt(.silence(randomSource.randomElement(of: faultyReplicas)))
      case 66..<76: delayRandomReplica()
      case 76..<82: attempt(.heal(nil))
      case 82..<88:
        attempt(
          .fire(.replica(randomSource.randomElement(of: world.cluster.replicas)), .viewChange))
      case 88..<91:
        attempt(.fire(.client(randomSource.randomElement(of: world.clients).id), .retry))
      default: attempt(.run(.milliseconds(randomSource.integer(in: 100...3_000))))
      }
      if !world.violations.isEmpty { return }
    }
  }

  private mutating func delayRandomReplica() {
    let sender = Principal.replica(randomSource.randomElement(of: world.cluster.replicas))
    attempt(
      .delay(
        LinkPattern(from: sender, to: nil), by: .milliseconds(randomSource.integer(in: 50...3_000)))
    )
  }

  /// Heals the links and silences the Byzantine replicas.
  mutating func stopFaults() {
    for replica in faultyReplicas { attempt(.silence(replica)) }
    attempt(.heal(nil))
  }

  /// Runs until the clients' requests are complete, and then returns nil.
  ///
  /// The time limit is `seconds` plus four view-change timeouts. If it is reached, returns a
  /// description of the cluster's state.
  mutating func checkLiveness(within seconds: Int) -> String? {
    let lastTimestamps = world.clients.map(\.lastTimestamp)
    let longestTimeout =
      world.correctReplicas.map { world.replicas[$0.index].timeout.microseconds }.max() ?? 0
    let deadline = world.now + .seconds(seconds) + Duration(microseconds: 4 * longestTimeout)
    attempt(.load(every: .milliseconds(900)))
    while world.now < deadline, !areRequestsComplete(upTo: lastTimestamps) {
      attempt(.run(.milliseconds(500)))
    }
    return areRequestsComplete(upTo: lastTimestamps)
      ? nil : "not done by \(world.now.microseconds / 1_000_000) s: \(world)"
  }

  private func areRequestsComplete(upTo lastTimestamps: [Timestamp]) -> Bool {
    zip(world.clients, lastTimestamps).allSatisfy { client, timestamp in
      timestamp.number == 0
        || (client.lastAcceptedReply?.timestamp ?? Timestamp(0)) >= timestamp
          && world.correctReplicas.allSatisfy {
            (world.replicas[$0.index].state.replies[client.id]?.timestamp ?? Timestamp(0))
              >= timestamp
          }
    }
  }
}
