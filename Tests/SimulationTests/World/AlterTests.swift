import PBFT
import Simulation
import Testing

@Suite struct `Altering one in-flight message` {
  /// Returns a cluster in which the COMMITs for alice's first request are in flight.
  ///
  /// The replica `faulty` behaves correctly, but is marked as faulty so that its messages can be
  /// altered.
  private func clusterWithCommitsInFlight(faulty: ReplicaID? = r3) throws -> TestCluster {
    var testCluster = TestCluster()
    if let faulty {
      try testCluster.perform(.silence(faulty))
      try testCluster.perform(.honest(faulty))
    }
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .allCorrect))
    return testCluster
  }

  private func commitReference(_ from: ReplicaID, _ to: ReplicaID) -> MessageReference {
    .described(.commit, from: .replica(from), to: .replica(to), view: nil, sequence: nil)
  }

  private func commandError(_ testCluster: TestCluster, _ command: Command) -> CommandError? {
    var testCluster = testCluster
    return #expect(throws: CommandError.self) { try testCluster.perform(command) }
  }

  @Test(arguments: [
    (Alteration.view(View(3)), Rule.higherViewKept, Verdict.kept),
    (.sequence(SequenceNumber(9)), .withinWatermarks, .refused),
    (.digest(.bogus), .voteForOtherDigest, .kept),
    (.sender(r2), .authentic, .refused),
    (.corrupt, .authentic, .refused),
  ])
  func `altering a field affects only one recipient's copy of the message`(
    alteration: Alteration, rule: Rule, verdict: Verdict
  ) throws {
    var testCluster = try clusterWithCommitsInFlight()
    try testCluster.perform(.alter(commitReference(r3, r1), alteration))
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(200)

    func results(_ recipient: ReplicaID) -> [RuleResult] {
      testCluster.traceEvents.compactMap {
        if case .receive(_, .commit, .replica(r3), .replica(recipient), let result) = $0.kind {
          result
        } else {
          nil
        }
      }
    }
    #expect(results(r1).map(\.rule) == [rule])
    #expect(results(r1).map(\.verdict) == [verdict])
    #expect(results(r2).map(\.rule) == [.commitCounts])
    // The other three COMMITs still form a quorum.
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `a faulty sender's COMMIT is validly signed after a field is edited, but not if garbled`()
    throws
  {
    var testCluster = try clusterWithCommitsInFlight()
    try testCluster.perform(.alter(commitReference(r3, r1), .sequence(SequenceNumber(2))))
    let alteredEnvelope = try #require(
      testCluster.world.inFlight.first {
        $0.from == .replica(r3) && $0.to == .replica(r1) && $0.message.kind == .commit
      })
    #expect(alteredEnvelope.message.sequence == SequenceNumber(2))
    #expect(alteredEnvelope.message.isFromClaimedSender)
    try testCluster.perform(.alter(.number(alteredEnvelope.id), .corrupt))
    let corruptedEnvelope = try #require(
      testCluster.world.inFlight.first { $0.id == alteredEnvelope.id })
    #expect(corruptedEnvelope.message.signedBy == nil)
    #expect(corruptedEnvelope.due == alteredEnvelope.due)
  }

  @Test func `the alter command can withhold a message, repeat it, or swap it for an older one`()
    throws
  {
    var testCluster = try clusterWithCommitsInFlight()
    try testCluster.perform(.alter(commitReference(r3, r1), .withheld))
    #expect(
      testCluster.traceEvents.contains {
        if case .drop(_, .commit, .replica(r3), .replica(r1), .withheld) = $0.kind {
          true
        } else {
          false
        }
      })
    try testCluster.perform(.alter(commitReference(r3, r2), .repeated(after: .milliseconds(500))))
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(700)
    #expect(
      testCluster.discardCount(.withinWatermarks, by: r2)
        + testCluster.discardCount(.oneVote, by: r2)
        == 1)

    try testCluster.request(alice, "b")
    try testCluster.run(until: .phase(.prepared, SequenceNumber(2), nil, .allCorrect))
    try testCluster.perform(.alter(commitReference(r3, r2), .stale))
    let staleEnvelope = try #require(
      testCluster.world.inFlight.first {
        $0.from == .replica(r3) && $0.to == .replica(r2) && $0.message.kind == .commit
      })
    #expect(staleEnvelope.message.sequence == n1)
    try testCluster.run(until: .accepted(alice, 2))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a faulty primary's PRE-PREPARE can be altered to propose a different request`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(.silence(r0))
    try testCluster.perform(.honest(r0))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(70)
    let prePrepareToR3 = MessageReference.described(
      .prePrepare, from: .replica(r0), to: .replica(r3), view: nil, sequence: n1)
    try testCluster.perform(.alter(prePrepareToR3, .digest(digestReference(bob))))
    let prePrepareToR2 = MessageReference.described(
      .prePrepare, from: .replica(r0), to: .replica(r2), view: nil, sequence: n1)
    // A bogus digest replaces only the PRE-PREPARE's digest, not the attached request, so R2
    // detects a mismatch.
    try testCluster.perform(.alter(prePrepareToR2, .digest(.bogus)))
    try testCluster.run(70)
    #expect(testCluster.discardCount(.digestMatches, by: r2) == 1)
    #expect(testCluster.phase(r3) == "pre-prepared bob/1")
    #expect(testCluster.phase(r1) == "pre-prepared alice/1")
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a client accepts the correct result despite one altered REPLY`() throws {
    var testCluster = try clusterWithCommitsInFlight()
    try testCluster.run(until: .executed(1, by: r3))
    let reply = MessageReference.described(
      .reply, from: .replica(r3), to: .client(alice), view: nil, sequence: nil)
    try testCluster.perform(.alter(reply, .result("LIE")))
    try testCluster.perform(.deliver(reply))
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.acceptedResults(of: alice).first?.hasPrefix("a from") == true)
  }

  @Test func `the user can corrupt a non-faulty replica's message, but cannot edit its fields`()
    throws
  {
    var testCluster = try clusterWithCommitsInFlight()
    let error = commandError(testCluster, .alter(commitReference(r1, r2), .view(View(3))))
    #expect(error?.reason == "R1 is correct, so its messages cannot be altered")
    #expect(
      error?.help
        == "make it faulty with `silence R1`, `equivocate R1` or `forge`, or use `corrupt`, which works on any message"
    )
    // A corrupted message fails authentication, which has the same effect as losing it.
    try testCluster.perform(.alter(commitReference(r1, r2), .corrupt))
    try testCluster.run(until: .executed(1))
    try testCluster.run(100)
    #expect(testCluster.discardCount(.authentic, by: r2) == 1)
    #expect(!testCluster.world.isFaulty(r1))
  }

  @Test func `an impossible alteration is rejected with an explanation`() throws {
    var testCluster = try clusterWithCommitsInFlight()
    #expect(
      commandError(testCluster, .alter(commitReference(r3, r1), .result("LIE")))?.description
        == "COMMIT has no result field to alter; you can alter view, n, digest and sender"
    )
    #expect(
      commandError(testCluster, .alter(commitReference(r3, r1), .stale))?.reason.hasPrefix(
        "R3 sent no other COMMIT to R1 before") == true)
    try testCluster.run(until: .executed(1))
    try testCluster.request(alice, "b")
    try testCluster.run(until: .executed(2, by: r3))
    let checkpoint = MessageReference.described(
      .checkpoint, from: .replica(r3), to: .replica(r1), view: nil, sequence: nil)
    #expect(
      commandError(testCluster, .alter(checkpoint, .view(View(1))))?.description
        == "CHECKPOINT has no view field to alter; you can alter n, digest and sender")
    try testCluster.request(bob, "c")
    let request = MessageReference.described(
      .request, from: .client(bob), to: .replica(r0), view: nil, sequence: nil)
    #expect(
      commandError(testCluster, .alter(request, .withheld))?.reason
        == "bob is correct, so its requests cannot be altered")
    #expect(
      commandError(testCluster, .alter(.number(9_999), .corrupt))?.reason
        == "there is no message #9999")
  }

  @Test func `delivering messages a second time changes no replica's service state`() throws {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(300)
    let statesBefore = testCluster.world.replicas.map(\.state)
    var replayedCount = 0
    for traceEvent in testCluster.traceEvents {
      if case .receive(let id, let message, .replica, .replica, _) = traceEvent.kind,
        message.kind != .reply
      {
        try testCluster.perform(.duplicate(.number(id)))
        replayedCount += 1
      }
    }
    #expect(replayedCount > 20)
    try testCluster.run(500)
    #expect(testCluster.world.replicas.map(\.state) == statesBefore)

    // After a view change, replayed PREPAREs from the old view are rejected.
    for replica in [r1, r2, r3] { try testCluster.forceTimeout(at: replica) }
    try testCluster.run(until: .view(View(1), .allCorrect))
    let prepareIDs = testCluster.traceEvents.compactMap { traceEvent -> Int? in
      if case .receive(let id, .prepare, _, _, _) = traceEvent.kind { id } else { nil }
    }
    for id in prepareIDs.prefix(6) { try testCluster.perform(.duplicate(.number(id))) }
    try testCluster.run(100)
    #expect([r0, r1, r2, r3].map { testCluster.discardCount(.sameView, by: $0) }.reduce(0, +) >= 6)
    #expect(testCluster.world.violations.isEmpty)
  }
}
