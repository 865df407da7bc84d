import PBFT
import Simulation
import Testing

@Suite struct `Losses, delays and partitions (§4)` {
  @Test func `a silent backup causes no timeouts and does not block requests`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.silence(r3))
    for text in ["a", "b", "c", "d", "e"] {
      try testCluster.request(alice, text)
    }
    try testCluster.run(until: .accepted(alice, 5))
    try testCluster.run(500)

    #expect(testCluster.acceptedResults(of: alice).last?.hasPrefix("abcde from") == true)
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
    #expect(testCluster.replicas(thatTriggered: .rebroadcast).isEmpty)
    for replica in [r0, r1, r2] {
      #expect(testCluster.replica(replica).view == v0)
      #expect(testCluster.replica(replica).lastExecuted == SequenceNumber(5))
      #expect(testCluster.replica(replica).lowWatermark == SequenceNumber(4))
    }
  }

  @Test func `a backup that already has all votes executes as soon as the PRE-PREPARE arrives`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(70)
    try testCluster.hold(.prePrepare, r0, r3)
    // R3 gets the COMMITs of the others before their PREPAREs.
    try testCluster.run(55)
    try testCluster.hold(.prepare, r1, r3)
    try testCluster.hold(.prepare, r2, r3)
    try testCluster.run(300)
    #expect(testCluster.executedBatches(at: r0) == ["1:alice/1"])
    let slot = try #require(testCluster.replica(r3).log[n1])
    #expect(slot.prepares.isEmpty)
    #expect(slot.commits.map(\.replica).sorted() == [r0, r1, r2])

    for backup in [r1, r2] {
      try testCluster.perform(
        .deliver(
          .described(
            .prepare, from: .replica(backup), to: .replica(r3), view: nil, sequence: nil)))
    }
    #expect(testCluster.phase(r3) == "empty")
    try testCluster.perform(
      .deliver(
        .described(.prePrepare, from: .replica(r0), to: .replica(r3), view: nil, sequence: nil)))

    #expect(testCluster.phase(r3) == "committed alice/1")
    #expect(testCluster.executedBatches(at: r3) == ["1:alice/1"])
  }

  @Test func `an isolated backup does not block requests, and catches up once reconnected`() throws
  {
    var testCluster = TestCluster()
    try testCluster.isolate(r3)
    for text in ["a", "b", "c"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 3))
    try testCluster.run(300)
    #expect(testCluster.executedBatches(at: r3) == [])
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)

    try testCluster.heal()
    try testCluster.request(bob, "d")
    try testCluster.run(until: .executed(4))
    #expect(testCluster.replica(r3).state.store["x"] == "abcd")
    #expect(testCluster.world.replicas.allSatisfy { $0.view == v0 && $0.isActive })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `an isolated primary stays in view 0, and joins view 1 once it is reconnected`() throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.perform(
      .partition([
        [.replica(r1), .replica(r2), .replica(r3), .client(alice), .client(bob)], [.replica(r0)],
      ]))
    try testCluster.run(until: .accepted(alice))

    for replica in [r1, r2, r3] {
      #expect(testCluster.replica(replica).view == View(1) && testCluster.replica(replica).isActive)
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1"])
    }
    try testCluster.run(5_000)
    // The isolated primary runs no view-change timer and cannot execute any request.
    #expect(testCluster.replica(r0).view == v0 && testCluster.replica(r0).isActive)
    #expect(testCluster.replica(r0).viewChangeTimer == nil)
    #expect(testCluster.executedBatches(at: r0) == [])

    try testCluster.heal()
    try testCluster.run(until: .executed(1, by: r0))
    #expect(testCluster.replica(r0).view == View(1) && testCluster.replica(r0).isActive)
    #expect(testCluster.executedBatches(at: r0) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }
}
