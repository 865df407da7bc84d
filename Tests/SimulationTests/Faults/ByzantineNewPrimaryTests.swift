import PBFT
import Simulation
import Testing

@Suite struct `A new primary that misbehaves (§4.4)` {
  /// A is prepared everywhere and executed at R3 only; then all ask for view 1, whose primary is R1.
  private func viewChange(
    _ kind: FaultKind, _ parameter: FaultSpecification.Parameter? = nil, to: [ReplicaID]? = nil
  ) throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.request(alice, "a")
    try testCluster.run(190)
    for message in testCluster.world.inFlight
    where message.message.kind == .commit && message.to != .replica(r3) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(70)
    #expect(testCluster.executed(by: r3) == ["1:alice/1"])
    #expect([r0, r1, r2].allSatisfy { testCluster.executed(by: $0).isEmpty })
    try testCluster.misbehave(r1, kind, parameter, to: to)
    for replica in [r0, r2, r3] { try testCluster.fire(replica) }
    return testCluster
  }

  @Test func `a NEW-VIEW that omits what V proves is refused, and view 2 keeps it`() throws {
    var testCluster = try viewChange(.omitInNewView)
    try testCluster.run(1_000)
    for backup in [r0, r2, r3] {
      #expect(testCluster.dismissals(.newViewComputed, by: backup) >= 1)
      #expect(!testCluster.entered(1).contains(backup))
    }
    try testCluster.run(until: .executed(1))
    // Three were fired by hand; the refused NEW-VIEW lets a timer run out.
    #expect(testCluster.held(.timeout).count > 3)
    #expect(testCluster.selections(of: 2).count == 1)
    #expect(testCluster.selections(of: 2).first?.first?.hasPrefix("1:alice/1 v0") == true)
    for replica in [r0, r2] { #expect(testCluster.executed(by: replica) == ["1:alice/1"]) }
    #expect(testCluster.executed(by: r3) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test(arguments: ["few", "twice", "other"])
  func `a NEW-VIEW whose V proves too little is refused`(flaw: String) throws {
    var testCluster = try viewChange(.thinNewView, .word(flaw))
    try testCluster.run(1_000)
    for backup in [r0, r2, r3] {
      #expect(testCluster.dismissals(.newViewQuorum, by: backup) >= 1)
      #expect(!testCluster.entered(1).contains(backup))
    }
    try testCluster.run(until: .executed(1))
    #expect(testCluster.selections(of: 2).first?.first?.hasPrefix("1:alice/1 v0") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `without a NEW-VIEW Tw expires, and view 2 comes with 2 Tw`() throws {
    var testCluster = try viewChange(.withhold, .message(.newView))
    try testCluster.run(1_000)
    #expect(testCluster.entered(1) == [r1])
    try testCluster.run(until: .executed(1))
    let backOffs = testCluster.traceEvents.compactMap {
      if case .observed(_, .held(let finding)) = $0.kind, finding.rule == .backOff,
        finding.verdict == .accepted
      {
        finding.values[.duration]
      } else {
        nil
      }
    }
    #expect(backOffs.first == 4_000_000)
    #expect(Set(testCluster.entered(2)).isSuperset(of: [r0, r2, r3]))
    #expect(testCluster.selections(of: 2).first?.first?.hasPrefix("1:alice/1 v0") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `of seven, the primaries of views 0 and 1 are faulty, and view 2 works`()
    throws
  {
    let seven = try #require(Cluster(replicaCount: 7))
    var testCluster = TestCluster(cluster: seven)
    try testCluster.perform(.silence(r0))
    try testCluster.misbehave(r1, .withhold, .message(.newView))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(testCluster.world.correct.allSatisfy { testCluster.replica($0).view == View(2) })
    #expect(testCluster.sent(.newView, by: r2) >= 5)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `who got the NEW-VIEW passes it on, and all work in view 1`() throws {
    var testCluster = try viewChange(.withhold, .message(.newView), to: [r0, r3])
    try testCluster.run(500)
    #expect(testCluster.entered(1).filter { $0 != r1 } == [r2])
    // It is signed by R1: R2 answers the STATUS of the others with it.
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(Set(testCluster.entered(1)) == [r0, r1, r2, r3])
    #expect(testCluster.held(.timeout).filter { $0 == r0 }.count == 1)
    #expect(testCluster.verdicts(r0, on: .newView, from: r2).first == "accepted new-view-computed")
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `who cannot pass it on is active alone, and follows f + 1 into view 2`() throws {
    var testCluster = try viewChange(.withhold, .message(.newView), to: [r0, r3])
    try testCluster.run(190)
    try testCluster.perform(.cut(LinkPattern(from: .replica(r2), to: nil)))
    try testCluster.run(1_000)
    #expect(testCluster.entered(1).filter { $0 != r1 } == [r2])
    #expect(!testCluster.replica(r0).isActive && !testCluster.replica(r3).isActive)
    // Their timers run out a little before its own.
    for replica in [r0, r3] { try testCluster.fire(replica) }
    try testCluster.heal()
    // It leads view 2: with the VIEW-CHANGEs of R0 and R3 and its own it enters at once.
    try testCluster.run(until: .view(View(2), .replica(r2)))
    #expect(testCluster.held(.join).contains(r2))
    try testCluster.run(until: .executed(1))
    #expect(Set(testCluster.entered(2)).isSuperset(of: [r0, r2, r3]))
    #expect(testCluster.selections(of: 2).first?.first?.hasPrefix("1:alice/1") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  /// A is prepared at R1 only: its own VIEW-CHANGE decides whether O holds A.
  private func preparedAtR1(to recipients: [ReplicaID]?) throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(10))
    try testCluster.request(alice, "a")
    try testCluster.run(125)
    for message in testCluster.world.inFlight
    where message.message.kind == .prepare && message.to != .replica(r1) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(60)
    #expect(testCluster.phase(r1) == "prepared alice/1")
    #expect(testCluster.phase(r2) == "pre-prepared alice/1")
    try testCluster.misbehave(r1, .twoNewViews, to: recipients)
    for replica in [r0, r2, r3] { try testCluster.fire(replica) }
    try testCluster.run(500)
    return testCluster
  }

  @Test func `of two valid NEW-VIEWs at most one gathers quorums`() throws {
    var testCluster = try preparedAtR1(to: nil)
    // R0 and R2 entered view 1 with A, R3 without: both were valid.
    #expect(testCluster.selections(of: 1) == [["1:alice/1 v0 R1"], []])
    #expect(Set(testCluster.entered(1)) == [r0, r1, r2, r3])
    #expect(testCluster.phase(r0, 1, in: 1) == "committed alice/1")
    #expect(testCluster.phase(r3, 1, in: 1) == "empty")
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(
      testCluster.world.correct.allSatisfy { testCluster.replica($0).state.store["x"] == "a" })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `split evenly nothing commits at once, and then only one of the two`() throws {
    var testCluster = try preparedAtR1(to: [r2, r3])
    #expect(testCluster.selections(of: 1).count == 2)
    // R1 votes for A; R0 alone agrees.
    #expect(
      testCluster.world.correct.allSatisfy {
        testCluster.phase($0, 1, in: 1) != "committed alice/1"
      })
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    // R2 and R3 hold nothing at n = 1 and say so; R1 proposes A to them, and only A can gather a quorum.
    #expect(
      testCluster.world.correct.allSatisfy {
        testCluster.phase($0, 1, in: 1) == "committed alice/1"
      })
    #expect(
      testCluster.world.correct.allSatisfy { testCluster.replica($0).state.store["x"] == "a" })
    #expect(testCluster.world.violations.isEmpty)
  }
}
