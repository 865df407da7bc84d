import PBFT
import Simulation
import Testing

@Suite struct `A primary that omits proposals or exceeds the watermarks (§4.2, §4.4)` {
  @Test func `a request proposed to a single backup does not execute until the view changes`()
    throws
  {
    // With this timeout, alice waits 10 seconds before she resends the request to all replicas.
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.perform(
      .equivocate(r0, Equivocation(shares: [.init(requestName(alice), [r1])])))
    try testCluster.request(alice, "a")
    try testCluster.run(9_000)

    #expect(testCluster.sentCount(of: .prepare, by: r1) >= 3)
    #expect(testCluster.phase(r1) == "pre-prepared alice/1")
    #expect(testCluster.phase(r2) == "empty")
    #expect(testCluster.phase(r3) == "empty")
    // R1 is the only backup that has sent a VIEW-CHANGE. The others would need f + 1 of them to
    // join the view change.
    #expect(
      testCluster.replicas(thatAskedForView: 1).filter(testCluster.world.correctReplicas.contains)
        == [r1])
    #expect(testCluster.replica(r2).view == v0 && testCluster.replica(r3).view == v0)

    try testCluster.run(until: .executed(1))
    #expect(testCluster.reproposals(inView: 1) == [[]])
    for replica in [r1, r2, r3] {
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1"])
    }
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a view change fills a skipped sequence number with the null request`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    try testCluster.request(carol, "d")
    for backup in [r1, r2, r3] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(alice)))
      try testCluster.forge(r0, backup, .prePrepare(v0, SequenceNumber(3), digestReference(carol)))
    }
    try testCluster.run(500)

    for replica in [r1, r2, r3] {
      #expect(testCluster.phase(replica, 3) == "committed carol/1")
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1"])
    }

    try testCluster.run(until: .executed(3))
    #expect(
      testCluster.reproposals(inView: 1) == [
        ["1:alice/1 v0 R1 R2 R3", "2:null", "3:carol/1 v0 R1 R2 R3"]
      ])
    for replica in [r1, r2, r3] {
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1", "2:null", "3:carol/1"])
      #expect(testCluster.replica(replica).state.store["x"] == "ad")
    }
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `every backup rejects a PRE-PREPARE above the high watermark`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    let replicasBefore = testCluster.world.replicas
    for backup in [r1, r2, r3] {
      try testCluster.forge(r0, backup, .prePrepare(v0, SequenceNumber(5), digestReference(alice)))
    }
    try testCluster.run(100)

    for backup in [r1, r2, r3] {
      #expect(testCluster.discardCount(.withinWatermarks, by: backup) == 1)
      #expect(testCluster.replica(backup).log == replicasBefore[backup.index].log)
    }
  }

  @Test func `a silent primary is replaced after all three backups time out`() throws {
    // With this latency, each backup times out before another backup's VIEW-CHANGE can reach it.
    var testCluster = TestCluster(latency: 120...120)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))

    #expect(Set(testCluster.replicas(thatTriggered: .timeout)) == [r1, r2, r3])
    #expect(testCluster.replicas(thatTriggered: .timeout).count == 3)
    #expect(Set(testCluster.replicas(thatAskedForView: 1)).isSuperset(of: [r1, r2, r3]))
    #expect(testCluster.reproposals(inView: 1) == [[]])
    #expect(testCluster.phase(r1, 1, in: 1) == "committed alice/1")
    #expect(testCluster.sentCount(of: .prePrepare, by: r1) >= 3)
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.violations.isEmpty)
  }
}
