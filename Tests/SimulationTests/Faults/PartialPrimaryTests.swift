import PBFT
import Simulation
import Testing

@Suite struct `A primary that serves some and not others (§4.2, §4.4)` {
  @Test func `a backup in the dark catches up, and the others never stop`() throws {
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.misbehave(r0, .withhold, .message(.prePrepare), to: [r3])
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    // R0 votes: R0, R1 and R2 are 2f + 1.
    #expect(testCluster.executed(by: r1) == ["1:alice/1"])
    #expect(testCluster.executed(by: r2) == ["1:alice/1"])
    #expect(testCluster.answers(to: alice).count == 1)
    #expect(testCluster.executed(by: r3).isEmpty)
    #expect(testCluster.phase(r3) == "empty")
    #expect(testCluster.verdicts(r3, on: .commit, from: r1) == ["kept vote-before-proposal"])

    try testCluster.request(bob, "b")
    try testCluster.run(600)
    // n = 2 = K: the checkpoint is stable at the others, whose log it is gone from.
    #expect(testCluster.replica(r1).low == SequenceNumber(2))
    #expect(testCluster.executed(by: r3).isEmpty)
    try testCluster.run(until: .executed(2, by: r3))
    #expect(testCluster.replica(r3).state.store["x"] == "ab")
    #expect(testCluster.held(.stateTransfer).contains(r3))
    #expect(testCluster.executed(by: r3).isEmpty)
    #expect([r1, r2, r3].allSatisfy { testCluster.replica($0).view == v0 })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `were R0 not to vote, two backups would prepare and not commit`() throws {
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.misbehave(r0, .withhold, .message(.prePrepare), to: [r3])
    try testCluster.misbehave(r0, .withhold, .message(.commit))
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    #expect(testCluster.phase(r1) == "prepared alice/1")
    #expect(testCluster.phase(r2) == "prepared alice/1")
    #expect(testCluster.executed(by: r1).isEmpty)
    #expect(testCluster.executed(by: r2).isEmpty)
    try testCluster.run(until: .executed(1))
    #expect(testCluster.selections(of: 1).first?.first?.hasPrefix("1:alice/1 v0") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a number left out stops execution until a new view fills it`() throws {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    try testCluster.misbehave(r0, .skipNumber)
    try testCluster.request(carol, "d")
    try testCluster.run(600)
    for backup in [r1, r2, r3] {
      #expect(testCluster.phase(backup, 2) == "empty")
      #expect(testCluster.phase(backup, 3) == "committed carol/1")
      #expect(testCluster.executed(by: backup) == ["1:alice/1"])
    }
    try testCluster.run(until: .executed(3))
    let O = try #require(testCluster.selections(of: 1).first)
    #expect(O.count == 3 && O[0].hasPrefix("1:alice/1 v0") && O[1] == "2:null")
    #expect(O[2].hasPrefix("3:carol/1 v0"))
    for backup in [r1, r2, r3] {
      #expect(testCluster.executed(by: backup) == ["1:alice/1", "2:null", "3:carol/1"])
    }
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a proposal at H + 1 gets into no log`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .beyondWindow)
    let before = testCluster.world.replicas
    try testCluster.request(alice, "a")
    try testCluster.run(500)
    for backup in [r1, r2, r3] {
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0) == ["refused within-watermarks"])
      #expect(testCluster.replica(backup).log == before[backup.index].log)
    }
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.selections(of: 1) == [[]])
  }

  @Test func `who censors a client is replaced, and the client served`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .censor, .client(alice))
    try testCluster.request(bob, "b")
    try testCluster.request(alice, "a")
    try testCluster.run(900)
    // The others are served as if nothing were.
    #expect(testCluster.allAnswers == ["bob/1 b"])
    // Once alice broadcasts, the timers of the backups run on her request.
    try testCluster.run(400)
    for backup in [r1, r2, r3] {
      #expect(testCluster.replica(backup).waiting.map(\.request.client) == [alice])
      #expect(testCluster.replica(backup).viewChangeTimer != nil)
      #expect(testCluster.replica(backup).view == v0)
    }
    try testCluster.run(until: .accepted(alice))
    #expect(
      Set(testCluster.held(.timeout)).isSubset(of: [r1, r2, r3])
        && !testCluster.held(.timeout).isEmpty)
    #expect(testCluster.sent(.prePrepare, by: r1) >= 3)
    #expect(testCluster.world.correct.allSatisfy { testCluster.replica($0).view == View(1) })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `ordering just below T is never punished, and throughput falls to 1 in T`() throws {
    var testCluster = TestCluster(checkpointInterval: 5, logSize: 10)
    try testCluster.misbehave(r0, .slow, .time(.milliseconds(1_800)))
    for round in 0..<8 { try testCluster.request(alice, "\(round)") }
    try testCluster.run(until: .accepted(alice, 8))
    // No view change, however long it goes on.
    #expect(testCluster.world.replicas.allSatisfy { $0.view == v0 && $0.isActive })
    #expect(testCluster.held(.timeout).isEmpty)
    // 1.8 s of pause, just below T = 2 s, and five times 60 ms of latency; honestly just those.
    let times = [0] + testCluster.acceptTimes
    #expect(zip(times, times.dropFirst()).map { $1 - $0 } == Array(repeating: 2_100, count: 8))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a timer runs on one request, so two waiting clients bound the pause`() throws {
    var testCluster = TestCluster(clientTimeout: .seconds(100))
    try testCluster.misbehave(r0, .slow, .time(.milliseconds(1_800)))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    // The backups know of bob only, whose request is ordered second.
    try testCluster.perform(.fire(.client(bob), .retry))
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    // Alice's is executed in time; that restarts no timer, and bob's comes 3.6 s after it began.
    #expect(testCluster.phase(r1, 1, in: 0) == "committed alice/1")
    #expect(
      Set(testCluster.held(.timeout)).isSubset(of: [r1, r2, r3])
        && !testCluster.held(.timeout).isEmpty)
    #expect(testCluster.world.correct.allSatisfy { testCluster.replica($0).view == View(1) })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `ordering slower than T is punished`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .slow, .time(.milliseconds(4_000)))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.correct.allSatisfy { testCluster.replica($0).view == View(1) })
  }
}
