import PBFT
import Simulation
import Testing

@Suite struct `A primary that equivocates (§4.2, §4.4)` {
  /// Returns a cluster whose primary R0 proposes alice's request to R1 and R2 and bob's request to
  /// R3, and sends nothing else.
  private func clusterWithSplitProposals(clientTimeout: PBFT.Duration = .seconds(1)) throws
    -> TestCluster
  {
    var testCluster = TestCluster(clientTimeout: clientTimeout, clients: 2)
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(shares: [
          .init(requestName(alice), [r1, r2]), .init(requestName(bob), [r3]),
        ])))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(100)
    return testCluster
  }

  @Test
  func `of two conflicting proposals, the new view re-proposes the one that was prepared`()
    throws
  {
    var testCluster = try clusterWithSplitProposals()
    try testCluster.run(400)

    #expect(testCluster.phase(r1) == "prepared alice/1")
    #expect(testCluster.phase(r2) == "prepared alice/1")
    #expect(testCluster.phase(r3) == "pre-prepared bob/1")
    #expect(testCluster.voteCount(r1, .prepared) == 2)
    #expect([r1, r2, r3].allSatisfy { testCluster.executedBatches(at: $0).isEmpty })

    try testCluster.run(until: .executed(2))
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R1 R2"]])
    #expect(testCluster.preparedCertificates(of: r3, for: 1) == [])
    for replica in [r1, r2, r3] {
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1", "2:bob/1"])
      #expect(testCluster.replica(replica).view == View(1))
      #expect(testCluster.replica(replica).state.store["x"] == "ab")
    }
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a request executed at only one replica survives the view change`() throws {
    var testCluster = try clusterWithSplitProposals()
    try testCluster.forge(r0, r1, .commit(v0, n1, digestReference(alice)))
    try testCluster.perform(
      .forge(
        Forgery(
          from: r0, to: .client(alice), content: .reply(v0, requestName(alice), result: "a"))))
    try testCluster.run(500)

    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r2) == [])
    #expect(testCluster.executedBatches(at: r3) == [])
    #expect(testCluster.acceptedResults(of: alice) == ["a from R0 R1"])

    try testCluster.run(until: .executed(2))
    #expect(Set(testCluster.replicas(thatTriggered: .timeout)) == [r2, r3])
    #expect(testCluster.replicas(thatTriggered: .join).contains(r1))
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R1 R2"]])
    for replica in [r1, r2, r3] {
      // R1 repeated the three phases in the new view, but did not execute the request twice.
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1", "2:bob/1"])
      #expect(testCluster.phase(replica, 1, in: 1) == "committed alice/1")
    }
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a view change started by one backup stalls until the other backups time out`()
    throws
  {
    // Bob waits 10 s before resending his request to all replicas. Until then, R3 is the only
    // backup that is waiting for that request.
    var testCluster = try clusterWithSplitProposals(clientTimeout: .seconds(10))
    try testCluster.forge(r0, r1, .commit(v0, n1, digestReference(alice)))
    try testCluster.forge(r0, r2, .commit(v0, n1, digestReference(alice)))
    try testCluster.run(9_000)

    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r2) == ["1:alice/1"])
    #expect(testCluster.acceptedResults(of: alice) == ["a from R1 R2"])
    #expect(
      testCluster.replicas(thatAskedForView: 1).filter(testCluster.world.correctReplicas.contains)
        == [r3])
    #expect(!testCluster.replica(r3).isActive && testCluster.replica(r3).view == View(1))
    #expect(testCluster.replica(r1).isActive && testCluster.replica(r1).view == v0)
    #expect(testCluster.replica(r2).isActive && testCluster.replica(r2).view == v0)
    #expect(testCluster.replicas(thatEnteredView: 1).isEmpty)

    // Bob broadcasts his request, so R1 and R2 start waiting for it too.
    try testCluster.run(until: .executed(2))
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R1 R2"]])
    for replica in [r1, r2, r3] {
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1", "2:bob/1"])
    }
    try testCluster.run(until: .accepted(bob))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `if each backup gets a different proposal, the new view re-proposes none of them`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(
          shares: [
            .init(requestName(alice), [r1]), .init(requestName(bob), [r2]),
            .init(requestName(carol), [r3]),
          ], votes: true)))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.request(carol, "d")
    try testCluster.run(500)

    #expect(testCluster.phase(r1) == "pre-prepared alice/1")
    #expect(testCluster.phase(r2) == "pre-prepared bob/1")
    #expect(testCluster.phase(r3) == "pre-prepared carol/1")

    try testCluster.run(until: .executed(3))
    for replica in [r1, r2, r3] {
      #expect(testCluster.preparedCertificates(of: replica, for: 1) == [])
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1", "2:bob/1", "3:carol/1"])
      #expect(testCluster.replica(replica).state.store["x"] == "abd")
    }
    #expect(testCluster.reproposals(inView: 1) == [[]])
    #expect(testCluster.world.violations.isEmpty)
  }
}
