import PBFT
import Search
import SeedSupport
import Simulation
import Testing

/// Runs clusters in which at most f replicas have random combinations of the catalogued faults.
@Suite struct `Random Byzantine replicas (§3, §4.5)` {
  static let parts = 8
  static let seedCount = 640

  @Test(arguments: 0..<parts)
  func `f Byzantine replicas break no invariant, and requests finish after the attack ends`(
    part: Int
  ) {
    var executions = 0
    var kinds: Set<FaultKind> = []
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.seedCount) {
      var run = RandomByzantineRun(seed: seed)
      run.injectFaults(rounds: 60)
      run.stopFaults()
      let problem = run.checkLiveness(within: 2_000)
      let violations = run.world.violations
      if !violations.isEmpty { fail("violated \(violations)", seed) }
      if let problem { fail(problem, seed) }
      executions += run.world.replicas.reduce(0) { $0 + $1.lastExecuted.number }
      kinds.formUnion(run.kinds)
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(executions > 0)
    #expect(kinds.count == FaultKind.all(in: .pbft).count)
  }
}

/// A run in which at most f replicas have random combinations of Byzantine faults.
private struct RandomByzantineRun {
  private(set) var world: World
  private(set) var kinds: Set<FaultKind> = []
  private var randomSource: RandomSource
  private let faulty: [ReplicaID]

  init(seed: UInt64) {
    var randomSource = RandomSource(seed ^ 0x5EED)
    let cluster = randomSource.chance(20) ? Cluster(replicaCount: 7) ?? .four : .four
    let interval = randomSource.element(of: [2, 3, 5])
    let logSize = interval * randomSource.element(of: [1, 2, 2])
    let settings = Settings(
      cluster: cluster, checkpointInterval: interval, logSize: logSize,
      assignAhead: min(logSize, randomSource.number(1...5)),
      batchSize: randomSource.element(of: [1, 1, 3]))
    world = World(
      Configuration(
        settings: settings, seed: seed, clientCount: randomSource.number(1...3),
        leastLatency: .milliseconds(randomSource.element(of: [1, 20, 50])),
        mostLatency: .milliseconds(100),
        scheme: .ideal))
    var candidates = cluster.replicas
    var faulty: [ReplicaID] = []
    for _ in 0..<randomSource.number(1...cluster.faultsTolerated) {
      // Favour the primaries of the earliest views, whose faults matter most.
      faulty.append(
        candidates.remove(at: randomSource.chance(50) ? 0 : randomSource.below(candidates.count)))
    }
    self.faulty = faulty
    self.randomSource = randomSource
    // Mark these replicas as faulty from the start, so that the invariant checker never counts
    // their actions as correct.
    for replica in faulty { attempt(.misbehave(replica, FaultSpecification(.byHand))) }
  }

  private mutating func attempt(_ command: Command) {
    guard (try? world.perform(command)) != nil else { return }
    if case .misbehave(_, let fault) = command { kinds.insert(fault.kind) }
  }

  mutating func injectFaults(rounds: Int) {
    for _ in 0..<rounds {
      attempt(.run(.milliseconds(randomSource.number(0...120))))
      switch randomSource.below(100) {
      case 0..<25:
        let client = randomSource.element(of: world.clients)
        guard client.queue.count < 2 else { continue }
        attempt(.request(client.id, .append(key: "x", value: "\(client.id.index)")))
      case 25..<55:
        attempt(
          .misbehave(randomSource.element(of: faulty), randomSource.faultSpecification(in: world)))
      case 55..<60: attempt(.honest(randomSource.element(of: faulty)))
      case 60..<64:
        attempt(
          .equivocate(
            randomSource.element(of: faulty), Equivocation(votes: randomSource.chance(60))))
      case 64..<66: attempt(.silence(randomSource.element(of: faulty)))
      case 66..<76: delay()
      case 76..<82: attempt(.heal(nil))
      case 82..<88:
        attempt(.fire(.replica(randomSource.element(of: world.cluster.replicas)), .viewChange))
      case 88..<91: attempt(.fire(.client(randomSource.element(of: world.clients).id), .retry))
      default: attempt(.run(.milliseconds(randomSource.number(100...3_000))))
      }
      if !world.violations.isEmpty { return }
    }
  }

  private mutating func delay() {
    let from = Principal.replica(randomSource.element(of: world.cluster.replicas))
    attempt(
      .delay(LinkPattern(from: from, to: nil), by: .milliseconds(randomSource.number(50...3_000))))
  }

  /// Heals the links and silences the Byzantine replicas.
  mutating func stopFaults() {
    for replica in faulty { attempt(.silence(replica)) }
    attempt(.heal(nil))
  }

  /// Runs until the clients' requests are complete.
  ///
  /// Returns nil on success, or a description of the state if `seconds` plus four view-change
  /// timeouts pass first.
  mutating func checkLiveness(within seconds: Int) -> String? {
    let lastTimestamps = world.clients.map(\.lastTimestamp)
    let longestTimeout =
      world.correct.map { world.replicas[$0.index].timeout.microseconds }.max() ?? 0
    let end = world.now + .seconds(seconds) + Duration(microseconds: 4 * longestTimeout)
    attempt(.load(every: .milliseconds(900)))
    while world.now < end, !isDone(lastTimestamps) { attempt(.run(.milliseconds(500))) }
    return isDone(lastTimestamps)
      ? nil : "not done by \(world.now.microseconds / 1_000_000) s: \(world)"
  }

  private func isDone(_ lastTimestamps: [Timestamp]) -> Bool {
    zip(world.clients, lastTimestamps).allSatisfy { client, timestamp in
      timestamp.number == 0
        || (client.accepted?.timestamp ?? Timestamp(0)) >= timestamp
          && world.correct.allSatisfy {
            (world.replicas[$0.index].state.replies[client.id]?.timestamp ?? Timestamp(0))
              >= timestamp
          }
    }
  }
}
