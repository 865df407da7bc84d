import CrashTolerant
import PBFT
import Search
@testable import Simulation
import Testing

/// VR and Multi-Paxos replicas validate little, but no message may make them trap.
@Suite struct `Fuzzing VR and Multi-Paxos replicas` {
  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `a fuzzed VR or Multi-Paxos replica never traps or executes beyond its log`(
    known: ReplicationProtocol
  ) throws {
    var verdicts: Set<Verdict> = []
    for seed in UInt64(1)...200 {
      var world = World(
        Configuration(settings: Settings(of: known), seed: seed, clientCount: 2, scheme: .ideal))
      _ = try world.perform(.load(every: .milliseconds(200)))
      _ = try world.perform(.run(.seconds(1)))
      // The fuzzer picks sequence numbers and views that are either close to those of a PBFT
      // cluster or extreme.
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
