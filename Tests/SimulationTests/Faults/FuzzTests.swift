import PBFT
import SeedSupport
@testable import Simulation
import SoakTest
import Testing

@Suite struct `Fuzzing replicas with Byzantine messages` {
  private static let runCount: UInt64 = 120
  private static let roundCount = 60
  private static let messagesPerRound = 4

  @Test
  func `correct replicas keep every invariant under fuzzed messages`() throws {
    for seed in Seeds.sweep(1...Self.runCount) {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults(rounds: walk.randomSource.integer(in: 5...60))
      var world = walk.world
      let faultyReplicas =
        walk.byzantineReplicas.isEmpty
        ? [world.cluster.replicas[Int(seed % 4)]] : walk.byzantineReplicas
      for replica in faultyReplicas where !world.isFaulty(replica) {
        if world.isCrashed(replica) { _ = try world.perform(.restart(replica)) }
        _ = try world.perform(.silence(replica))
        _ = try world.perform(.honest(replica))
      }
      var processedMessageCount = 0
      for _ in 0..<Self.roundCount {
        // Rebuild the fuzzer each round, so that it draws on the current state of the simulation.
        var fuzzer = Fuzzer(
          world, as: walk.randomSource.randomElement(of: faultyReplicas), walk.randomSource)
        for _ in 0..<Self.messagesPerRound where fuzzer.deliver(in: &world) {
          processedMessageCount += 1
        }
        walk.randomSource = fuzzer.randomSource
        for _ in 0..<4 { _ = try? world.perform(.step) }
      }
      #expect(processedMessageCount > 0, "seed \(seed)")
      if let violation = world.violations.first {
        fail("\(violation.invariant) at \(violation.sequence)", seed)
      }
      for client in world.clients where client.lastAcceptedReply?.result == "LIE" {
        fail("\(client.id) accepted what only liars say", seed)
      }
    }
  }

  @Test
  func `fuzzed messages from more than f replicas do not crash the program`() throws {
    for seed in Seeds.sweep(1...Self.runCount / 2) {
      var walk = RandomWalk(seed: seed)
      walk.injectFaults(rounds: walk.randomSource.integer(in: 5...60))
      var world = walk.world
      let victim = try world.silenceAllButOne(seed: seed)
      let processedMessageCount = try world.fuzz(
        victim, rounds: Self.roundCount, messagesPerRound: Self.messagesPerRound, &walk.randomSource
      )
      #expect(processedMessageCount == Self.roundCount * Self.messagesPerRound, "seed \(seed)")
    }
  }

  @Test func `a timeout in the highest possible view does not crash the program`() throws {
    var testCluster = TestCluster()
    for byzantineReplica in [r1, r2, r3] {
      try testCluster.perform(.silence(byzantineReplica))
      try testCluster.perform(.honest(byzantineReplica))
    }
    var world = testCluster.world
    var traceEvents: [TraceEvent] = []
    // This is the highest view number that is possible before any membership change (in epoch 0).
    let highestView = View(1 << 40 - 1)
    for byzantineReplica in [r1, r2, r3] {
      let viewChange = ViewChange(
        view: highestView, stable: .initial, prepared: [], replica: byzantineReplica,
        by: world.replicas[byzantineReplica.index].signer)
      world.deliver(
        Envelope(
          message: .viewChange(viewChange), id: 0,
          sent: world.now, due: world.now, from: .replica(byzantineReplica), to: .replica(r0),
          isHeldByLinkFault: false
        ), &traceEvents)
    }
    #expect(world.replicas[0].view == highestView)
    for _ in 0..<2 { traceEvents += try world.perform(.fire(.replica(r0), .viewChange)) }
    #expect(world.replicas[0].view == highestView)
  }
}
