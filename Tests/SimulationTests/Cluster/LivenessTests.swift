import PBFT
import Simulation
import Testing

/// Regression tests for schedules in which a bug or a missing rule could leave a request waiting
/// forever.
@Suite struct `Every pending request eventually executes (§4.5.2)` {
  @Test func `receiving an old, already executed request starts no view-change timer`() throws {
    var testCluster = TestCluster()
    // R3 receives alice's first request again after it has executed her second request.
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    try testCluster.request(alice, "b")
    try testCluster.run(until: .accepted(alice, 2))
    try testCluster.run(500)
    try testCluster.perform(.silence(r0))
    try testCluster.forge(r0, r3, .request(requestName(alice, 1)))
    try testCluster.run(5_000)

    #expect(testCluster.discardCount(.requestFresh, by: r3) == 1)
    #expect(testCluster.replica(r3).waitingRequests.isEmpty)
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
  }

  @Test func `a replica stops its view-change timer after catching up by state transfer`() throws {
    var testCluster = TestCluster()
    // Until the other replicas have a stable checkpoint, R3 receives nothing except the client's
    // request.
    for other in [r0, r1, r2] { try testCluster.cut(other, r3) }
    try testCluster.request(alice, "a")
    try testCluster.perform(.fire(.client(alice), .retry))
    try testCluster.run(100)
    #expect(testCluster.replica(r3).waitingRequests.map(\.request.description) == ["alice/1"])
    try testCluster.run(until: .accepted(alice))
    try testCluster.request(bob, "b")
    try testCluster.run(until: .stable(SequenceNumber(2), .replica(r0)))
    try testCluster.heal()
    try testCluster.run(until: .executed(2, by: r3))

    #expect(testCluster.replica(r3).waitingRequests.isEmpty)
    #expect(testCluster.replica(r3).viewChangeTimer == nil)
    try testCluster.run(until: .idle, within: 30)
    #expect(testCluster.replica(r3).isActive && testCluster.replica(r3).view == v0)
  }

  @Test func `a view change completes when one replica has skipped ahead to a higher view`() throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.perform(.crash(r0))
    try testCluster.run(1_500)
    // R3's VIEW-CHANGE for view 1 is lost, and R3 goes on to view 2 alone.
    try testCluster.cut(from: r3)
    try testCluster.forceTimeout(at: r3)
    try testCluster.forceTimeout(at: r3)
    #expect(testCluster.replica(r3).view == View(2))
    try testCluster.run(until: .changing(View(1), .replica(r1)))
    try testCluster.run(until: .changing(View(1), .replica(r2)))
    try testCluster.heal()
    try testCluster.run(until: .accepted(alice))

    try testCluster.run(until: .executed(1, by: r3))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `lost VIEW-CHANGE messages are retransmitted`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.crash(r0))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .time(Instant(microseconds: 2_000_000)))
    for backup in [r1, r2, r3] { try testCluster.cut(from: backup) }
    try testCluster.run(until: .changing(View(1), .replica(r1)))
    try testCluster.run(until: .changing(View(1), .replica(r2)))
    try testCluster.run(until: .changing(View(1), .replica(r3)))
    try testCluster.heal()
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.replica(r1).view == View(1))
  }

  @Test func `when two backups of an idle cluster time out, the view changes exactly once`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.forceTimeout(at: r1)
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(until: .idle)

    for replica in [r0, r1, r2, r3] {
      #expect(testCluster.replica(replica).view == View(1) && testCluster.replica(replica).isActive)
      #expect(testCluster.replica(replica).viewChangeTimer == nil)
    }
    #expect(testCluster.replicas(thatTriggered: .timeout).count == 2)
  }

  @Test
  func `the timeout doubles with consecutive view changes and resets once a request executes`()
    throws
  {
    var testCluster = TestCluster()
    let baseTimeout = testCluster.world.settings.viewChangeTimeout
    for _ in 1...3 {
      try testCluster.forceTimeout(at: r1)
      try testCluster.forceTimeout(at: r2)
      try testCluster.run(until: .idle)
    }
    #expect(testCluster.replica(r1).view == View(3))
    #expect(testCluster.replica(r1).timeout == baseTimeout.doubled(2))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))
    #expect(testCluster.replica(r1).timeout == baseTimeout)
  }

  @Test func `all requests execute after a period of 30 percent message loss`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.lose(LinkPattern(from: nil, to: nil), percent: 30))
    for text in ["a", "b", "c"] { try testCluster.request(alice, text) }
    try testCluster.run(10_000)
    try testCluster.heal()
    try testCluster.run(until: .accepted(alice, 3), within: 120)
    try testCluster.run(until: .executed(3), within: 120)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `lost COMMITs are recovered without a view change once the links heal`() throws {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .anyCorrect))
    for replica in [r0, r1, r2, r3] { try testCluster.cut(from: replica) }
    try testCluster.run(400)
    #expect(testCluster.executedBatches(at: r0).isEmpty)
    try testCluster.heal()
    try testCluster.run(until: .executed(1))
    #expect(testCluster.world.replicas.allSatisfy { $0.view == v0 })
  }

  @Test func `a backup relays other replicas' COMMITs to a primary that missed them`()
    throws
  {
    var testCluster = TestCluster(clients: 2)
    // Only R2 receives the COMMITs and executes. The primary R0 and the backup R1 receive none.
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .allCorrect))
    for message in testCluster.world.inFlight
    where message.message.kind == .commit && message.to != .replica(r2) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(until: .executed(1, by: r2))
    try testCluster.perform(.silence(r3))
    try testCluster.forceTimeout(at: r1)
    try testCluster.run(1_000)
    #expect(
      testCluster.executedBatches(at: r0).isEmpty && testCluster.executedBatches(at: r1).isEmpty)

    // R1 has left view 0 and R3 is silent, so R0 depends on R2 to relay the missing COMMITs.
    try testCluster.run(until: .accepted(alice), within: 120)
    try testCluster.run(until: .executed(1, by: r0), within: 120)
    #expect(testCluster.replica(r0).view == v0)
    // A second request lets R1 catch up too.
    try testCluster.request(bob, "b")
    try testCluster.run(until: .executed(2), within: 120)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `the cluster recovers when a new primary cannot gather a quorum in its view`() throws {
    var testCluster = TestCluster(clients: 2)
    // R2 alone executes in view 0.
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .allCorrect))
    for message in testCluster.world.inFlight
    where message.message.kind == .commit && message.to != .replica(r2) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(until: .executed(1, by: r2))
    // R3 misses view 1 and asks for view 2. R0 helps to start view 1 and then stays silent.
    try testCluster.isolate(r3)
    try testCluster.forceTimeout(at: r3)
    try testCluster.forceTimeout(at: r3)
    try testCluster.forceTimeout(at: r1)
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(until: .view(View(1), .replica(r1)))
    try testCluster.perform(.silence(r0))
    try testCluster.run(until: .view(View(1), .replica(r2)))
    try testCluster.heal()

    try testCluster.run(until: .accepted(alice), within: 300)
    try testCluster.run(until: .executed(1), within: 300)
    #expect(testCluster.world.violations.isEmpty)
  }
}
