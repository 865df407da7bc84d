import PBFT
import Simulation
import Testing

@Suite struct `A new primary that misbehaves (§4.4)` {
  /// Returns a cluster that is changing to view 1, whose primary R1 has the given fault.
  ///
  /// Alice's request is prepared everywhere but executed only at R3.
  private func clusterInViewChange(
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
    #expect(testCluster.executedBatches(at: r3) == ["1:alice/1"])
    #expect([r0, r1, r2].allSatisfy { testCluster.executedBatches(at: $0).isEmpty })
    try testCluster.makeByzantine(r1, kind, parameter, to: to)
    for replica in [r0, r2, r3] { try testCluster.forceTimeout(at: replica) }
    return testCluster
  }

  @Test func `backups reject a NEW-VIEW that omits a prepared request`()
    throws
  {
    var testCluster = try clusterInViewChange(.omitInNewView)
    try testCluster.run(1_000)
    for backup in [r0, r2, r3] {
      #expect(testCluster.discardCount(.newViewComputed, by: backup) >= 1)
      #expect(!testCluster.replicas(thatEnteredView: 1).contains(backup))
    }
    try testCluster.run(until: .executed(1))
    // `clusterInViewChange` forced three timeouts. The rejected NEW-VIEW causes at least one more.
    #expect(testCluster.replicas(thatTriggered: .timeout).count > 3)
    #expect(testCluster.reproposals(inView: 2).count == 1)
    #expect(testCluster.reproposals(inView: 2).first?.first?.hasPrefix("1:alice/1 v0") == true)
    for replica in [r0, r2] { #expect(testCluster.executedBatches(at: replica) == ["1:alice/1"]) }
    #expect(testCluster.executedBatches(at: r3) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test(arguments: ["few", "twice", "other"])
  func `a NEW-VIEW without a valid quorum of VIEW-CHANGEs is rejected`(flaw: String) throws {
    var testCluster = try clusterInViewChange(.thinNewView, .word(flaw))
    try testCluster.run(1_000)
    for backup in [r0, r2, r3] {
      #expect(testCluster.discardCount(.newViewQuorum, by: backup) >= 1)
      #expect(!testCluster.replicas(thatEnteredView: 1).contains(backup))
    }
    try testCluster.run(until: .executed(1))
    #expect(testCluster.reproposals(inView: 2).first?.first?.hasPrefix("1:alice/1 v0") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a withheld NEW-VIEW leads to view 2 with a doubled timeout`() throws {
    var testCluster = try clusterInViewChange(.withhold, .message(.newView))
    try testCluster.run(1_000)
    #expect(testCluster.replicas(thatEnteredView: 1) == [r1])
    try testCluster.run(until: .executed(1))
    let doubledTimeouts = testCluster.traceEvents.compactMap {
      if case .observed(_, .held(let result)) = $0.kind, result.rule == .backOff,
        result.verdict == .accepted
      {
        result.values[.duration]
      } else {
        nil
      }
    }
    #expect(doubledTimeouts.first == 4_000_000)
    #expect(Set(testCluster.replicas(thatEnteredView: 2)).isSuperset(of: [r0, r2, r3]))
    #expect(testCluster.reproposals(inView: 2).first?.first?.hasPrefix("1:alice/1 v0") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `seven replicas make progress in view 2 after two faulty primaries`()
    throws
  {
    let sevenReplicas = try #require(Cluster(replicaCount: 7))
    var testCluster = TestCluster(cluster: sevenReplicas)
    try testCluster.perform(.silence(r0))
    try testCluster.makeByzantine(r1, .withhold, .message(.newView))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(
      testCluster.world.correctReplicas.allSatisfy { testCluster.replica($0).view == View(2) })
    #expect(testCluster.sentCount(of: .newView, by: r2) >= 5)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a backup forwards the NEW-VIEW to replicas that did not get it from the primary`()
    throws
  {
    var testCluster = try clusterInViewChange(.withhold, .message(.newView), to: [r0, r3])
    try testCluster.run(500)
    #expect(testCluster.replicas(thatEnteredView: 1).filter { $0 != r1 } == [r2])
    // The NEW-VIEW is signed by R1, so R2 can forward it to R0 and R3 when their STATUS messages
    // show that they lack it.
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(Set(testCluster.replicas(thatEnteredView: 1)) == [r0, r1, r2, r3])
    #expect(testCluster.replicas(thatTriggered: .timeout).filter { $0 == r0 }.count == 1)
    #expect(testCluster.verdicts(r0, on: .newView, from: r2).first == "accepted new-view-computed")
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `the only backup that entered view 1 still joins the view change to view 2`()
    throws
  {
    var testCluster = try clusterInViewChange(.withhold, .message(.newView), to: [r0, r3])
    try testCluster.run(190)
    try testCluster.perform(.cut(LinkPattern(from: .replica(r2), to: nil)))
    try testCluster.run(1_000)
    #expect(testCluster.replicas(thatEnteredView: 1).filter { $0 != r1 } == [r2])
    #expect(!testCluster.replica(r0).isActive && !testCluster.replica(r3).isActive)
    // Make R0 and R3 time out before R2's own timer expires.
    for replica in [r0, r3] { try testCluster.forceTimeout(at: replica) }
    try testCluster.heal()
    // R2 is the primary of view 2, so it enters that view once it has VIEW-CHANGEs from R0, R3 and
    // itself.
    try testCluster.run(until: .view(View(2), .replica(r2)))
    #expect(testCluster.replicas(thatTriggered: .join).contains(r2))
    try testCluster.run(until: .executed(1))
    #expect(Set(testCluster.replicas(thatEnteredView: 2)).isSuperset(of: [r0, r2, r3]))
    #expect(testCluster.reproposals(inView: 2).first?.first?.hasPrefix("1:alice/1") == true)
    #expect(testCluster.world.violations.isEmpty)
  }

  /// Returns a cluster whose new primary R1 has sent two different NEW-VIEWs.
  ///
  /// Alice's request is prepared only at R1, so R1's own VIEW-CHANGE decides whether a NEW-VIEW
  /// re-proposes that request.
  private func clusterWithTwoNewViews(to recipients: [ReplicaID]?) throws -> TestCluster {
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
    try testCluster.makeByzantine(r1, .twoNewViews, to: recipients)
    for replica in [r0, r2, r3] { try testCluster.forceTimeout(at: replica) }
    try testCluster.run(500)
    return testCluster
  }

  @Test func `replicas still agree after the primary sends two valid but conflicting NEW-VIEWs`()
    throws
  {
    var testCluster = try clusterWithTwoNewViews(to: nil)
    // Both NEW-VIEWs are valid. R0 and R2 entered view 1 with alice's request re-proposed, and R3
    // without it.
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R1"], []])
    #expect(Set(testCluster.replicas(thatEnteredView: 1)) == [r0, r1, r2, r3])
    #expect(testCluster.phase(r0, 1, in: 1) == "committed alice/1")
    #expect(testCluster.phase(r3, 1, in: 1) == "empty")
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    #expect(
      testCluster.world.correctReplicas.allSatisfy {
        testCluster.replica($0).state.store["x"] == "a"
      })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a request still commits when each half of the cluster gets a different NEW-VIEW`()
    throws
  {
    var testCluster = try clusterWithTwoNewViews(to: [r2, r3])
    #expect(testCluster.reproposals(inView: 1).count == 2)
    // Only R0 and R1 entered view 1 with alice's request re-proposed, and two replicas are not a
    // quorum.
    #expect(
      testCluster.world.correctReplicas.allSatisfy {
        testCluster.phase($0, 1, in: 1) != "committed alice/1"
      })
    try testCluster.run(until: .and(.executed(1), .accepted(alice)))
    // R2 and R3 reported that they had no proposal for sequence number 1, so R1 resent its proposal
    // of alice's request. No other request can gather a quorum for that sequence number.
    #expect(
      testCluster.world.correctReplicas.allSatisfy {
        testCluster.phase($0, 1, in: 1) == "committed alice/1"
      })
    #expect(
      testCluster.world.correctReplicas.allSatisfy {
        testCluster.replica($0).state.store["x"] == "a"
      })
    #expect(testCluster.world.violations.isEmpty)
  }
}
