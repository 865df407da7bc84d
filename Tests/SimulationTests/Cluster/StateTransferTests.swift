import Simulation
import Testing

@testable import PBFT

@Suite struct `State transfer for a corrupted or lagging replica (§4.3)` {
  @Test func `state transfer repairs a replica whose state is corrupted`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))
    try testCluster.perform(.corruptState(r2))
    #expect(testCluster.replica(r2).state.store["x"] == "a?")
    #expect(testCluster.world.isFaulty(r2))
    try testCluster.request(alice, "b")
    try testCluster.run(until: .stable(SequenceNumber(2), .allCorrect))
    // Only R2's CHECKPOINT has a different digest.
    let digests = testCluster.checkpointDigests(at: 2)
    #expect(digests[r2] != digests[r0] && digests[r1] == digests[r0] && digests[r3] == digests[r0])

    try testCluster.run(1_000)
    #expect(testCluster.replicas(thatTriggered: .stateTransfer) == [r2])
    #expect(testCluster.replica(r2).state == testCluster.replica(r0).state)
    #expect(testCluster.replica(r2).lowWatermark == SequenceNumber(2))
    try testCluster.request(alice, "c")
    try testCluster.run(until: .executed(3, by: r2))
    #expect(testCluster.replica(r2).state.store["x"] == "abc")
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `a corrupted replica recovers even if the checkpoint it asks for has been discarded`()
    throws
  {
    var testCluster = TestCluster()
    try testCluster.request(alice, "a")
    try testCluster.run(until: .executed(1))
    try testCluster.perform(.corruptState(r2))
    try testCluster.cut(from: r2)
    for text in ["b", "c", "d"] { try testCluster.request(alice, text) }
    for _ in 0..<200 where testCluster.replica(r2).lastExecuted < SequenceNumber(4) {
      try testCluster.run(10)
      for envelope in testCluster.inFlightCheckpoints(to: r2) where !envelope.isHeld {
        try testCluster.perform(.hold(.number(envelope.id)))
      }
    }
    try testCluster.run(300)
    for n in [2, 4] {
      for envelope in testCluster.inFlightCheckpoints(to: r2)
      where envelope.message.sequence == SequenceNumber(n) {
        try testCluster.perform(.release(.number(envelope.id)))
      }
      try testCluster.run(300)
      #expect(testCluster.replica(r2).transfer?.sequence == SequenceNumber(n))
    }
    // All other replicas have discarded checkpoint 2.
    #expect([r0, r1, r3].allSatisfy { testCluster.replica($0).lowWatermark == SequenceNumber(4) })
    try testCluster.heal()
    try testCluster.run(10_000)
    #expect(testCluster.replica(r2).state == testCluster.replica(r0).state)
    #expect(testCluster.replica(r2).lastExecuted == SequenceNumber(4))
  }

  @Test func `state transfer removes a bogus key from a corrupted key-value store`() throws {
    var testCluster = TestCluster()
    try testCluster.perform(.corruptState(r2))
    #expect(testCluster.replica(r2).state.store["bogus"] == "?")
    for text in ["a", "b"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .executed(2))
    try testCluster.run(1_000)
    #expect(testCluster.replica(r2).state == testCluster.replica(r0).state)
  }

  /// Returns a cluster in which R3 has just been reconnected.
  ///
  /// While R3 was isolated, the other replicas reached a stable checkpoint above R3's high
  /// watermark.
  private func clusterWithLaggingR3() throws -> TestCluster {
    var testCluster = TestCluster()
    try testCluster.isolate(r3)
    for text in ["a", "b", "c", "d", "e", "f"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 6))
    try testCluster.run(500)
    try testCluster.heal()
    return testCluster
  }

  /// Sends two more requests and runs until R3 starts a state transfer; returns the transfer's
  /// source and checkpoint.
  private func runUntilTransferStarts(_ testCluster: inout TestCluster) throws -> (
    source: ReplicaID, n: SequenceNumber
  ) {
    for text in ["g", "h"] { try testCluster.request(alice, text) }
    for _ in 0..<400 where testCluster.replica(r3).transfer == nil { try testCluster.run(10) }
    let transfer = try #require(testCluster.replica(r3).transfer)
    return (transfer.source, transfer.sequence)
  }

  @Test func `fetched state with the wrong digest is rejected, and another replica is asked`()
    throws
  {
    var testCluster = try clusterWithLaggingR3()
    let (byzantineReplica, n) = try runUntilTransferStarts(&testCluster)
    try testCluster.perform(.silence(byzantineReplica))
    try testCluster.forge(byzantineReplica, r3, .dataState(n))
    try testCluster.run(100)
    #expect(testCluster.discardCount(.dataDigest, by: r3) == 1)
    #expect(testCluster.replica(r3).lastExecuted == .zero)

    let honestReplica = try #require([r0, r1, r2].first { $0 != byzantineReplica })
    for replica in [r3, honestReplica] { try testCluster.run(until: .executed(8, by: replica)) }
    #expect(testCluster.replica(r3).state == testCluster.replica(honestReplica).state)
    #expect(testCluster.stateTransferSources(of: r3).count >= 2)
    #expect(
      testCluster.stateTransferSources(of: r3)[0] == byzantineReplica
        && testCluster.stateTransferSources(of: r3)[1] != byzantineReplica)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `state transfer tries another replica if its source crashes`()
    throws
  {
    var testCluster = try clusterWithLaggingR3()
    let (source, n) = try runUntilTransferStarts(&testCluster)
    let fetchTime = testCluster.world.now
    try testCluster.perform(.crash(source))
    try testCluster.run(until: .executed(n.number, by: r3))
    #expect(testCluster.stateTransferSources(of: r3)[0] == source)
    #expect(testCluster.stateTransferSources(of: r3)[1] != source)
    #expect(testCluster.world.now.microseconds - fetchTime.microseconds >= 1_000_000)
    #expect(testCluster.world.violations.isEmpty)
  }

  /// A first attempt asks only one replica, which could be the same faulty one each time.
  @Test func `a transfer that replaces another keeps its count of failed attempts`() throws {
    var testCluster = try clusterWithLaggingR3()
    let laterCheckpoint = try runUntilTransferStarts(&testCluster).n + 2
    var replica = testCluster.replica(r3)
    let digest = try #require(replica.transfer?.digest)
    replica.transfer?.attempt = 2
    var effects: [Effect] = []
    replica.startStateTransfer(laterCheckpoint, digest, from: [r0, r1, r2], &effects)
    #expect(replica.transfer?.sequence == laterCheckpoint && replica.transfer?.attempt == 2)
  }

  @Test func `a replica whose state transfer is delayed fetches a newer checkpoint instead`()
    throws
  {
    var testCluster = try clusterWithLaggingR3()
    let (source, n) = try runUntilTransferStarts(&testCluster)
    try testCluster.hold(.fetch, r3, source)
    let heldFetch = try #require(testCluster.world.inFlight.first { $0.message.kind == .fetch })
    for text in ["i", "j", "k", "l", "m", "n"] { try testCluster.request(alice, text) }
    try testCluster.run(until: .accepted(alice, 14))
    try testCluster.run(until: .executed(12, by: r3))
    let requestedCheckpoints = testCluster.checkpointsRequested(by: r3)
    #expect(requestedCheckpoints.first == n && (requestedCheckpoints.last ?? .zero) > n)
    #expect(testCluster.replica(r3).state.store["x"]?.hasPrefix("abcdefghijkl") == true)
    // The old FETCH finally arrives, after its checkpoint has been discarded.
    try testCluster.perform(.release(.number(heldFetch.id)))
    try testCluster.run(200)
    #expect(testCluster.discardCount(.dataHeld, by: source) > 0)
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test
  func `the user cannot forge a state-transfer response to a replica that requested no state`()
    throws
  {
    var testCluster = TestCluster()
    #expect(throws: CommandError.self) {
      try testCluster.forge(r0, r3, .dataState(SequenceNumber(2)))
    }
  }
}

extension TestCluster {
  /// Returns the CHECKPOINT messages that are in flight to `replica`.
  fileprivate func inFlightCheckpoints(to replica: ReplicaID) -> [Envelope] {
    world.inFlight.filter { $0.message.kind == .checkpoint && $0.to == .replica(replica) }
  }

  /// Returns the digest in each replica's first CHECKPOINT for sequence number `n`.
  fileprivate func checkpointDigests(at n: Int) -> [ReplicaID: Digest] {
    traceEvents.reduce(into: [:]) { digests, traceEvent in
      if case .send(_, .checkpoint(let checkpoint), .replica(let sender), _, _) = traceEvent.kind,
        checkpoint.replica == sender, checkpoint.sequence.number == n, digests[sender] == nil
      {
        digests[sender] = checkpoint.digest
      }
    }
  }

  /// Returns the sequence numbers of the checkpoints that `replica` tried to fetch, in the order of
  /// its FETCH messages.
  fileprivate func checkpointsRequested(by replica: ReplicaID) -> [SequenceNumber] {
    traceEvents.compactMap {
      if case .send(_, .fetch(let fetch), .replica(replica), _, _) = $0.kind,
        case .state(let n, _) = fetch.item
      {
        n
      } else {
        nil
      }
    }
  }
}
