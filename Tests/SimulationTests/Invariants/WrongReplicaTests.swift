import PBFT
import Simulation
import Testing

/// Replicas with one rule taken away, each caught by the invariants; with the rule back the same schedule
/// does no harm.
@Suite struct `Deliberately wrong replicas` {
  /// B has reached R1 only, and its relay to R0 is held; then A is proposed to all.
  private func bWaitsAtR1(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(100), clients: 2, rulesOff: rules)
    for other in [r0, r2, r3] {
      try testCluster.perform(.cut(LinkPattern(from: .client(bob), to: .replica(other))))
    }
    try testCluster.perform(.holdLink(LinkPattern(from: .replica(r1), to: .replica(r0))))
    try testCluster.request(bob, "b")
    try testCluster.perform(.fire(.client(bob), .retry))
    try testCluster.run(70)
    try testCluster.request(alice, "a")
    // The PRE-PREPARE has arrived everywhere, and nothing after it.
    try testCluster.run(125)
    return testCluster
  }

  /// R0, R1 and R2 change to view 1 without R3, and R1 proposes what it knows.
  private func viewOneWithoutR3(_ testCluster: inout TestCluster) throws {
    for link in [(r0, r1), (r0, r2), (r1, r2)] {
      try testCluster.perform(
        .heal(LinkPattern(from: .replica(link.0), to: .replica(link.1), bothWays: true)))
    }
    // What was on its way in view 0 is lost.
    for message in testCluster.world.inFlight where message.message.view == v0 {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.isolate(r3)
    try testCluster.fire(r1)
    try testCluster.fire(r2)
    try testCluster.run(until: .view(View(1), .replica(r2)))
    try testCluster.run(1_000)
  }

  /// Every PREPARE reaches R3 only.
  private func preparesReachOnlyR3(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try bWaitsAtR1(without: rules)
    for message in testCluster.world.inFlight
    where message.message.kind == .prepare && message.to != .replica(r3) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.cut(from: r3)
    try testCluster.run(70)
    try viewOneWithoutR3(&testCluster)
    return testCluster
  }

  @Test func `executing what is merely prepared forks without any villain`() throws {
    let wrong = try preparesReachOnlyR3(without: [.committed])
    #expect(wrong.executed(by: r3) == ["1:alice/1"])
    #expect(wrong.executed(by: r1).first == "1:bob/1")
    #expect(wrong.world.violations.contains { $0.invariant == .committedMeansPrepared })
    #expect(wrong.world.violations.contains { $0.invariant == .agreement })
    // alice's "a" is the first at R3 and the second elsewhere.
    #expect(wrong.world.violations.contains { $0.invariant == .oneResult })

    let right = try preparesReachOnlyR3(without: [])
    #expect(right.phase(r3) == "prepared alice/1")
    #expect(right.executed(by: r3).isEmpty)
    #expect(right.executed(by: r1).first == "1:bob/1")
    #expect(right.world.violations.isEmpty)
  }

  /// Everybody prepares A, and the COMMITs reach R3 only.
  private func commitsReachOnlyR3(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try bWaitsAtR1(without: rules)
    try testCluster.perform(.heal(LinkPattern(from: .replica(r1), to: .replica(r0))))
    for message in testCluster.world.inFlight where message.message.kind == .request {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(70)
    for message in testCluster.world.inFlight
    where message.message.kind == .commit && message.to != .replica(r3) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.cut(from: r3)
    try testCluster.run(70)
    try viewOneWithoutR3(&testCluster)
    return testCluster
  }

  @Test func `a VIEW-CHANGE that forgets P forks without any villain`() throws {
    let wrong = try commitsReachOnlyR3(without: [.proofsInViewChange])
    #expect(wrong.executed(by: r3) == ["1:alice/1"])
    #expect(wrong.selections(of: 1) == [[]])
    #expect(wrong.executed(by: r1).first == "1:bob/1")
    #expect(wrong.world.violations.contains { $0.invariant == .committedSurvives })
    #expect(wrong.world.violations.contains { $0.invariant == .agreement })

    let right = try commitsReachOnlyR3(without: [])
    #expect(right.executed(by: r3) == ["1:alice/1"])
    #expect(right.selections(of: 1) == [["1:alice/1 v0 R0 R1 R2"]])
    #expect(right.executed(by: r1).first == "1:alice/1")
    #expect(right.world.violations.isEmpty)
  }

  /// PP(A)→1 with a PREPARE by R0 itself; PP(B)→2,3.
  private func primaryPrepares(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clients: 2, rulesOff: rules)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.forge(r0, r1, .prePrepare(v0, n1, name(alice)))
    try testCluster.forge(r0, r1, .prepare(v0, n1, name(alice)))
    for backup in [r2, r3] { try testCluster.forge(r0, backup, .prePrepare(v0, n1, name(bob))) }
    try testCluster.forge(r0, r3, .commit(v0, n1, name(bob)))
    try testCluster.run(500)
    return testCluster
  }

  @Test func `counting the primary's PREPARE prepares two requests in one view`() throws {
    let wrong = try primaryPrepares(without: [.notFromPrimary])
    #expect(wrong.phase(r1) == "prepared alice/1")
    #expect(wrong.phase(r2) == "prepared bob/1")
    #expect(wrong.world.violations.contains { $0.invariant == .preparedUnique })

    let right = try primaryPrepares(without: [])
    #expect(right.phase(r1) == "pre-prepared alice/1")
    #expect(right.dismissals(.notFromPrimary, by: r1) == 1)
    #expect(right.phase(r3) == "committed bob/1")
    #expect(right.world.violations.isEmpty)
  }
}
