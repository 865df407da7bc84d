import PBFT
import Simulation
import Testing

@Suite struct `Faulty clients harm only themselves (§4.1)` {
  private func testCluster(_ fault: ClientFault, rulesOff: RuleSet = []) throws -> TestCluster {
    var testCluster = TestCluster(rulesOff: rulesOff)
    try testCluster.perform(.misbehaveClient(alice, fault))
    return testCluster
  }

  /// Checks that bob is still served, and that the faulty client alice does not count towards f.
  private func expectCorrectClientIsServed(_ testCluster: inout TestCluster) throws {
    try testCluster.request(bob, "z")
    try testCluster.run(until: .accepted(bob))
    #expect(testCluster.world.violations.isEmpty)
    #expect(testCluster.world.isFaulty(alice) && !testCluster.world.isFaulty(bob))
    #expect(testCluster.world.faultCount == 0)
  }

  @Test
  func `a client that never sends its request causes no replica to time out`()
    throws
  {
    var testCluster = try testCluster(.mute)
    try testCluster.request(alice, "a")
    try testCluster.run(5_000)
    #expect(
      testCluster.executedBatches(at: r0).isEmpty
        && testCluster.replicas(thatTriggered: .timeout).isEmpty)
    try expectCorrectClientIsServed(&testCluster)
    try testCluster.perform(.honestClient(alice))
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.isFaulty(alice))
  }

  @Test func `a slow client delays only its own request`() throws {
    var testCluster = try testCluster(.slow(.seconds(3)))
    try testCluster.request(alice, "a")
    try expectCorrectClientIsServed(&testCluster)
    #expect(testCluster.acceptedResults(of: alice).isEmpty)
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.world.now.microseconds > 3_000_000)
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
  }

  @Test func `a request that reaches only a backup is relayed to the primary`() throws {
    var testCluster = try testCluster(.onlyTo(r2))
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    #expect(testCluster.sentCount(of: .request, by: r2) > 0)
    #expect(
      testCluster.replicas(thatTriggered: .timeout).isEmpty
        && testCluster.replicas(thatTriggered: .rebroadcast).isEmpty)
    try expectCorrectClientIsServed(&testCluster)
  }

  @Test
  func `if relaying is disabled, a request sent to just one backup makes that backup time out`()
    throws
  {
    var testCluster = try testCluster(.onlyTo(r2), rulesOff: [.relayRequest])
    try testCluster.request(alice, "a")
    try testCluster.run(20_000)
    #expect(
      testCluster.executedBatches(at: r0).isEmpty && testCluster.acceptedResults(of: alice).isEmpty)
    #expect(
      !testCluster.replicas(thatTriggered: .timeout).isEmpty
        && Set(testCluster.replicas(thatTriggered: .timeout)) == [r2])
    #expect([r0, r1, r3].allSatisfy { testCluster.replica($0).view == v0 })
    // Once honest again, the client broadcasts its request and is served.
    try testCluster.perform(.honestClient(alice))
    try testCluster.run(until: .accepted(alice))
  }

  @Test func `a request that reuses an earlier timestamp is not executed`() throws {
    var testCluster = TestCluster()
    for text in ["a", "b"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 2))
    try testCluster.run(300)
    try testCluster.perform(.misbehaveClient(alice, .oldTimestamps))
    let replyCountBefore = testCluster.sentCount(of: .reply, by: r0)
    try testCluster.request(alice, "c")
    try testCluster.run(2_000)
    // The new operation is not executed. R0 resends the cached reply for the reused timestamp.
    #expect(testCluster.sentCount(of: .reply, by: r0) > replyCountBefore)
    #expect(testCluster.executedBatches(at: r0) == ["1:alice/1", "2:alice/2"])
    #expect(testCluster.acceptedResults(of: alice).count == 2)
    try testCluster.perform(.honestClient(alice))
    try testCluster.run(until: .accepted(alice, 3))
    try testCluster.run(300)
    // A request older than the cached reply is dropped.
    try testCluster.perform(.duplicate(.number(try firstRequestID(testCluster))))
    try testCluster.run(100)
    #expect(testCluster.discardCount(.requestFresh, by: r0) == 1)
    try expectCorrectClientIsServed(&testCluster)
  }

  private func firstRequestID(_ testCluster: TestCluster) throws -> Int {
    try #require(
      testCluster.traceEvents.compactMap { traceEvent -> Int? in
        if case .receive(let id, .request(let request), _, .replica(r0), _) = traceEvent.kind,
          request.timestamp == Timestamp(1)
        {
          id
        } else {
          nil
        }
      }.first)
  }

  @Test func `if a client sends two operations with the same timestamp, only one executes`() throws
  {
    var testCluster = try testCluster(.twoOperations)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))
    try testCluster.run(3_000)
    let storedValues = Set(testCluster.world.replicas.map { $0.state.store["x"] })
    #expect(storedValues == ["a"])
    let executionCount = testCluster.traceEvents.count {
      if case .observed(.replica(r1), .executed(_, _, let request, _, false)) = $0.kind {
        request.client == alice
      } else {
        false
      }
    }
    #expect(executionCount == 1)
    try expectCorrectClientIsServed(&testCluster)
  }

  @Test
  func `two operations with the same timestamp do not both execute, even after a view change`()
    throws
  {
    var testCluster = try testCluster(.twoOperations)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    // The faulty client sends two operations with the same timestamp: "a" to R0 and R2, and "other"
    // to R1 and R3. R0 is silent, so R1 becomes primary and proposes "other".
    try testCluster.run(until: .executed(1))
    try testCluster.run(5_000)
    #expect(Set([r1, r2, r3].map { testCluster.replica($0).state.store["x"] }) == ["other"])
    #expect(testCluster.world.violations.isEmpty)
    try testCluster.request(bob, "z")
    try testCluster.run(until: .accepted(bob))
    for replica in [r1, r2, r3] {
      #expect(testCluster.executedBatches(at: replica) == ["1:alice/1", "2:bob/1"])
    }
  }

  @Test func `a request with a huge timestamp blocks only the client that sent it`() throws {
    var testCluster = try testCluster(.hugeTimestamp)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))
    try testCluster.run(2_000)
    #expect(testCluster.acceptedResults(of: alice).isEmpty)
    try expectCorrectClientIsServed(&testCluster)
    try testCluster.perform(.honestClient(alice))
    try testCluster.run(10_000)
    #expect(testCluster.acceptedResults(of: alice).isEmpty)
    #expect(testCluster.discardCount(.requestFresh, by: r0) > 0)
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
  }

  @Test func `a request executes only once even if the client keeps resending it`() throws {
    var testCluster = try testCluster(.impatient)
    try testCluster.request(alice, "a")
    try testCluster.run(until: .accepted(alice))
    try testCluster.run(1_000)
    let sentRequestCount = testCluster.traceEvents.count {
      if case .send(_, .request, .client(alice), _, _) = $0.kind { true } else { false }
    }
    #expect(sentRequestCount >= 12)
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.replicas(thatTriggered: .timeout).isEmpty)
    try expectCorrectClientIsServed(&testCluster)
  }

  @Test func `every replica rejects a request without a valid signature`() throws {
    var testCluster = try testCluster(.unsigned)
    try testCluster.request(alice, "a")
    try testCluster.run(3_000)
    #expect([r0, r1, r2, r3].allSatisfy { testCluster.discardCount(.authentic, by: $0) > 0 })
    #expect(
      testCluster.executedBatches(at: r0).isEmpty
        && testCluster.replicas(thatTriggered: .timeout).isEmpty)
    try expectCorrectClientIsServed(&testCluster)
  }

  @Test func `the command that makes a faulty client honest fails if the client is already honest`()
    throws
  {
    var testCluster = TestCluster()
    let error = #expect(throws: CommandError.self) { try testCluster.perform(.honestClient(bob)) }
    #expect(error?.reason == "bob is not misbehaving")
  }
}
