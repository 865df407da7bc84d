import PBFT
import Simulation
import Testing

/// Tests the rules that require a disk write before a message is sent.
///
/// Most tests inject the same faults twice: first with the disk write disabled, then with it
/// enabled. The second run must violate no invariant.
@Suite struct `State that must survive a restart` {
  /// Returns a cluster whose Byzantine primary R0 sends only the messages that the test forges.
  ///
  /// Alice has sent request A, and bob request B.
  private func clusterWithByzantinePrimary(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(100), clients: 2, rulesOff: rules)
    try testCluster.perform(.silence(r0))
    // Only R0 receives the two requests, so the backups start no timers for them.
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(70)
    return testCluster
  }

  private func drop(_ testCluster: inout TestCluster, where shouldDrop: (Envelope) -> Bool) throws {
    for message in testCluster.world.inFlight where shouldDrop(message) {
      try testCluster.perform(.drop(.number(message.id)))
    }
  }

  /// Completes the change to view 1, then sends bob's request to the new primary R1.
  ///
  /// R0 contributes a forged VIEW-CHANGE that lists no prepared requests.
  private func enterViewOne(_ testCluster: inout TestCluster) throws {
    try testCluster.forge(r0, r1, .viewChange(View(1), prepared: []))
    try testCluster.run(70)
    try testCluster.perform(.honest(r0))
    try testCluster.forge(r0, r1, .request(requestName(bob)))
    try testCluster.run(1_000)
  }

  /// Returns a cluster in view 1 whose replica R2 has restarted.
  ///
  /// R2 had executed five requests, and a stable checkpoint covers four of them.
  private func clusterAfterRestart(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(rulesOff: rules)
    for text in ["a", "b", "c"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .executed(3))
    for backup in [r1, r2, r3] { try testCluster.forceTimeout(at: backup) }
    try testCluster.run(until: .view(View(1), .allCorrect))
    for text in ["d", "e"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .and(.executed(5), .stable(SequenceNumber(4), .replica(r2))))
    try testCluster.run(500)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restart(r2))
    return testCluster
  }

  @Test(arguments: [Rule.durableNewView, .durableCheckpoint, .durableExecuted])
  func `a replica safely recovers a NEW-VIEW, checkpoint or executed request lost in a restart`(
    rule: Rule
  )
    throws
  {
    var clusterWithoutRule = try clusterAfterRestart(without: [rule])
    #expect(clusterWithoutRule.storageRulesBroken(by: r2) == [rule])
    #expect(clusterWithoutRule.replica(r2).isActive == (rule != .durableNewView))
    #expect(
      clusterWithoutRule.replica(r2).lastExecuted.number == (rule == .durableExecuted ? 4 : 5))
    try clusterWithoutRule.request(alice, "f")
    try clusterWithoutRule.run(until: .executed(6, by: r2))
    #expect(clusterWithoutRule.replica(r2).state == clusterWithoutRule.replica(r0).state)
    #expect(clusterWithoutRule.world.violations.isEmpty)

    let clusterWithRule = try clusterAfterRestart(without: [])
    #expect(clusterWithRule.storageRulesBroken(by: r2) == [])
    #expect(
      clusterWithRule.replica(r2).isActive && clusterWithRule.replica(r2).lastExecuted.number == 5)
    #expect(clusterWithRule.world.violations.isEmpty)
  }

  // MARK: Forgetting an accepted PRE-PREPARE

  /// Runs a schedule in which R2 restarts between two conflicting PRE-PREPAREs.
  ///
  /// R0 proposes A to R1 and R2, and R1 executes A. After R2 restarts, R0 proposes B to R2 and R3
  /// and sends R3 a COMMIT for B.
  private func runWithRestartAfterVoting(without rules: RuleSet, losingDisk: Bool = false) throws
    -> TestCluster
  {
    var testCluster = try clusterWithByzantinePrimary(without: rules)
    for backup in [r1, r2] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(alice)))
    }
    // The votes of R1 and R2 for request A do not reach R3, and R2 gets too few COMMITs to execute
    // A.
    try testCluster.perform(.cut(LinkPattern(from: .replica(r1), to: .replica(r3))))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r2), to: .replica(r3))))
    try testCluster.run(130)
    try testCluster.forge(r0, r1, .commit(v0, n1, digestReference(alice)))
    try drop(&testCluster) { $0.from == .replica(r1) && $0.to == .replica(r2) }
    try testCluster.run(130)
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r2) == [])

    // Isolate R1, so that the other replicas do not learn that request A was executed.
    try testCluster.isolate(r1)
    try testCluster.perform(.heal(LinkPattern(from: .replica(r2), to: .replica(r3))))
    try testCluster.perform(.crash(r2))
    try testCluster.perform(losingDisk ? .restartEmpty(r2) : .restart(r2))
    for backup in [r2, r3] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(bob)))
    }
    try testCluster.run(200)
    try testCluster.forge(r0, r3, .commit(v0, n1, digestReference(bob)))
    try testCluster.run(200)
    return testCluster
  }

  @Test func `a replica that forgets its vote in a restart can vote again and break agreement`()
    throws
  {
    let clusterWithoutRule = try runWithRestartAfterVoting(without: [
      .durablePrePrepared, .durablePrepared,
    ])
    #expect(clusterWithoutRule.executedBatches(at: r1) == ["1:alice/1"])
    #expect(clusterWithoutRule.executedBatches(at: r3) == ["1:bob/1"])
    let violatedInvariants = clusterWithoutRule.world.violations.map(\.invariant)
    #expect(violatedInvariants.contains(.agreement))
    #expect(violatedInvariants.contains(.restartConsistent))
    #expect(
      clusterWithoutRule.storageRulesBroken(by: r2) == [.durablePrePrepared, .durablePrepared])

    let clusterWithRule = try runWithRestartAfterVoting(without: [])
    #expect(clusterWithRule.executedBatches(at: r1) == ["1:alice/1"])
    #expect(clusterWithRule.executedBatches(at: r3) == [])
    #expect(clusterWithRule.discardCount(.onePrePrepare, by: r2) == 1)
    #expect(clusterWithRule.storageRulesBroken(by: r2) == [])
    #expect(clusterWithRule.world.violations.isEmpty)
  }

  @Test
  func `with f = 1, agreement can break if the primary is Byzantine and a backup loses its disk`()
    throws
  {
    let testCluster = try runWithRestartAfterVoting(without: [], losingDisk: true)
    #expect(testCluster.world.faultCount == 2 && testCluster.world.isFaulty(r2))
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r3) == ["1:bob/1"])
    #expect(testCluster.world.violations.map(\.invariant).contains(.agreement))
    #expect(!testCluster.world.violations.map(\.invariant).contains(.restartConsistent))
    #expect(testCluster.storageRulesBroken(by: r2) == [.durablePrePrepared, .durablePrepared])
  }

  @Test func `a single replica that loses its disk recovers the state from the others`()
    throws
  {
    var testCluster = TestCluster()
    for text in ["a", "b", "c", "d"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 4))
    try testCluster.run(300)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restartEmpty(r2))
    #expect(testCluster.replica(r2).lastExecuted == .zero)
    for text in ["e", "f"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .executed(6, by: r2))
    #expect(testCluster.replica(r2).state == testCluster.replica(r0).state)
    #expect(testCluster.world.violations.isEmpty)
  }

  // MARK: Forgetting the view

  /// Runs a schedule in which R2 restarts after leaving view 0.
  ///
  /// R0 proposes A to R2 and R3. R1 and R2 ask for view 1 with nothing prepared. R2 then restarts
  /// and receives R3's PREPARE from view 0.
  private func runWithRestartInViewChange(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try clusterWithByzantinePrimary(without: rules)
    for backup in [r2, r3] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(alice)))
    }
    try testCluster.perform(.holdLink(LinkPattern(from: .replica(r3), to: .replica(r2))))
    try testCluster.perform(.holdLink(LinkPattern(from: .replica(r3), to: .replica(r1))))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r1), to: .replica(r3))))
    try testCluster.run(70)
    // R2's PREPARE is on its way to R3; R1 and R2 ask for view 1.
    try testCluster.forceTimeout(at: r1)
    try testCluster.forceTimeout(at: r2)
    #expect(testCluster.preparedCertificates(of: r2, for: 1) == [])
    try drop(&testCluster) { $0.message.kind == .viewChange && $0.to == .replica(r3) }
    try testCluster.run(70)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restart(r2))
    try drop(&testCluster) { $0.message.kind == .viewChange && $0.to == .replica(r3) }
    // Now R3's PREPARE reaches R2.
    try testCluster.perform(.heal(LinkPattern(from: .replica(r3), to: .replica(r2))))
    try testCluster.run(130)
    try testCluster.forge(r0, r3, .commit(v0, n1, digestReference(alice)))
    try testCluster.run(70)
    // The NEW-VIEW is built from the VIEW-CHANGEs of R0, R1 and R2. None of them reports a prepared
    // request.
    try testCluster.isolate(r3)
    try enterViewOne(&testCluster)
    return testCluster
  }

  @Test
  func `a replica that forgets its view in a restart can vote in an old view and break agreement`()
    throws
  {
    let clusterWithoutRule = try runWithRestartInViewChange(without: [.durableView])
    #expect(clusterWithoutRule.storageRulesBroken(by: r2) == [.durableView])
    #expect(clusterWithoutRule.phase(r2) == "prepared alice/1")
    #expect(clusterWithoutRule.executedBatches(at: r3) == ["1:alice/1"])
    #expect(clusterWithoutRule.reproposals(inView: 1) == [[]])
    #expect(clusterWithoutRule.executedBatches(at: r1).first == "1:bob/1")
    let violatedInvariants = clusterWithoutRule.world.violations.map(\.invariant)
    #expect(
      violatedInvariants.contains(.agreement) && violatedInvariants.contains(.restartConsistent))

    let clusterWithRule = try runWithRestartInViewChange(without: [])
    #expect(clusterWithRule.storageRulesBroken(by: r2) == [])
    #expect(clusterWithRule.phase(r2) == "pre-prepared alice/1")
    #expect(clusterWithRule.executedBatches(at: r3) == [])
    #expect(clusterWithRule.executedBatches(at: r1).first == "1:bob/1")
    #expect(clusterWithRule.world.violations.isEmpty)
  }

  // MARK: Forgetting a prepared certificate

  /// Runs a schedule in which R2 restarts after preparing request A.
  ///
  /// R3 executes A with COMMITs from R0 and R2, and view 1 then starts without R3.
  private func runWithRestartAfterPreparing(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try clusterWithByzantinePrimary(without: rules)
    for backup in [r2, r3] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(alice)))
    }
    try testCluster.perform(.cut(LinkPattern(from: .replica(r2), to: .replica(r1), bothWays: true)))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r3), to: .replica(r1), bothWays: true)))
    try testCluster.run(130)
    try testCluster.forge(r0, r3, .commit(v0, n1, digestReference(alice)))
    try drop(&testCluster) { $0.from == .replica(r3) && $0.to == .replica(r2) }
    try testCluster.run(70)
    #expect(testCluster.executedBatches(at: r3) == ["1:alice/1"])
    try testCluster.isolate(r3)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restart(r2))
    try testCluster.perform(
      .heal(LinkPattern(from: .replica(r2), to: .replica(r1), bothWays: true)))
    try testCluster.forceTimeout(at: r1)
    try testCluster.forceTimeout(at: r2)
    try testCluster.run(70)
    try enterViewOne(&testCluster)
    return testCluster
  }

  @Test func `a prepared certificate lost in a restart breaks agreement in the next view`()
    throws
  {
    let clusterWithoutRule = try runWithRestartAfterPreparing(without: [.durablePrepared])
    #expect(clusterWithoutRule.storageRulesBroken(by: r2) == [.durablePrepared])
    #expect(clusterWithoutRule.reproposals(inView: 1) == [[]])
    #expect(clusterWithoutRule.executedBatches(at: r1).first == "1:bob/1")
    let violatedInvariants = clusterWithoutRule.world.violations.map(\.invariant)
    #expect(
      violatedInvariants.contains(.agreement) && violatedInvariants.contains(.restartConsistent))

    let clusterWithRule = try runWithRestartAfterPreparing(without: [])
    #expect(clusterWithRule.storageRulesBroken(by: r2) == [])
    #expect(clusterWithRule.reproposals(inView: 1) == [["1:alice/1 v0 R2"]])
    #expect(clusterWithRule.executedBatches(at: r1).first == "1:alice/1")
    #expect(clusterWithRule.world.violations.isEmpty)
  }
}

extension TestCluster {
  /// Returns the stable-storage rules that `replica` broke, each listed once.
  ///
  /// A replica breaks one of these rules by restarting without data that should have been on its
  /// disk.
  func storageRulesBroken(by replica: ReplicaID) -> [Rule] {
    traceEvents.reduce(into: []) { rules, traceEvent in
      if case .observed(.replica(replica), .held(let result)) = traceEvent.kind,
        result.rule.section == "stable storage", result.verdict == .refused,
        !rules.contains(result.rule)
      {
        rules.append(result.rule)
      }
    }
  }
}
