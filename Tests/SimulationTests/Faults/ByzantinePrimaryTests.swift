import PBFT
import Simulation
import Testing

@Suite struct `A primary that proposes what it should not (§4.2)` {
  @Test func `a second proposal at the same number is refused by who has the first`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(shares: [
          .init(request(alice), [r1, r2]), .init(request(bob), [r3]),
        ])))
    try testCluster.misbehave(r0, .secondProposal)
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
    #expect(testCluster.selections(of: 1) == [["1:alice/1 v0 R1 R2"]])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a digest that is not the request's is refused, and the next view serves`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .wrongDigest)
    try testCluster.request(alice, "a")
    try testCluster.run(1_500)
    for backup in [r1, r2, r3] {
      #expect(testCluster.verdicts(backup, on: .prePrepare, from: r0) == ["refused digest-matches"])
      #expect(testCluster.sent(.prepare, by: backup) == 0)
      #expect(testCluster.phase(backup) == "empty")
    }

    try testCluster.run(until: .executed(1))
    #expect(testCluster.held(.timeout).count >= 1)
    #expect(testCluster.selections(of: 1) == [[]])
    #expect(testCluster.phase(r1, 1, in: 1) == "committed alice/1")
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a request at two numbers is run once`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .repeatRequest)
    try testCluster.request(alice, "a")
    try testCluster.run(1_000)
    for backup in [r1, r2, r3] {
      #expect(testCluster.phase(backup, 1) == "committed alice/1")
      #expect(testCluster.phase(backup, 2) == "committed alice/1")
      #expect(testCluster.executed(by: backup) == ["1:alice/1", "2:(alice/1)"])
      #expect(testCluster.replica(backup).state.store["x"] == "a")
      #expect(testCluster.replica(backup).view == v0)
    }
    // It goes on serving, one number further each time.
    try testCluster.request(bob, "b")
    try testCluster.run(until: .accepted(bob))
    #expect(testCluster.replica(r1).state.store["x"] == "ab")
    #expect(testCluster.entered(1).isEmpty)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a request that no client has signed is not pre-prepared`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .inventRequest)
    try testCluster.request(alice, "a")
    try testCluster.run(1_500)
    for backup in [r1, r2, r3] {
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0) == ["refused requests-authentic"])
      #expect(testCluster.phase(backup) == "empty")
      #expect(testCluster.sent(.prepare, by: backup) == 0)
    }
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(testCluster.selections(of: 1) == [[]])
    #expect(testCluster.allAnswers == ["alice/1 a"])
    #expect(
      testCluster.world.correct.allSatisfy { testCluster.replica($0).state.store["x"] == "a" })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a proposal for a view that it does not lead is never taken up`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r0, .wrongView)
    try testCluster.request(alice, "a")
    try testCluster.run(1_500)
    for backup in [r1, r2, r3] {
      // Kept for view 1; sent again, it is there already.
      #expect(
        testCluster.verdicts(backup, on: .prePrepare, from: r0)
          == ["kept higher-view-kept", "nothing new one-vote"])
      #expect(testCluster.phase(backup) == "empty")
      #expect(testCluster.sent(.prepare, by: backup) == 0)
    }
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    // Kept until view 1 came, and then found to come from a backup of it.
    for backup in [r2, r3] { #expect(testCluster.dismissals(.fromPrimary, by: backup) >= 1) }
    #expect(testCluster.selections(of: 1) == [[]])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a PRE-PREPARE of a backup is ignored`() throws {
    var testCluster = TestCluster()
    try testCluster.misbehave(r3, .usurp)
    // alice asks R3 too, which would lead.
    try testCluster.request(alice, "a")
    try testCluster.perform(.fire(.client(alice), .retry))
    try testCluster.run(1_000)
    #expect(testCluster.sent(.prePrepare, by: r3) >= 3)
    for other in [r0, r1, r2] {
      #expect(testCluster.verdicts(other, on: .prePrepare, from: r3) == ["refused from-primary"])
      #expect(testCluster.executed(by: other) == ["1:alice/1"])
      #expect(testCluster.replica(other).view == v0)
    }
    #expect(testCluster.world.violations.isEmpty)
  }
}
