import PBFT
import Simulation
import Testing

@Suite struct `A Byzantine backup (§4.1, §4.2, §4.3)` {
  @Test(arguments: ["digest", "view", "number"])
  func `votes with a wrong digest, view or sequence number are not counted`(field: String) throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .wrongVotes, .word(field))
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    for correctReplica in [r0, r1, r2] {
      let verdicts = testCluster.verdicts(correctReplica, on: .prepare, from: r3)
      switch field {
      case "digest": #expect(verdicts == ["kept vote-for-other-digest"])
      case "view": #expect(verdicts == ["kept higher-view-kept"])
      default: #expect(verdicts == ["kept vote-before-proposal"])
      }
      // The PREPAREs of R1 and R2 and the COMMITs of R0, R1 and R2 count. R3's votes do not.
      #expect(testCluster.voteCount(correctReplica, .prepared) == 2)
      #expect(testCluster.voteCount(correctReplica, .committed) == 3)
      #expect(testCluster.executedBatches(at: correctReplica) == ["1:alice/1"])
      let slot = testCluster.replica(correctReplica).log[n1]
      #expect(slot?.matchingCommitCount() == 3)
    }
    #expect(testCluster.acceptedResults(of: alice).count == 1)
    #expect(
      testCluster.replicas(thatEnteredView: 1).isEmpty && testCluster.world.violations.isEmpty)
  }

  @Test func `a repeated vote counts only once`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .repeatVotes, .count(5))
    // With R1 and R2 crashed, R0 could prepare only by counting R3's PREPARE twice.
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.crash(r1))
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    #expect(testCluster.discardCount(.oneVote, by: r0) == 4)
    #expect(testCluster.replica(r0).log[n1]?.prepares.count == 1)
    #expect(testCluster.phase(r0) == "pre-prepared alice/1")
    try testCluster.perform(.restart(r1))
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.executedBatches(at: r0) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a client does not accept one replica's wrong reply`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .lieToClients)
    // Delay the correct replies, so that R3's wrong reply arrives first.
    for replica in [r0, r1, r2] {
      try testCluster.perform(
        .delay(
          LinkPattern(from: .replica(replica), to: .client(alice)), by: .milliseconds(100)))
    }
    try testCluster.request(alice, "a")
    try testCluster.run(300)
    #expect(testCluster.world.clients[0].replies.map(\.result) == ["LIE"])
    #expect(testCluster.acceptedResults(of: alice).isEmpty)
    try testCluster.run(600)
    let acceptedResults = testCluster.acceptedResults(of: alice)
    #expect(acceptedResults.count == 1)
    #expect(
      acceptedResults.first?.hasPrefix("a from") == true
        && acceptedResults.first?.contains("R3") == false)
  }

  @Test func `one replica's repeated VIEW-CHANGE for a high view causes no view change`() throws {
    var testCluster = TestCluster(checkpointInterval: 5, logSize: 10)
    try testCluster.makeByzantine(r3, .askForView, .view(View(9)))
    for round in 0..<8 {
      try testCluster.request(alice, "\(round)")
      try testCluster.run(1_000)
    }
    // R3 resends its VIEW-CHANGE to the three other replicas after each resend period.
    #expect(testCluster.sentCount(of: .viewChange, by: r3) >= 9)
    for correctReplica in [r0, r1, r2] {
      #expect(
        testCluster.verdicts(correctReplica, on: .viewChange, from: r3)
          == [
            "accepted view-change-counts", "nothing new view-change-once",
            "refused view-change-once",
          ])
      #expect(
        testCluster.replica(correctReplica).view == v0
          && testCluster.replica(correctReplica).isActive)
    }
    #expect(testCluster.acceptedResults(of: alice).count == 8)
    #expect(testCluster.replicas(thatTriggered: .join).isEmpty)
  }

  @Test
  func `if f + 1 replicas ask for different views, the others join the lowest of those views`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .askForView, .view(View(9)))
    try testCluster.run(100)
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(1_000)
    // Two replicas (f + 1) ask for views above 0, so R0 and R1 join the smaller of those views.
    #expect(Set(testCluster.replicas(thatTriggered: .join)).subtracting([r3]) == [r0, r1])
    for correctReplica in [r0, r1, r2] {
      #expect(testCluster.replica(correctReplica).view == View(1))
    }
    #expect(testCluster.replicas(thatAskedForView: 9).isEmpty)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    #expect([r0, r1, r2].allSatisfy { testCluster.replica($0).view == View(1) })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a message with a forged sender fails authentication`() throws {
    var testCluster = TestCluster()
    try testCluster.makeByzantine(r3, .forgeSender, .replica(r2))
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    for correctReplica in [r0, r1, r2] {
      // R3 forged one PREPARE and one COMMIT in R2's name.
      #expect(testCluster.discardCount(.authentic, by: correctReplica) == 2)
      #expect(testCluster.executedBatches(at: correctReplica) == ["1:alice/1"])
      #expect(testCluster.replica(correctReplica).view == v0)
    }
    let prepareSenders = testCluster.replica(r0).log[n1]?.prepares.map(\.replica).sorted()
    #expect(prepareSenders == [r1, r2, r3])
    #expect(testCluster.world.violations.isEmpty)
  }
}
