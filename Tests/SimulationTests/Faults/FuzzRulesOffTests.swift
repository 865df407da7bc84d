import PBFT
import SeedSupport
@testable import Simulation
import SoakTest
import Testing

/// Checks that invalid messages do not crash the program when the rules that would reject them are
/// disabled.
@Suite struct `Fuzzing replicas with rules disabled` {
  private static let runCount: UInt64 = 160
  private static let roundCount = 60
  private static let messagesPerRound = 4
  private static let rulesThatCanBeDisabled = Rule.allCases.filter {
    $0.reasonCannotBeDisabled == nil
  }

  @Test
  func `fuzzed messages do not crash the program when a random set of rules is disabled`()
    throws
  {
    for seed in Seeds.sweep(1...Self.runCount) {
      var randomSource = RandomSource(seed ^ 0xF0F0)
      var rulesOff: RuleSet = []
      for _ in 0..<randomSource.integer(in: 1...4) {
        rulesOff.insert(randomSource.randomElement(of: Self.rulesThatCanBeDisabled))
      }
      var walk = RandomWalk(seed: seed, rulesOff: rulesOff)
      walk.injectFaults(rounds: walk.randomSource.integer(in: 5...40))
      var world = walk.world
      let fuzzedReplica = try world.silenceAllButOne(seed: seed)
      let processedCount = try world.fuzz(
        fuzzedReplica, rounds: Self.roundCount, messagesPerRound: Self.messagesPerRound,
        &walk.randomSource
      )
      // Check that the fuzzed replica can restart from whatever the fuzzing left on its disk.
      _ = try world.perform(.crash(fuzzedReplica))
      _ = try world.perform(.restart(fuzzedReplica))
      #expect(
        processedCount == Self.roundCount * Self.messagesPerRound,
        "seed \(seed), without \(rulesOff.rules.map(\.name))")
    }
  }

  /// Returns a simulation in which only R0 is correct, and a fuzzer for each of the other three
  /// replicas.
  private func worldWithOnlyR0Correct(without rulesOff: RuleSet) throws -> (World, [Fuzzer]) {
    var testCluster = TestCluster(rulesOff: rulesOff)
    for byzantineReplica in [r1, r2, r3] { try testCluster.perform(.silence(byzantineReplica)) }
    return (
      testCluster.world, [r1, r2, r3].map { Fuzzer(testCluster.world, as: $0, RandomSource(1)) }
    )
  }

  @Test(arguments: [0, 1, 2, 3, 4, 5])
  func `a checkpoint with a sequence number near the integer maximum causes no overflow`(
    distanceFromMax: Int
  )
    throws
  {
    var (world, fuzzers) = try worldWithOnlyR0Correct(without: [.checkpointInterval])
    let n = SequenceNumber(.max - distanceFromMax)
    let state = world.replicas[0].state
    for fuzzer in fuzzers {
      let checkpoint = Checkpoint(
        sequence: n, digest: state.digest, replica: fuzzer.sender, by: fuzzer.signer)
      fuzzer.deliver(.checkpoint(checkpoint), to: .replica(r0), in: &world)
    }
    #expect(world.replicas[0].transfer?.sequence == n)
    let data = DataMessage(
      .state(n, state.digest), .state(state), replica: r1, by: fuzzers[0].signer)
    fuzzers[0].deliver(.data(data), to: .replica(r0), in: &world)
    #expect(world.replicas[0].lastExecuted == n)
    #expect(world.replicas[0].lowWatermark == n)
    #expect(world.replicas[0].highWatermark.number == .max - max(0, distanceFromMax - 4))
    // As primary, R0 assigns sequence numbers only up to `Int.max`.
    for client in [alice, bob, carol] {
      _ = try world.perform(.request(client, .get(key: "x")))
    }
    _ = try world.perform(.run(.milliseconds(500)))
    #expect(world.replicas[0].lastAssigned.number == (n + 3).number)
    for _ in 0..<3 { _ = try world.perform(.fire(.replica(r0), .resend)) }
    _ = try world.perform(.crash(r0))
    _ = try world.perform(.restart(r0))
    #expect(world.replicas[0].lowWatermark == n)
  }

  @Test(arguments: [
    [Rule.newViewQuorum], [.newViewQuorum, .withinWatermarks], [.newViewQuorum, .newViewComputed],
    [.newViewQuorum, .newViewComputed, .nullRequest, .highestView],
  ])
  func `the log stays bounded when a replica gets a NEW-VIEW with extreme sequence numbers`(
    rules: [Rule]
  )
    throws
  {
    var (world, fuzzers) = try worldWithOnlyR0Correct(
      without: rules.reduce(into: []) { $0.insert($1) })
    let digest = Digest(of: [1])
    for (view, low, high) in [
      (1, 0, Int.max), (5, .max - 2, .max), (9, .max, .max), (13, -5, .min), (17, .min, .max),
    ] {
      let proposal = PrePrepare(
        view: View(-1), sequence: SequenceNumber(high), digest: digest, replica: ReplicaID(255),
        by: fuzzers[0].signer)
      let vote = Prepare(
        view: View(.min), sequence: SequenceNumber(high), digest: digest, replica: ReplicaID(200),
        by: fuzzers[0].signer)
      let checkpoint = Checkpoint(
        sequence: SequenceNumber(low), digest: digest, replica: ReplicaID(99), by: fuzzers[0].signer
      )
      let viewChange = ViewChange(
        view: View(view),
        stable: StableProof(
          sequence: SequenceNumber(low), digest: digest, checkpoints: [checkpoint]),
        prepared: [PreparedProof(prePrepare: proposal, prepares: [vote])], replica: r1,
        by: fuzzers[0].signer)
      let reproposal = PrePrepare(
        view: View(view), sequence: SequenceNumber(high), digest: digest, replica: r1,
        by: fuzzers[0].signer)
      let newView = NewView(
        view: View(view), viewChanges: [viewChange], prePrepares: [reproposal], replica: r1,
        by: fuzzers[0].signer)
      fuzzers[0].deliver(.newView(newView), to: .replica(r0), in: &world)
      _ = try world.perform(.fire(.replica(r0), .resend))
      #expect(world.replicas[0].log.slots.count <= 4 + Selection.maxRows)
    }
    #expect(world.replicas[0].lowWatermark >= .zero)
  }

  @Test func `a replica keeps only the valid CHECKPOINTs of a checkpoint certificate`() throws {
    var testCluster = TestCluster()
    try testCluster.isolate(r3)
    for text in ["a", "b"] { try testCluster.request(alice, text) }
    for replica in [r0, r1, r2] {
      try testCluster.run(until: .stable(SequenceNumber(2), .replica(replica)))
    }
    try testCluster.perform(.silence(r1))
    var world = testCluster.world
    let signers = world.replicas.map(\.signer)
    let stableProof = world.replicas[0].stableProof
    // R1 adds a thousand CHECKPOINTs, signed with its own key, that name either R0 or a nonexistent
    // replica.
    let padding = (0..<1_000).map {
      Checkpoint(
        sequence: stableProof.sequence, digest: stableProof.checkpoints[0].digest,
        replica: ReplicaID($0 % 2 == 0 ? 200 : 0), by: signers[1])
    }
    let paddedProof = StableProof(
      sequence: stableProof.sequence, digest: stableProof.digest,
      checkpoints: padding + stableProof.checkpoints)
    let viewChanges = [r1, r0, r2].map {
      ViewChange(
        view: View(1), stable: $0 == r1 ? paddedProof : stableProof, prepared: [], replica: $0,
        by: signers[$0.index])
    }
    let newView = NewView(
      view: View(1), viewChanges: viewChanges, prePrepares: [], replica: r1, by: signers[1])
    Fuzzer(world, as: r1, RandomSource(1)).deliver(.newView(newView), to: .replica(r3), in: &world)
    #expect(world.replicas[3].view == View(1))
    #expect(world.replicas[3].stableProof.checkpoints.count == 3)
    #expect(world.replicas[3].transfer?.sources.sorted() == [r0, r1, r2])
  }
}
