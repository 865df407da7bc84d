import Evidence
import PBFT
import Simulation
import Testing

@Suite struct `Network and crash faults (§3, §4)` {
  private func links(_ from: Principal?, _ to: Principal?, bothWays: Bool = false) -> LinkPattern {
    LinkPattern(from: from, to: to, bothWays: bothWays)
  }

  @Test(arguments: [5, 20, 40])
  func `retransmission completes all requests on a permanently lossy network`(percent: Int) throws {
    var testCluster = TestCluster()
    try testCluster.perform(.lose(links(nil, nil), percent: percent))
    for text in ["a", "b", "c"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 3), within: 600)
    // The network stays lossy, so a replica may time out and start a view change alone. Such a
    // replica can catch up only from a checkpoint, so keep sending requests to produce checkpoints.
    try testCluster.perform(.load(every: .seconds(1)))
    try testCluster.run(until: .executed(3), within: 600)
    #expect(testCluster.replica(r3).state.store["x"] == "abc")
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `delivering every message twice gives the same state as delivering it once`() throws {
    var normalCluster = TestCluster()
    var duplicatingCluster = TestCluster()
    try normalCluster.request(alice, "a")
    try duplicatingCluster.request(alice, "a")
    var duplicatedIDs: Set<Int> = []
    while !duplicatingCluster.world.holds(.executed(1)) {
      for message in duplicatingCluster.world.inFlight where !duplicatedIDs.contains(message.id) {
        try duplicatingCluster.perform(.duplicate(.number(message.id)))
        // Record the duplicate's ID too, so that it is not duplicated in turn.
        duplicatedIDs.formUnion([
          message.id, duplicatingCluster.world.inFlight.map(\.id).max() ?? 0,
        ])
      }
      try duplicatingCluster.perform(.step)
    }
    try normalCluster.run(until: .executed(1))
    try normalCluster.run(300)
    try duplicatingCluster.run(300)
    #expect(duplicatedIDs.count > 50)
    for replica in [r0, r1, r2, r3] {
      #expect(duplicatingCluster.replica(replica).state == normalCluster.replica(replica).state)
      #expect(duplicatingCluster.executedBatches(at: replica) == ["1:alice/1"])
      #expect(duplicatingCluster.discardCount(.oneVote, by: replica) > 0)
    }
  }

