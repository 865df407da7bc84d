import PBFT
import Simulation
import Testing

/// Checks that disabling one safety rule leads to an invariant violation, and that the same
/// sequence of events is safe with the rule enabled.
@Suite struct `Replicas that skip one safety rule` {
  /// Returns a cluster in which alice's request is pre-prepared everywhere, and only R1 has bob's
  /// request.
  ///
  /// The network holds back R1's messages to the primary R0.
  private func makeClusterWithTwoRequests(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(100), clients: 2, rulesOff: rules)
    for other in [r0, r2, r3] {
      try testCluster.perform(.cut(LinkPattern(from: .client(bob), to: .replica(other))))
    }
    try testCluster.perform(.holdLink(LinkPattern(from: .replica(r1), to: .replica(r0))))
    try testCluster.request(bob, "b")
    try testCluster.perform(.fire(.client(bob), .retry))
    try testCluster.run(70)
    try testCluster.request(alice, "a")
    // Run until the PRE-PREPARE has arrived everywhere, but no PREPARE has.
    try testCluster.run(125)
    return testCluster
  }

  /// Moves R0, R1 and R2 to view 1 without R3, and lets R1 propose its pending requests.
  private func enterViewOneWithoutR3(_ testCluster: inout TestCluster) throws {
    for link in [(r0, r1), (r0, r2), (r1, r2)] {
      try testCluster.perform(
        .heal(LinkPattern(from: .replica(link.0), to: .replica(link.1), bothWays: true)))
    }
    // Drop the view 0 messages that are still in flight.
    for message in testCluster.world.inFlight where message.message.view == v0 {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.isolate(r3)
    try testCluster.forceTimeout(at: r1)
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(until: .view(View(1), .replica(r2)))
    try testCluster.run(1_000)
  }

  /// Runs a schedule in which the PREPAREs reach only R3, and the view then changes without R3.
  private func runWithPreparesOnlyAtR3(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try makeClusterWithTwoRequests(without: rules)
    for message in testCluster.world.inFlight
    where message.message.kind == .prepare && message.to != .replica(r3) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.cut(from: r3)
    try testCluster.run(70)
    try enterViewOneWithoutR3(&testCluster)
    return testCluster
  }

  @Test func `skipping the commit phase breaks agreement even with no Byzantine replica`() throws {
    let clusterWithoutRule = try runWithPreparesOnlyAtR3(without: [.committed])
    #expect(clusterWithoutRule.executedBatches(at: r3) == ["1:alice/1"])
    #expect(clusterWithoutRule.executedBatches(at: r1).first == "1:bob/1")
    #expect(
      clusterWithoutRule.world.violations.contains { $0.invariant == .committedMeansPrepared })
    #expect(clusterWithoutRule.world.violations.contains { $0.invariant == .agreement })
    // R3 executes alice's append first, but the others execute it after bob's, so they get a
    // different result.
    #expect(clusterWithoutRule.world.violations.contains { $0.invariant == .oneResult })

    let clusterWithRule = try runWithPreparesOnlyAtR3(without: [])
    #expect(clusterWithRule.phase(r3) == "prepared alice/1")
    #expect(clusterWithRule.executedBatches(at: r3).isEmpty)
    #expect(clusterWithRule.executedBatches(at: r1).first == "1:bob/1")
    #expect(clusterWithRule.world.violations.isEmpty)
  }

  /// Runs a schedule in which all replicas prepare alice's request, the COMMITs reach only R3, and
  /// the view then changes without R3.
  private func runWithCommitsOnlyAtR3(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try makeClusterWithTwoRequests(without: rules)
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
    try enterViewOneWithoutR3(&testCluster)
    return testCluster
  }

  @Test func `omitting prepared certificates from VIEW-CHANGE breaks agreement`() throws {
    let clusterWithoutRule = try runWithCommitsOnlyAtR3(without: [.proofsInViewChange])
    #expect(clusterWithoutRule.executedBatches(at: r3) == ["1:alice/1"])
    #expect(clusterWithoutRule.reproposals(inView: 1) == [[]])
    #expect(clusterWithoutRule.executedBatches(at: r1).first == "1:bob/1")
    #expect(clusterWithoutRule.world.violations.contains { $0.invariant == .committedSurvives })
    #expect(clusterWithoutRule.world.violations.contains { $0.invariant == .agreement })

    let clusterWithRule = try runWithCommitsOnlyAtR3(without: [])
    #expect(clusterWithRule.executedBatches(at: r3) == ["1:alice/1"])
    #expect(clusterWithRule.reproposals(inView: 1) == [["1:alice/1 v0 R0 R1 R2"]])
    #expect(clusterWithRule.executedBatches(at: r1).first == "1:alice/1")
    #expect(clusterWithRule.world.violations.isEmpty)
  }

  /// Runs a schedule in which the primary proposes alice's request to R1, and bob's request to R2
  /// and R3.
  ///
  /// The primary also sends R1 a PREPARE.
  private func runWithPrepareFromPrimary(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clients: 2, rulesOff: rules)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.forge(r0, r1, .prePrepare(v0, n1, digestReference(alice)))
    try testCluster.forge(r0, r1, .prepare(v0, n1, digestReference(alice)))
    for backup in [r2, r3] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(bob)))
    }
    try testCluster.forge(r0, r3, .commit(v0, n1, digestReference(bob)))
    try testCluster.run(500)
    return testCluster
  }

  @Test
  func `conflicting requests can both become prepared if a PREPARE from the primary is counted`()
    throws
  {
    let clusterWithoutRule = try runWithPrepareFromPrimary(without: [.notFromPrimary])
    #expect(clusterWithoutRule.phase(r1) == "prepared alice/1")
    #expect(clusterWithoutRule.phase(r2) == "prepared bob/1")
    #expect(clusterWithoutRule.world.violations.contains { $0.invariant == .preparedUnique })

    let clusterWithRule = try runWithPrepareFromPrimary(without: [])
    #expect(clusterWithRule.phase(r1) == "pre-prepared alice/1")
    #expect(clusterWithRule.discardCount(.notFromPrimary, by: r1) == 1)
    #expect(clusterWithRule.phase(r3) == "committed bob/1")
    #expect(clusterWithRule.world.violations.isEmpty)
  }
}
