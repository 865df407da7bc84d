import PBFT
import Simulation
import Testing

@Suite struct `A Byzantine replica that misreports its state (§4.3)` {
  @Test func `a checkpoint becomes stable despite one replica's wrong digest`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .wrongCheckpoints)
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(800)
    for correctReplica in [r0, r1, r2] {
      #expect(testCluster.replica(correctReplica).lowWatermark == SequenceNumber(2))
      let voters = testCluster.replica(correctReplica).stableProof.checkpoints.map(\.replica)
        .sorted()
      #expect(voters == [r0, r1, r2])
      #expect(testCluster.replica(correctReplica).transfer == nil)
    }
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a replica that receives too few matching CHECKPOINTs stalls and later catches up`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .wrongCheckpoints)
    for round in 0..<2 {
      try testCluster.request(alice, "a\(round)")
      try testCluster.request(bob, "b\(round)")
      // Drop every CHECKPOINT that R0 or R1 sends to R2 during this round.
      for _ in 0..<70 {
        try testCluster.run(10)
        for message in testCluster.world.inFlight
        where message.message.kind == .checkpoint && message.to == .replica(r2)
          && message.from != .replica(r3)
        {
          try testCluster.perform(.drop(.number(message.id)))
        }
      }
    }
    for correctReplica in [r0, r1] {
      #expect(testCluster.replica(correctReplica).lowWatermark == SequenceNumber(4))
    }
    // R2 has h = 0 and has executed up to H = 4, so the next sequence number is outside its
    // watermarks.
    #expect(testCluster.replica(r2).lowWatermark == .zero)
    #expect(testCluster.replica(r2).lastExecuted == testCluster.replica(r2).highWatermark)
    try testCluster.request(carol, "c")
    try testCluster.run(200)
    #expect(testCluster.discardCount(.withinWatermarks, by: r2) >= 1)
    #expect(testCluster.executedBatches(at: r2).count == 4)

    // R2 reports its progress in a STATUS message, and another replica answers with the certificate
    // of the stable checkpoint.
    try testCluster.run(until: .stable(SequenceNumber(4), .replica(r2)))
    try testCluster.run(until: .executed(5, by: r2))
    #expect(testCluster.replica(r2).state.store == testCluster.replica(r0).state.store)
    #expect(testCluster.world.violations.isEmpty)
  }

  /// Returns a cluster in which R2 has missed sequence numbers 1 to 6 and needs a state transfer.
  ///
  /// If `faultVariant` is given, `byzantineReplica` offers a false state.
  private func clusterWithLaggingR2(_ faultVariant: String?, at byzantineReplica: ReplicaID) throws
    -> TestCluster
  {
    var testCluster = TestCluster(clientTimeout: .seconds(100))
    try testCluster.isolate(r2)
    for round in 0..<3 {
      try testCluster.request(alice, "a\(round)")
      try testCluster.request(bob, "b\(round)")
      try testCluster.run(800)
    }
    if let faultVariant {
      try testCluster.makeByzantine(byzantineReplica, .bogusState, .word(faultVariant))
    }
    try testCluster.heal()
    try testCluster.request(alice, "z")
    try testCluster.request(bob, "z")
    return testCluster
  }

  @Test func `a replica rejects a state with the wrong digest and fetches from another replica`()
    throws
  {
    // Use a fault-free run to find the replica that R2 asks first.
    var faultFreeCluster = try clusterWithLaggingR2(nil, at: r0)
    try faultFreeCluster.run(until: .executed(8, by: r2))
    let firstReplicaAsked = try #require(faultFreeCluster.stateTransferSources(of: r2).first)

    var testCluster = try clusterWithLaggingR2("data", at: firstReplicaAsked)
    try testCluster.run(until: .executed(8, by: r2))
    #expect(testCluster.stateTransferSources(of: r2).count >= 2)
    #expect(testCluster.stateTransferSources(of: r2).first == firstReplicaAsked)
    #expect(testCluster.verdicts(r2, on: .data, from: firstReplicaAsked) == ["refused data-digest"])
    #expect(testCluster.replica(r2).state.store == testCluster.replica(r1).state.store)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a single bogus CHECKPOINT does not make a lagging replica fetch the bogus state`()
    throws
  {
    var testCluster = try clusterWithLaggingR2("checkpoint", at: r3)
    try testCluster.run(until: .executed(8, by: r2))
    #expect(testCluster.replica(r2).state.store["x"] != "BOGUS")
    #expect(testCluster.replica(r2).state.store == testCluster.replica(r1).state.store)
    #expect(testCluster.verdicts(r2, on: .data, from: r3).isEmpty)
    #expect(testCluster.world.violations.isEmpty)
  }
}
