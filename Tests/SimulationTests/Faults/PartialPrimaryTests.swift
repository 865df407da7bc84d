import PBFT
import Simulation
import Testing

@Suite struct `A primary that withholds, censors or delays (§4.2, §4.4)` {
  @Test
  func `a backup that gets no PRE-PREPAREs catches up by state transfer, with no view change`()
    throws
  {
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.makeByzantine(r0, .withhold, .message(.prePrepare), to: [r3])
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    // R0 still sends COMMITs, so R0, R1 and R2 form a quorum of 2f + 1.
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r2) == ["1:alice/1"])
    #expect(testCluster.acceptedResults(of: alice).count == 1)
    #expect(testCluster.executedBatches(at: r3).isEmpty)
    #expect(testCluster.phase(r3) == "empty")
    #expect(testCluster.verdicts(r3, on: .commit, from: r1) == ["kept vote-before-proposal"])

    try testCluster.request(bob, "b")
    try testCluster.run(600)
    // Checkpoint 2 is stable at the other replicas, which have discarded the log entries that R3
    // lacks.
    #expect(testCluster.replica(r1).lowWatermark == SequenceNumber(2))
    #expect(testCluster.executedBatches(at: r3).isEmpty)
    try testCluster.run(until: .executed(2, by: r3))
    #expect(testCluster.replica(r3).state.store["x"] == "ab")
    #expect(testCluster.replicas(thatTriggered: .stateTransfer).contains(r3))
    #expect(testCluster.executedBatches(at: r3).isEmpty)
    #expect([r1, r2, r3].allSatisfy { testCluster.replica($0).view == v0 })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `a request stalls if the primary sends no COMMITs and one backup gets no PRE-PREPARE`()
    throws
  {
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.makeByzantine(r0, .withhold, .message(.prePrepare), to: [r3])
    try testCluster.makeByzantine(r0, .withhold, .message(.commit))
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    #expect(testCluster.phase(r1) == "prepared alice/1")
    #expect(testCluster.phase(r2) == "prepared alice/1")
    #expect(testCluster.executedBatches(at: r1).isEmpty)
    #expect(testCluster.executedBatches(at: r2).isEmpty)
    try testCluster.run(until: .executed(1))
    #expect(testCluster.reproposals(inView: 1).first?.first?.hasPrefix("1:alice/1 v0") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a skipped sequence number stops execution until a new view fills it`() throws {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    try testCluster.makeByzantine(r0, .skipNumber)
    try testCluster.request(carol, "d")
    try testCluster.run(600)
    for backup in [r1, r2, r3] {
      #expect(testCluster.phase(backup, 2) == "empty")
      #expect(testCluster.phase(backup, 3) == "committed carol/1")
      #expect(testCluster.executedBatches(at: backup) == ["1:alice/1"])
    }
    try testCluster.run(until: .executed(3))
    let reproposals = try #require(testCluster.reproposals(inView: 1).first)
    #expect(
      reproposals.count == 3 && reproposals[0].hasPrefix("1:alice/1 v0")
        && reproposals[1] == "2:null")
    #expect(reproposals[2].hasPrefix("3:carol/1 v0"))
    for backup in [r1, r2, r3] {
      #expect(testCluster.executedBatches(at: backup) == ["1:alice/1", "2:null", "3:carol/1"])
    }
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a PRE-PREPARE just above the high watermark is rejected and not logged`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .beyondWindow)
    let replicasBefore = testCluster.world.replicas
    try testCluster.request(alice, "a")
    try testCluster.run(500)
    for backup in [r1, r2, r3] {
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0) == ["refused within-watermarks"])
      #expect(testCluster.replica(backup).log == replicasBefore[backup.index].log)
    }
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.reproposals(inView: 1) == [[]])
  }

  @Test func `a primary that censors a client is replaced, and the client is then served`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .censor, .client(alice))
    try testCluster.request(bob, "b")
    try testCluster.request(alice, "a")
    try testCluster.run(900)
    // Bob is served normally while alice is censored.
    #expect(testCluster.allAcceptedResults == ["bob/1 b"])
    // Once alice broadcasts her request, the backups start their view-change timers.
    try testCluster.run(400)
    for backup in [r1, r2, r3] {
      #expect(testCluster.replica(backup).waitingRequests.map(\.request.client) == [alice])
      #expect(testCluster.replica(backup).viewChangeTimer != nil)
      #expect(testCluster.replica(backup).view == v0)
    }
    try testCluster.run(until: .accepted(alice))
    #expect(
      Set(testCluster.replicas(thatTriggered: .timeout)).isSubset(of: [r1, r2, r3])
        && !testCluster.replicas(thatTriggered: .timeout).isEmpty)
    #expect(testCluster.sentCount(of: .prePrepare, by: r1) >= 3)
    #expect(
      testCluster.world.correctReplicas.allSatisfy { testCluster.replica($0).view == View(1) })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `a primary that delays each request by slightly less than the timeout is not replaced`()
    throws
  {
    var testCluster = TestCluster(checkpointInterval: 5, logSize: 10)
    try testCluster.makeByzantine(r0, .slow, .time(.milliseconds(1_800)))
    for round in 0..<8 { try testCluster.request(alice, "\(round)") }
    try testCluster.run(until: .accepted(alice, 8))
    #expect(testCluster.world.replicas.allSatisfy { $0.view == v0 && $0.isActive })
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
    // Each request takes the primary's 1.8 s delay (the timeout is 2 s) plus five message delays of
    // 60 ms.
    let completionTimes = [0] + testCluster.resultAcceptanceTimes
    #expect(
      zip(completionTimes, completionTimes.dropFirst()).map { $1 - $0 }
        == Array(repeating: 2_100, count: 8))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a backup's timer for one request is not restarted when a different request executes`()
    throws
  {
    var testCluster = TestCluster(clientTimeout: .seconds(100))
    try testCluster.makeByzantine(r0, .slow, .time(.milliseconds(1_800)))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    // Make bob resend his request to all replicas, so that the backups start their timers for it.
    // The primary orders it after alice's request.
    try testCluster.perform(.fire(.client(bob), .retry))
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    // The primary delays each request in turn by 1.8 s, so bob's would wait 3.6 s. The timers
    // expire after 2 s, because executing alice's request does not restart them.
    #expect(testCluster.phase(r1, 1, in: 0) == "committed alice/1")
    #expect(
      Set(testCluster.replicas(thatTriggered: .timeout)).isSubset(of: [r1, r2, r3])
        && !testCluster.replicas(thatTriggered: .timeout).isEmpty)
    #expect(
      testCluster.world.correctReplicas.allSatisfy { testCluster.replica($0).view == View(1) })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a primary that delays longer than the timeout is replaced`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r0, .slow, .time(.milliseconds(4_000)))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    #expect(
      testCluster.world.correctReplicas.allSatisfy { testCluster.replica($0).view == View(1) })
  }
}
