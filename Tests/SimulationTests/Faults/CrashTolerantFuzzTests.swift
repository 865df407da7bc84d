import CrashTolerant
import PBFT
import SeedSupport
@testable import Simulation
import Testing

/// Tests that random messages do not make a VR or Multi-Paxos replica trap, although these replicas
/// validate their input only lightly.
@Suite struct `Fuzzing VR and Multi-Paxos replicas` {
  @Test(arguments: [ReplicationProtocol.vr, .paxos])
  func `random messages cannot crash the program or make a replica execute past its log's end`(
    replicationProtocol: ReplicationProtocol
  ) throws {
    var verdicts: Set<Verdict> = []
    for seed in Seeds.sweep(1...200) {
      var world = World(
        Configuration(
          settings: Settings(of: replicationProtocol), seed: seed, clientCount: 2, scheme: .ideal))
      _ = try world.perform(.load(every: .milliseconds(200)))
      _ = try world.perform(.run(.seconds(1)))
      // The fuzzer mixes extreme sequence numbers and views with plausible ones, which it takes
      // from a PBFT cluster.
      var fuzzer = Fuzzer(TestCluster().world, as: r1, RandomSource(seed))
      for _ in 0..<150 {
        let message = fuzzer.vrOrPaxosMessage()
        let fuzzedNodeIndex = Int(seed) % world.nodes.count
        var effects: [Effect] = []
        let result = world.nodes[fuzzedNodeIndex].node.receive(
          .benign(message), over: .replica(message.replica), into: &effects)
        verdicts.insert(result.verdict)
        let events: [Event] =
          [TimerName.viewChange, .resend, .idle].map { .timer($0, token: Replica.forcedToken) }
          + [.restart]
        if fuzzer.randomSource.chance(percent: 20) {
          world.nodes[fuzzedNodeIndex].node.step(
            fuzzer.randomSource.randomElement(of: events), into: &effects)
        }
      }
      for replica in world.machines {
        let logEnd =
          world.viewstampedReplica(replica)?.logEnd
          ?? world.paxosReplica(replica)?.acceptedEntries.last?.sequence
        #expect(
          world.lastExecuted(of: replica) <= logEnd ?? .zero, "seed \(seed), \(replicationProtocol)"
        )
      }
      _ = try world.perform(.run(.seconds(5)))
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(verdicts.isSuperset(of: [.accepted, .refused, .nothingNew]))
  }
}
