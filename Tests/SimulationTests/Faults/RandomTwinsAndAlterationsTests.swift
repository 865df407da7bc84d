import PBFT
import SeedSupport
import Simulation
import Testing

@Suite struct `Random runs with a Byzantine replica, a faulty client and altered messages` {
  private static let runCount: UInt64 = 80

  @Test
  func `correct replicas agree, and every correct client eventually gets a result`() throws {
    for seed in Seeds.sweep(1...Self.runCount) {
      var randomSource = RandomSource(seed)
      let settings = Settings(
        checkpointInterval: 2, logSize: randomSource.randomElement(of: [4, 6]), assignAhead: 3)
      var world = World(
        Configuration(
          settings: settings, seed: seed, clientCount: 3, leastLatency: .milliseconds(10),
          scheme: .ideal))
      let faultyReplica = randomSource.randomElement(of: world.cluster.replicas)
      try injectFaults(&world, faultyReplica, &randomSource)
      _ = try world.perform(.heal(nil))
      _ = try? world.perform(.load(every: .milliseconds(700)))
      for _ in 0..<800
      where [alice, bob].contains(where: { world.clients[$0.index].outstandingRequest != nil }) {
        _ = try world.perform(.run(.milliseconds(500)))
      }
      _ = try world.perform(.load(every: nil))
      _ = try world.perform(.run(.seconds(60)))
      for client in [alice, bob] where world.clients[client.index].outstandingRequest != nil {
        fail("\(client) never gets its result: \(world)", seed)
      }
      if let violation = world.violations.first { fail("\(violation)", seed) }
      #expect(world.faultCount == 1)
    }
  }

  private func injectFaults(
    _ world: inout World, _ faultyReplica: ReplicaID, _ randomSource: inout RandomSource
  ) throws {
    var peerGroups: [[Principal]] = [[], []]
    for other in world.cluster.replicas where other != faultyReplica {
      let groupIndex = randomSource.integerBelow(3)
      if groupIndex < 2 { peerGroups[groupIndex].append(.replica(other)) }
    }
    for client in world.clients {
      let groupIndex = randomSource.integerBelow(3)
      if groupIndex < 2 { peerGroups[groupIndex].append(.client(client.id)) }
    }
    // The faulty replica runs as two copies. Each group of nodes reaches just one copy, and
    // unlisted nodes reach both. If either group is empty, use no groups.
    if peerGroups.contains([]) { peerGroups = [] }
    _ = try world.perform(.twin(faultyReplica, peerGroups))
    let clientFault = randomSource.randomElement(of: [
      ClientFault.onlyTo(randomSource.randomElement(of: world.cluster.replicas)), .mute,
      .slow(.seconds(2)),
      .oldTimestamps, .twoOperations, .hugeTimestamp, .impatient, .unsigned,
    ])
    _ = try world.perform(.misbehaveClient(carol, clientFault))
    for _ in 0..<60 {
      let client = randomSource.randomElement(of: world.clients)
      if client.queue.count < 2 {
        _ = try world.perform(.request(client.id, .append(key: "x", value: "\(client.id.index)")))
      }
      if let message = world.inFlight.isEmpty ? nil : randomSource.randomElement(of: world.inFlight)
      {
        let alteration = randomSource.randomElement(of: [
          Alteration.view(View(randomSource.integerBelow(4))),
          .sequence(SequenceNumber(randomSource.integerBelow(9))),
          .digest(.bogus), .digest(.letter(randomSource.integerBelow(4))), .sender(r1),
          .result("LIE"),
          .withheld,
          .repeated(after: .milliseconds(randomSource.integerBelow(900))), .stale, .corrupt,
        ])
        // The command may be rejected, because most alterations are not allowed on a correct
        // sender's message.
        _ = try? world.perform(.alter(.number(message.id), alteration))
        _ = try? world.perform(
          .duplicate(.number(max(1, message.id - randomSource.integerBelow(60)))))
      }
      if randomSource.chance(percent: 10) {
        _ = try world.perform(
          .lose(LinkPattern(from: nil, to: nil), percent: randomSource.integerBelow(30)))
      }
      if randomSource.chance(percent: 5) {
        _ = try? world.perform(.honest(faultyReplica))
      } else if randomSource.chance(percent: 5) {
        _ = try? world.perform(.twin(faultyReplica, peerGroups))
      }
      _ = try world.perform(.run(.milliseconds(randomSource.integerBelow(250))))
    }
  }
}