  @Test(arguments: [true, false])
  func `without retransmission, a replica that missed COMMITs needs a state transfer to catch up`(
    retransmits: Bool
  )
    throws
  {
    var testCluster = TestCluster(rulesOff: retransmits ? [] : [.resend])
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .allCorrect))
    for message in testCluster.world.inFlight
    where message.message.kind == .commit && message.to == .replica(r3) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(10_000)
    #expect(testCluster.executedBatches(at: r3) == (retransmits ? ["1:alice/1"] : []))
    guard !retransmits else { return }
    #expect(testCluster.phase(r3) == "prepared alice/1")
    // More requests produce a checkpoint, whose state includes the request that R3 missed.
    try testCluster.request(bob, "b")
    try testCluster.request(bob, "c")
    try testCluster.request(bob, "d")
    try testCluster.request(bob, "e")
    try testCluster.request(bob, "f")
    try testCluster.run(10_000)
    #expect(testCluster.replicas(thatTriggered: .stateTransfer).contains(r3))
    #expect(testCluster.replica(r3).lastExecuted >= SequenceNumber(2))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `messages replayed from an old view are rejected`() throws {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))
    try testCluster.run(300)
    for replica in [r1, r2, r3] { try testCluster.forceTimeout(at: replica) }
    try testCluster.run(until: .view(View(1), .allCorrect))
    try testCluster.run(1_000)
    let replicasBefore = testCluster.world.replicas
    let oldMessageIDs = testCluster.traceEvents.compactMap { traceEvent -> Int? in
      guard case .receive(let id, let message, _, .replica(r3), _) = traceEvent.kind,
        message.view == v0
      else { return nil }
      return [.prePrepare, .prepare, .commit].contains(message.kind) ? id : nil
    }
    // R3 receives up to six messages for the request in view 0: one PRE-PREPARE, two PREPAREs and
    // three COMMITs.
    #expect(oldMessageIDs.count == 5 || oldMessageIDs.count == 6)
    let rejectionCountBefore = testCluster.discardCount(.sameView, by: r3)
    for id in oldMessageIDs { try testCluster.perform(.duplicate(.number(id))) }
    try testCluster.run(100)
    #expect(
      testCluster.discardCount(.sameView, by: r3) == rejectionCountBefore + oldMessageIDs.count)
    #expect(testCluster.replica(r3).log == replicasBefore[3].log)
    #expect(testCluster.executedBatches(at: r3).first == "1:alice/1")
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `replicas reject corrupted COMMITs and still execute the request without a view change`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .phase(.prepared, n1, nil, .allCorrect))
    for message in testCluster.world.inFlight where message.message.kind == .commit {
      try testCluster.perform(.alter(.number(message.id), .corrupt))
    }
    try testCluster.run(400)
    #expect([r0, r1, r2, r3].allSatisfy { testCluster.discardCount(.authentic, by: $0) == 3 })
    #expect(testCluster.world.replicas.allSatisfy { $0.lastExecuted == .zero })
    #expect(testCluster.world.faultCount == 0)
    try testCluster.run(until: .executed(1))
    #expect(testCluster.world.replicas.allSatisfy { $0.view == v0 })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func
    `backups commit even if the primary receives none of their messages`()
    throws
  {
    var testCluster = TestCluster()
    for backup in [r1, r2, r3] { try testCluster.cut(backup, r0) }
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.sentCount(of: .commit, by: r0) == 0)
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
    #expect([r1, r2, r3].allSatisfy { testCluster.executedBatches(at: $0) == ["1:alice/1"] })
    #expect(testCluster.replica(r0).lastExecuted == .zero)
    try testCluster.heal()
    try testCluster.run(until: .executed(1))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a primary whose outgoing links are cut is replaced`() throws {
    var testCluster = TestCluster()
    try testCluster.cut(from: r0)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    #expect([r1, r2, r3].allSatisfy { testCluster.replica($0).view == View(1) })
    #expect(testCluster.reproposals(inView: 1) == [[]])
    // R0 still receives the NEW-VIEW and keeps executing as a backup.
    try testCluster.run(until: .executed(1))
    #expect(testCluster.replica(r0).view == View(1))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `on a slow network, the view-change timeout keeps doubling until a request can commit`()
    throws
  {
    var testCluster = TestCluster(clientTimeout: .seconds(60))
    let timeout = testCluster.world.settings.viewChangeTimeout
    try testCluster.perform(
      .delay(links(nil, nil), by: Duration(microseconds: timeout.microseconds)))
    try testCluster.request(alice, "a")
    try testCluster.perform(.fire(.client(alice), .retry))
    try testCluster.run(until: .executed(1), within: 600)
    let view = testCluster.replica(r1).view
    #expect(view > View(0))
    #expect(!testCluster.replicas(thatTriggered: .backOff).isEmpty)
    // Each message is delayed by the initial timeout. PRE-PREPARE, PREPARE and COMMIT travel one
    // after another, so the timeout must grow to more than three times its initial value.
    #expect(timeout.doubled(view.number).microseconds > 3 * timeout.microseconds)
    try testCluster.run(until: .accepted(alice), within: 600)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `if timeouts never double, nothing executes when the network delay equals the timeout`()
    throws
  {
    var testCluster = TestCluster(clientTimeout: .seconds(60), rulesOff: [.backOff])
    let timeout = testCluster.world.settings.viewChangeTimeout
    try testCluster.perform(
      .delay(links(nil, nil), by: Duration(microseconds: timeout.microseconds)))
    try testCluster.request(alice, "a")
    try testCluster.perform(.fire(.client(alice), .retry))
    try testCluster.run(200_000)
    #expect(testCluster.world.replicas.allSatisfy { $0.lastExecuted == .zero })
    #expect(testCluster.replica(r1).view > View(10))
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `requests stall until the next view if one backup leaves the view and another crashes`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.forceTimeout(at: r3)
    try testCluster.perform(.crash(r2))
    try testCluster.request(alice, "a")
    try testCluster.run(1_000)
    #expect(testCluster.world.replicas.allSatisfy { $0.lastExecuted == .zero })
    #expect(!testCluster.replica(r3).isActive)
    try testCluster.run(until: .accepted(alice))
    #expect(
      testCluster.world.now.microseconds > testCluster.world.settings.viewChangeTimeout.microseconds
    )
    #expect([r0, r1, r3].allSatisfy { testCluster.replica($0).view >= View(1) })
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `with an equivocating primary and a crashed backup, the cluster stalls but stays safe`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.perform(.crash(r2))
    try testCluster.perform(
      .equivocate(
        r0,
        Equivocation(
          shares: [.init(requestName(alice), [r1]), .init(requestName(bob), [r3])])))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    try testCluster.run(30_000)
    #expect(testCluster.world.faultCount == 2)
    #expect(
      testCluster.executedBatches(at: r1).isEmpty && testCluster.executedBatches(at: r3).isEmpty)
    #expect(
      testCluster.acceptedResults(of: alice).isEmpty && testCluster.acceptedResults(of: bob).isEmpty
    )
    #expect(testCluster.world.violations.isEmpty)

    try testCluster.perform(.restart(r2))
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)), within: 300)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `two Byzantine replicas out of four break agreement`() throws {
    var testCluster = TestCluster(clients: 2)
    for byzantineReplica in [r0, r3] { try testCluster.perform(.silence(byzantineReplica)) }
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    for (backup, client) in [(r1, alice), (r2, bob)] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(client)))
      try testCluster.forge(r3, backup, .prepare(v0, n1, digestReference(client)))
      for byzantineReplica in [r0, r3] {
        try testCluster.forge(byzantineReplica, backup, .commit(v0, n1, digestReference(client)))
      }
    }
    try testCluster.run(300)
    #expect(testCluster.world.faultCount > testCluster.world.cluster.faultsTolerated)
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r2) == ["1:bob/1"])
    #expect(testCluster.world.violations.contains { $0.invariant == .agreement })
  }

  @Test func `conflicting messages from a single Byzantine primary do not break agreement`() throws
  {
    var testCluster = TestCluster(clients: 2)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    try testCluster.request(bob, "b")
    for (backup, client) in [(r1, alice), (r2, bob)] {
      try testCluster.forge(r0, backup, .prePrepare(v0, n1, digestReference(client)))
      try testCluster.forge(r0, backup, .commit(v0, n1, digestReference(client)))
    }
    try testCluster.run(until: .and(.accepted(alice), .accepted(bob)))
    #expect(testCluster.world.violations.isEmpty)
  }
}
