import PBFT
import Simulation
import Testing

@Suite struct `A primary that sends invalid PRE-PREPAREs (§4.2)` {
  @Test func `a backup rejects a second PRE-PREPARE for the same sequence number`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(shares: [
          .init(requestName(alice), [r1, r2]), .init(requestName(bob), [r3]),
        ])))
    try testCluster.makeByzantine(r0, .secondProposal)
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(800)
    for backup in [r1, r2, r3] {
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0)
          == ["accepted one-pre-prepare", "refused one-pre-prepare"])
    }
    #expect(testCluster.phase(r1) == "prepared alice/1")
    #expect(testCluster.phase(r3) == "pre-prepared bob/1")

    try testCluster.run(until: .executed(2))
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R1 R2"]])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `backups reject a PRE-PREPARE whose digest does not match its request`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .wrongDigest)
    try testCluster.request(alice, "a")
    try testCluster.run(1_500)
    for backup in [r1, r2, r3] {
      #expect(testCluster.verdicts(backup, on: .prePrepare, from: r0) == ["refused digest-matches"])
      #expect(testCluster.sentCount(of: .prepare, by: backup) == 0)
      #expect(testCluster.phase(backup) == "empty")
    }

    try testCluster.run(until: .executed(1))
    #expect(testCluster.replicas(thatTriggered: .timeout).count >= 1)
    #expect(testCluster.reproposals(inView: 1) == [[]])
    #expect(testCluster.phase(r1, 1, in: 1) == "committed alice/1")
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a request committed at two sequence numbers executes only once`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .repeatRequest)
    try testCluster.request(alice, "a")
    try testCluster.run(1_000)
    for backup in [r1, r2, r3] {
      #expect(testCluster.phase(backup, 1) == "committed alice/1")
      #expect(testCluster.phase(backup, 2) == "committed alice/1")
      #expect(testCluster.executedBatches(at: backup) == ["1:alice/1", "2:(alice/1)"])
      #expect(testCluster.replica(backup).state.store["x"] == "a")
      #expect(testCluster.replica(backup).view == v0)
    }
    // The faulty primary keeps serving requests, but proposes each request at two sequence numbers.
    try testCluster.request(bob, "b")
    try testCluster.run(until: .accepted(bob))
    #expect(testCluster.replica(r1).state.store["x"] == "ab")
    #expect(testCluster.replicas(thatEnteredView: 1).isEmpty)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a request that no client has signed is not pre-prepared`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .inventRequest)
    try testCluster.request(alice, "a")
    try testCluster.run(1_500)
    for backup in [r1, r2, r3] {
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0) == ["refused requests-authentic"])
      #expect(testCluster.phase(backup) == "empty")
      #expect(testCluster.sentCount(of: .prepare, by: backup) == 0)
    }
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(testCluster.reproposals(inView: 1) == [[]])
    #expect(testCluster.allAcceptedResults == ["alice/1 a"])
    #expect(
      testCluster.world.correctReplicas.allSatisfy {
        testCluster.replica($0).state.store["x"] == "a"
      })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a PRE-PREPARE is never accepted unless its sender is the primary of its view`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .wrongView)
    try testCluster.request(alice, "a")
    try testCluster.run(1_500)
    for backup in [r1, r2, r3] {
      // The backup buffers the PRE-PREPARE for view 1 and treats the retransmission as a duplicate.
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0)
          == ["kept higher-view-kept", "nothing new one-vote"])
      #expect(testCluster.phase(backup) == "empty")
      #expect(testCluster.sentCount(of: .prepare, by: backup) == 0)
    }
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    // Once view 1 starts, the buffered PRE-PREPARE is rejected, because R0 is not that view's
    // primary.
    for backup in [r2, r3] { #expect(testCluster.discardCount(.fromPrimary, by: backup) >= 1) }
    #expect(testCluster.reproposals(inView: 1) == [[]])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a PRE-PREPARE from a backup is rejected`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .usurp)
    // Alice's retry also reaches R3, which then acts as if it were the primary.
    try testCluster.request(alice, "a")
    try testCluster.perform(.fire(.client(alice), .retry))
    try testCluster.run(1_000)
    #expect(testCluster.sentCount(of: .prePrepare, by: r3) >= 3)
    for correctReplica in [r0, r1, r2] {
      #expect(
        testCluster.verdicts(correctReplica, on: .prePrepare, from: r3) == ["refused from-primary"])
      #expect(testCluster.executedBatches(at: correctReplica) == ["1:alice/1"])
      #expect(testCluster.replica(correctReplica).view == v0)
    }
    #expect(testCluster.world.violations.isEmpty)
  }
}
