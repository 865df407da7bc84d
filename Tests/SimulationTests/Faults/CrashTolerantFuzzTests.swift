import CrashTolerant
import PBFT
import Search
@testable import Simulation
import Testing

/// Replicas that trust one another do not check much, and still nothing stops them.
@Suite struct `Nothing that arrives traps a replica of VR or Multi-Paxos` {
  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `it answers every message, and has executed nothing that it does not hold`(
    known: ReplicationProtocol
  ) throws {
    var verdicts: Set<Verdict> = []
    for seed in UInt64(1)...200 {
      var world = World(
        Configuration(settings: Settings(of: known), seed: seed, clientCount: 2, scheme: .ideal))
      _ = try world.perform(.load(every: .milliseconds(200)))
      _ = try world.perform(.run(.seconds(1)))
      // Its numbers and views are near those of a cluster of PBFT, or far from all.
      var fuzzer = Fuzzer(TestCluster().world, as: r1, RandomSource(seed))
      for _ in 0..<150 {
        let message = fuzzer.benign()
        let victim = Int(seed) % world.nodes.count
        var effects: [Effect] = []
        let finding = world.nodes[victim].node.receive(
          .benign(message), over: .replica(message.replica), into: &effects)
        verdicts.insert(finding.verdict)
        let events: [Event] =
          [TimerName.viewChange, .resend, .idle].map { .timer($0, token: Replica.forcedToken) }
          + [.restart]
        if fuzzer.randomSource.chance(20) {
          world.nodes[victim].node.step(fuzzer.randomSource.one(of: events), into: &effects)
        }
      }
      for replica in world.machines {
        let held = world.viewstamped(replica)?.end ?? world.paxos(replica)?.accepted.last?.sequence
        #expect(world.lastExecuted(of: replica) <= held ?? .zero, "seed \(seed), \(known)")
      }
      _ = try world.perform(.run(.seconds(5)))
    }
    #expect(verdicts.isSuperset(of: [.accepted, .refused, .nothingNew]))
  }
}
