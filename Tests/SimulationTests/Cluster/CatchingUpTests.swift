import PBFT
import Simulation
import Testing

@Suite struct `Partitions, crashes and catching up (§4.3, §4.4)` {
  @Test(arguments: [true, false])
  func `a two-against-two partition stalls safely and recovers when healed`(holdsMessages: Bool)
    throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(300)
    for (first, second) in [(r0, r2), (r0, r3), (r1, r2), (r1, r3)] {
      let links = LinkPattern(from: .replica(first), to: .replica(second), bothWays: true)
      try testCluster.perform(holdsMessages ? .holdLink(links) : .cut(links))
    }
    try testCluster.request(bob, "b")
    try testCluster.run(20_000)
    #expect(testCluster.world.replicas.allSatisfy { $0.lastExecuted == n1 })
    #expect(testCluster.replicas(thatEnteredView: 1).isEmpty)
    // Each side has only 2 of the 3 VIEW-CHANGE messages needed, so every replica waits for view 1
    // with no timer running.
    for replica in testCluster.world.replicas {
      #expect(replica.view == View(1) && !replica.isActive)
      #expect(replica.viewChangeTimer == nil)
    }

    try testCluster.heal()
    try testCluster.run(until: .accepted(bob), within: 120)
    try testCluster.run(until: .executed(2), within: 120)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a client's request stalls in a partition and completes once the partition heals`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(
      .partition([
        [.replica(r0), .replica(r1), .client(bob)], [.replica(r2), .replica(r3), .client(alice)],
      ]))
    try testCluster.request(alice, "a")
    try testCluster.run(20_000)
    // R2 and R3 have alice's request, ask for view 1 and hold 2 of the 3 VIEW-CHANGEs needed. R0
    // and R1 have not seen the request.
    for replica in [r2, r3] {
      #expect(testCluster.replica(replica).waitingRequests.map(\.request.client) == [alice])
      #expect(
        testCluster.replica(replica).view == View(1) && !testCluster.replica(replica).isActive)
      #expect(testCluster.replica(replica).viewChangeTimer == nil)
    }
    for replica in [r0, r1] {
      #expect(testCluster.replica(replica).waitingRequests.isEmpty)
      #expect(testCluster.replica(replica).view == v0 && testCluster.replica(replica).isActive)
    }
    #expect(testCluster.acceptedResults(of: alice).isEmpty)
    try testCluster.heal()
    try testCluster.run(until: .and(.accepted(alice), .executed(1)), within: 120)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `one replica's timeout is not enough to make the other replicas change view`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.forceTimeout(at: r3)
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    for replica in [r0, r1, r2] { #expect(testCluster.replica(replica).view == v0) }

    // State transfer brings R3 up to date, but R3 is still waiting for view 1.
    try testCluster.run(until: .executed(2, by: r3))
    #expect(!testCluster.replica(r3).isActive && testCluster.replica(r3).view == View(1))
    // Once f more replicas time out, the view change completes and R3 is active again.
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(until: .view(View(1), .allCorrect))
  }

  @Test func `a restarted backup catches up without a view change`() throws {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .replica(r3)))
    try testCluster.perform(.crash(r3))
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(300)
    try testCluster.perform(.restart(r3))
    try testCluster.run(until: .executed(1))
    #expect(testCluster.world.replicas.allSatisfy { $0.view == v0 && $0.isActive })
  }

  @Test func `two crashes out of four halt the cluster until one replica restarts`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.crash(r3))
    try testCluster.request(alice, "a")
    try testCluster.run(20_000)
    #expect(
      testCluster.executedBatches(at: r0).isEmpty && testCluster.executedBatches(at: r1).isEmpty)

    try testCluster.perform(.restart(r3))
    try testCluster.run(until: .accepted(alice), within: 120)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a replica that lags beyond its high watermark catches up by state transfer`() throws {
    var testCluster = TestCluster()
    try testCluster.isolate(r3)
    for text in ["a", "b", "c", "d", "e", "f"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 6))
    try testCluster.run(500)
    try testCluster.heal()
    for text in ["g", "h"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .executed(8, by: r3))

    // Compare as a set, because R3 may need more than one state transfer.
    #expect(Set(testCluster.replicas(thatTriggered: .stateTransfer)) == [r3])
    #expect(testCluster.replica(r3).state == testCluster.replica(r0).state)
    try testCluster.request(alice, "i")
    try testCluster.run(until: .executed(9))
  }

  @Test func `a replica fetches a later checkpoint if its peers discard the one it was fetching`()
    throws
  {
    var testCluster = TestCluster(checkpointInterval: 2, logSize: 4)
    try testCluster.isolate(r3)
    for text in ["a", "b"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .stable(SequenceNumber(2), .replica(r0)))
    try testCluster.run(until: .stable(SequenceNumber(2), .replica(r1)))
    try testCluster.run(until: .stable(SequenceNumber(2), .replica(r2)))
    try testCluster.heal()
    // The view change shows R3 that checkpoint 2 is stable, but R3's FETCH messages are lost.
    try testCluster.cut(from: r3)
    for other in [r0, r1] { try testCluster.forceTimeout(at: other) }
    try testCluster.run(until: .view(View(1), .replica(r3)))
    #expect(testCluster.replica(r3).transfer?.sequence == SequenceNumber(2))
    for text in ["c", "d"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .stable(SequenceNumber(4), .replica(r0)))
    try testCluster.run(until: .stable(SequenceNumber(4), .replica(r1)))
    try testCluster.run(until: .stable(SequenceNumber(4), .replica(r2)))
    try testCluster.heal()

    try testCluster.run(until: .executed(4, by: r3))
    #expect(testCluster.replica(r3).state == testCluster.replica(r0).state)
  }

  @Test
  func `a lagging replica adopts a stable checkpoint even if a replica that signed it is silent`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.isolate(r3)
    for text in ["a", "b"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .stable(SequenceNumber(2), .replica(r1)))
    try testCluster.run(until: .stable(SequenceNumber(2), .replica(r2)))
    // Once R0 is silent, R3 must rely on R1 and R2 for checkpoint 2. Both have already discarded
    // their log up to that checkpoint.
    try testCluster.perform(.silence(r0))
    try testCluster.heal()
    try testCluster.forge(r0, r3, .request(requestName(alice, 2)))
    try testCluster.run(until: .executed(2, by: r3))
    #expect(testCluster.replica(r3).lowWatermark == SequenceNumber(2))
    #expect(testCluster.replica(r3).state == testCluster.replica(r1).state)
  }

  @Test
  func `a new primary fetches a request that the backups prepared but that it never received`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(70)
    // R1, the next primary, never sees the PRE-PREPARE with the request.
    try testCluster.drop(.prePrepare, .replica(r0), .replica(r1))
    try testCluster.run(130)
    #expect(
      testCluster.phase(r2) == "prepared alice/1" && testCluster.phase(r3) == "prepared alice/1")
    try testCluster.isolate(r0)
    try testCluster.forceTimeout(at: r2)
    try testCluster.forceTimeout(at: r3)
    try testCluster.run(until: .executed(1, by: r1))

    #expect(testCluster.sentCount(of: .fetch, by: r1) > 0)
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R2 R3"]])
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `a digest that matches no request is neither prepared nor re-proposed in the next view`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    for backup in [r1, r2, r3] { try testCluster.forge(r0, backup, .prePrepare(v0, n1, .bogus)) }
    try testCluster.run(300)
    for backup in [r1, r2, r3] { #expect(testCluster.sentCount(of: .prepare, by: backup) == 0) }
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.reproposals(inView: 1) == [[]])
  }
}
