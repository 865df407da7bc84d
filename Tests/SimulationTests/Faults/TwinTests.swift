import PBFT
@testable import Simulation
import Testing

@Suite struct `Twins: a Byzantine replica simulated by two copies with the same identity` {
  private func twinCommand(
    _ replica: ReplicaID, _ firstCopyPeers: [Principal], _ secondCopyPeers: [Principal]
  ) -> Command { .twin(replica, [firstCopyPeers, secondCopyPeers]) }

  @Test func `two copies of the primary equivocate although each follows the protocol`() throws {
    let sevenReplicas = try #require(Cluster(replicaCount: 7))
    var testCluster = TestCluster(cluster: sevenReplicas)
    let firstGroup = (1...3).map { Principal.replica(ReplicaID($0)) }
    let secondGroup = (4...6).map { Principal.replica(ReplicaID($0)) }
    try testCluster.perform(
      twinCommand(r0, [.client(alice)] + firstGroup, [.client(bob)] + secondGroup))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(500)

    #expect(testCluster.phase(r1) == "pre-prepared alice/1")
    #expect(testCluster.phase(ReplicaID(4)) == "pre-prepared bob/1")
    // Nothing executes: each request has PREPAREs from only three backups, and needs 2f = 4.
    #expect(testCluster.world.replicas.allSatisfy { $0.lastExecuted == .zero })
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    try testCluster.run(until: .executed(2))
    for replica in 1...6 {
      #expect(testCluster.replica(ReplicaID(replica)).view >= View(1))
      #expect(testCluster.replica(ReplicaID(replica)).state == testCluster.replica(r1).state)
    }
    #expect(testCluster.world.violations.isEmpty)
    #expect(testCluster.world.faultCount == 1)
  }

  @Test
  func `if two copies of the primary propose different requests, the one with a quorum wins`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(
      twinCommand(r0, [.client(alice), .replica(r1)], [.client(bob), .replica(r2), .replica(r3)]))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(400)
    #expect(testCluster.phase(r1) == "pre-prepared alice/1")
    #expect(
      testCluster.executedBatches(at: r2) == ["1:bob/1"]
        && testCluster.executedBatches(at: r3) == ["1:bob/1"])
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    try testCluster.run(until: .executed(2))
    #expect(Set([r1, r2, r3].map { testCluster.replica($0).state.store["x"] }) == ["ba"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test(arguments: [true, false])
  func `running two copies of a backup causes no view change and violates no invariant`(
    hasSeparateGroups: Bool
  ) throws {
    var testCluster = TestCluster()
    let groups: [[Principal]] =
      hasSeparateGroups ? [[.replica(r1), .client(alice)], [.replica(r0), .replica(r2)]] : []
    try testCluster.perform(.twin(r3, groups))
    for text in ["a", "b", "c", "d", "e"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 5))
    try testCluster.run(1_000)
    #expect(testCluster.acceptedResults(of: alice).last?.hasPrefix("abcde from") == true)
    #expect([r0, r1, r2].allSatisfy { testCluster.replica($0).view == v0 })
    #expect([r0, r1, r2].allSatisfy { testCluster.replica($0).lowWatermark == SequenceNumber(4) })
    #expect(testCluster.world.violations.isEmpty)
    if !hasSeparateGroups {
      // In this case both copies of R3 receive every message sent to R3, so both have executed
      // every request.
      #expect(testCluster.world.twin(of: r3)?.state == testCluster.replica(r0).state)
      #expect(testCluster.replica(r3).state == testCluster.replica(r0).state)
    }
  }

  @Test func `the two copies of a duplicated replica have independent state and timers`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(
      .twin(r3, [[.client(alice)], [.replica(r0), .replica(r1), .replica(r2)]]))
    // The first copy of R3 gets alice's request but hears from no replica. It cannot execute the
    // request, so it times out, unlike the second copy.
    try testCluster.request(alice, "a")
    try testCluster.perform(.fire(.client(alice), .retry))
    try testCluster.run(5_000)
    #expect(testCluster.acceptedResults(of: alice).count == 1)
    #expect(testCluster.replica(r3).lastExecuted == .zero && !testCluster.replica(r3).isActive)
    let secondCopy = try #require(testCluster.world.twin(of: r3))
    #expect(secondCopy.lastExecuted == n1 && secondCopy.isActive && secondCopy.view == v0)

    try testCluster.perform(.honest(r3))
    #expect(testCluster.world.twin(of: r3) == nil)
    #expect(testCluster.world.inFlight.allSatisfy { !$0.toTwin })
    #expect(testCluster.world.pendingTimers.allSatisfy { !$0.isTwin })
    #expect(testCluster.world.isFaulty(r3))
    // Resend a message that was addressed to R3's second copy, which no longer exists. This must
    // not bring that copy back.
    let lastMessageID = try #require(
      testCluster.traceEvents.compactMap { traceEvent -> Int? in
        if case .ofTwin(.receive(let id, .checkpoint, _, _, _)) = traceEvent.kind {
          id
        } else if case .ofTwin(.receive(let id, .commit, _, _, _)) = traceEvent.kind {
          id
        } else {
          nil
        }
      }.last)
    try testCluster.perform(.duplicate(.number(lastMessageID)))
    try testCluster.run(100)
    #expect(testCluster.world.twin(of: r3) == nil)
    try testCluster.request(bob, "b")
    try testCluster.run(until: .accepted(bob))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `with f = 1, agreement can be violated if two replicas each run as two copies`() throws
  {
    var testCluster = TestCluster(clients: 2)
    for replica in [r0, r3] {
      try testCluster.perform(
        twinCommand(replica, [.client(alice), .replica(r1)], [.client(bob), .replica(r2)]))
    }
    #expect(testCluster.world.faultCount == 2)
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    // R0 and R3 each run as two copies. Drop messages so that their first copies see only alice's
    // request, and their second copies only bob's.
    for _ in 0..<200 {
      for message in testCluster.world.inFlight
      where message.to == .replica(r0) || message.to == .replica(r3) {
        guard let digest = message.message.digest, message.message.sequence == n1 else { continue }
        if testCluster.name(of: digest) != (message.toTwin ? "bob/1" : "alice/1") {
          try testCluster.perform(.drop(.number(message.id)))
        }
      }
      if testCluster.world.violations.contains(where: { $0.invariant == .agreement }) { break }
      try testCluster.perform(.step)
    }
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r2) == ["1:bob/1"])
    #expect(testCluster.world.violations.contains { $0.invariant == .agreement })
  }

  @Test func `an invalid command to run a replica as two copies is rejected with a reason`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(.twin(r3, []))
    var error = #expect(throws: CommandError.self) { try testCluster.perform(.twin(r3, [])) }
    #expect(
      error?.description
        == "R3 already runs as two copies; give different groups, or stop the second copy with "
        + "`honest R3`")
    try testCluster.perform(.crash(r3))
    #expect(testCluster.world.twin(of: r3) == nil)
    error = #expect(throws: CommandError.self) { try testCluster.perform(.twin(r3, [])) }
    #expect(error?.reason == "R3 has crashed and cannot be copied")
    error = #expect(throws: CommandError.self) {
      try testCluster.perform(.twin(r2, [[.replica(r2)], [.replica(r1)]]))
    }
    #expect(error?.reason == "R2 cannot be in one of its own groups")
    error = #expect(throws: CommandError.self) {
      try testCluster.perform(.twin(r2, [[.replica(r1)], [.replica(r1)]]))
    }
    #expect(error?.reason == "R1 is in two groups")
  }
}
