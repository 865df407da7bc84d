import PBFT
import Simulation
import Testing

/// What must be on the disk before which message, each taken away once: with the rule back the same schedule
/// does no harm.
@Suite struct `What a restart must not forget` {
  /// R0 is faulty and tells each of them what it is told to; A and B are known everywhere.
  private func underLiar(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(100), clients: 2, rulesOff: rules)
    try testCluster.perform(.silence(r0))
    // R0 hears of both; the backups run no timers on them.
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(70)
    return testCluster
  }

  private func drop(_ testCluster: inout TestCluster, where unwanted: (Envelope) -> Bool) throws {
    for message in testCluster.world.inFlight where unwanted(message) {
      try testCluster.perform(.drop(.number(message.id)))
    }
  }

  /// R0 hides what it knows in its VIEW-CHANGE, and takes part in view 1, where R1 is asked for B.
  private func viewOne(_ testCluster: inout TestCluster) throws {
    try testCluster.forge(r0, r1, .viewChange(View(1), prepared: []))
    try testCluster.run(70)
    try testCluster.perform(.honest(r0))
    try testCluster.forge(r0, r1, .request(request(bob)))
    try testCluster.run(1_000)
  }

  /// View 1, five executed, four of them under a stable checkpoint; then R2 crashes and restarts.
  private func restarted(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(rulesOff: rules)
    for text in ["a", "b", "c"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .executed(3))
    for backup in [r1, r2, r3] { try testCluster.fire(backup) }
    try testCluster.run(until: .view(View(1), .allCorrect))
    for text in ["d", "e"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .and(.executed(5), .stable(SequenceNumber(4), .replica(r2))))
    try testCluster.run(500)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restart(r2))
    return testCluster
  }

  @Test(arguments: [Rule.durableNewView, .durableCheckpoint, .durableExecuted])
  func `one replica that forgets something else says so, and does no harm alone`(rule: Rule) throws
  {
    var wrong = try restarted(without: [rule])
    #expect(wrong.forgotten(by: r2) == [rule])
    #expect(wrong.replica(r2).isActive == (rule != .durableNewView))
    #expect(wrong.replica(r2).lastExecuted.number == (rule == .durableExecuted ? 4 : 5))
    try wrong.request(alice, "f")
    try wrong.run(until: .executed(6, by: r2))
    #expect(wrong.replica(r2).state == wrong.replica(r0).state)
    #expect(wrong.world.violations.isEmpty)

    let right = try restarted(without: [])
    #expect(right.forgotten(by: r2) == [])
    #expect(right.replica(r2).isActive && right.replica(r2).lastExecuted.number == 5)
    #expect(right.world.violations.isEmpty)
  }

  // MARK: What was accepted

  /// PP(A)→1,2, and 1 executes A with 2 and 0; then 2 restarts, and PP(B)→2,3 with C(B).
  private func voteForgotten(without rules: RuleSet, amnesia: Bool = false) throws -> TestCluster {
    var testCluster = try underLiar(without: rules)
    for backup in [r1, r2] { try testCluster.forge(r0, backup, .prePrepare(v0, n1, name(alice))) }
    // What R1 and R2 say of A does not reach R3, and nothing brings R2 to execute it.
    try testCluster.perform(.cut(LinkPattern(from: .replica(r1), to: .replica(r3))))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r2), to: .replica(r3))))
    try testCluster.run(130)
    try testCluster.forge(r0, r1, .commit(v0, n1, name(alice)))
    try drop(&testCluster) { $0.from == .replica(r1) && $0.to == .replica(r2) }
    try testCluster.run(130)
    #expect(testCluster.executed(by: r1) == ["1:alice/1"])
    #expect(testCluster.executed(by: r2) == [])

    // Whatever R1 knows stays with it.
    try testCluster.isolate(r1)
    try testCluster.perform(.heal(LinkPattern(from: .replica(r2), to: .replica(r3))))
    try testCluster.perform(.crash(r2))
    try testCluster.perform(amnesia ? .restartEmpty(r2) : .restart(r2))
    for backup in [r2, r3] { try testCluster.forge(r0, backup, .prePrepare(v0, n1, name(bob))) }
    try testCluster.run(200)
    try testCluster.forge(r0, r3, .commit(v0, n1, name(bob)))
    try testCluster.run(200)
    return testCluster
  }

  @Test func `a vote that is not on the disk is given a second time, and forks`() throws {
    let wrong = try voteForgotten(without: [.durablePrePrepared, .durablePrepared])
    #expect(wrong.executed(by: r1) == ["1:alice/1"])
    #expect(wrong.executed(by: r3) == ["1:bob/1"])
    let violated = wrong.world.violations.map(\.invariant)
    #expect(violated.contains(.agreement))
    #expect(violated.contains(.restartConsistent))
    #expect(wrong.forgotten(by: r2) == [.durablePrePrepared, .durablePrepared])

    let right = try voteForgotten(without: [])
    #expect(right.executed(by: r1) == ["1:alice/1"])
    #expect(right.executed(by: r3) == [])
    #expect(right.dismissals(.onePrePrepare, by: r2) == 1)
    #expect(right.forgotten(by: r2) == [])
    #expect(right.world.violations.isEmpty)
  }

  @Test func `a replica with amnesia counts as faulty, and one liar more is one too many`()
    throws
  {
    let testCluster = try voteForgotten(without: [], amnesia: true)
    #expect(testCluster.world.faultCount == 2 && testCluster.world.isFaulty(r2))
    #expect(testCluster.executed(by: r1) == ["1:alice/1"])
    #expect(testCluster.executed(by: r3) == ["1:bob/1"])
    #expect(testCluster.world.violations.map(\.invariant).contains(.agreement))
    #expect(!testCluster.world.violations.map(\.invariant).contains(.restartConsistent))
    #expect(testCluster.forgotten(by: r2) == [.durablePrePrepared, .durablePrepared])
  }

  @Test func `a replica with amnesia alone does no harm, and learns the state from the others`()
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

  // MARK: The view

  /// PP(A)→2,3; 1 and 2 ask for view 1 with nothing prepared; 2 restarts and hears of 3's PREPARE.
  private func viewForgotten(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try underLiar(without: rules)
    for backup in [r2, r3] { try testCluster.forge(r0, backup, .prePrepare(v0, n1, name(alice))) }
    try testCluster.perform(.holdLink(LinkPattern(from: .replica(r3), to: .replica(r2))))
    try testCluster.perform(.holdLink(LinkPattern(from: .replica(r3), to: .replica(r1))))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r1), to: .replica(r3))))
    try testCluster.run(70)
    // R2's PREPARE is on its way to R3; R1 and R2 ask for view 1.
    try testCluster.fire(r1)
    try testCluster.fire(r2)
    #expect(testCluster.proofs(of: r2, for: 1) == [])
    try drop(&testCluster) { $0.message.kind == .viewChange && $0.to == .replica(r3) }
    try testCluster.run(70)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restart(r2))
    try drop(&testCluster) { $0.message.kind == .viewChange && $0.to == .replica(r3) }
    // Now R3's PREPARE reaches R2.
    try testCluster.perform(.heal(LinkPattern(from: .replica(r3), to: .replica(r2))))
    try testCluster.run(130)
    try testCluster.forge(r0, r3, .commit(v0, n1, name(alice)))
    try testCluster.run(70)
    // View 1 begins with what R1 and R2 said before, and nothing of R0.
    try testCluster.isolate(r3)
    try viewOne(&testCluster)
    return testCluster
  }

  @Test func `a view that is not on the disk is voted in again after leaving it, and forks`()
    throws
  {
    let wrong = try viewForgotten(without: [.durableView])
    #expect(wrong.forgotten(by: r2) == [.durableView])
    #expect(wrong.phase(r2) == "prepared alice/1")
    #expect(wrong.executed(by: r3) == ["1:alice/1"])
    #expect(wrong.selections(of: 1) == [[]])
    #expect(wrong.executed(by: r1).first == "1:bob/1")
    let violated = wrong.world.violations.map(\.invariant)
    #expect(violated.contains(.agreement) && violated.contains(.restartConsistent))

    let right = try viewForgotten(without: [])
    #expect(right.forgotten(by: r2) == [])
    #expect(right.phase(r2) == "pre-prepared alice/1")
    #expect(right.executed(by: r3) == [])
    #expect(right.executed(by: r1).first == "1:bob/1")
    #expect(right.world.violations.isEmpty)
  }

  // MARK: What was prepared

  /// 3 executes A with 2 and 0; 2 restarts, and view 1 begins with R1, R0 and R2.
  private func certificateForgotten(without rules: RuleSet) throws -> TestCluster {
    var testCluster = try underLiar(without: rules)
    for backup in [r2, r3] { try testCluster.forge(r0, backup, .prePrepare(v0, n1, name(alice))) }
    try testCluster.perform(.cut(LinkPattern(from: .replica(r2), to: .replica(r1), bothWays: true)))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r3), to: .replica(r1), bothWays: true)))
    try testCluster.run(130)
    try testCluster.forge(r0, r3, .commit(v0, n1, name(alice)))
    try drop(&testCluster) { $0.from == .replica(r3) && $0.to == .replica(r2) }
    try testCluster.run(70)
    #expect(testCluster.executed(by: r3) == ["1:alice/1"])
    try testCluster.isolate(r3)
    try testCluster.perform(.crash(r2))
    try testCluster.perform(.restart(r2))
    try testCluster.perform(
      .heal(LinkPattern(from: .replica(r2), to: .replica(r1), bothWays: true)))
    try testCluster.fire(r1)
    try testCluster.fire(r2)
    try testCluster.run(70)
    try viewOne(&testCluster)
    return testCluster
  }

  @Test func `a certificate that is not on the disk is missing in the next view, and forks`()
    throws
  {
    let wrong = try certificateForgotten(without: [.durablePrepared])
    #expect(wrong.forgotten(by: r2) == [.durablePrepared])
    #expect(wrong.selections(of: 1) == [[]])
    #expect(wrong.executed(by: r1).first == "1:bob/1")
    let violated = wrong.world.violations.map(\.invariant)
    #expect(violated.contains(.agreement) && violated.contains(.restartConsistent))

    let right = try certificateForgotten(without: [])
    #expect(right.forgotten(by: r2) == [])
    #expect(right.selections(of: 1) == [["1:alice/1 v0 R2"]])
    #expect(right.executed(by: r1).first == "1:alice/1")
    #expect(right.world.violations.isEmpty)
  }
}

extension TestCluster {
  /// The rules that the restarts of a replica found disobeyed, each once.
  func forgotten(by replica: ReplicaID) -> [Rule] {
    traceEvents.reduce(into: []) { rules, traceEvent in
      if case .observed(.replica(replica), .held(let finding)) = traceEvent.kind,
        finding.rule.section == "stable storage", finding.verdict == .refused,
        !rules.contains(finding.rule)
      {
        rules.append(finding.rule)
      }
    }
  }
}
