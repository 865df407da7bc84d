import PBFT
import Testing

@testable import Simulation

/// Checks that the service invariants detect deliberate violations and accept correct behaviour.
@Suite struct `Invariants of the service` {
  private static let configuration = Configuration(scheme: .ideal)

  private func invariantNames(of violations: [Violation]) -> [String] {
    violations.map(\.invariant.name)
  }

  /// Returns a cluster whose faulty primary has proposed one request at two sequence numbers.
  private func clusterWithDuplicateProposal(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clients: 1, rulesOff: rules)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    for n in [1, 2] {
      for backup in [r1, r2, r3] {
        try testCluster.forge(
          r0, backup, .prePrepare(v0, SequenceNumber(n), digestReference(alice)))
      }
    }
    try testCluster.run(400)
    return testCluster
  }

  @Test func `with duplicate detection disabled, a request that is proposed twice executes twice`()
    throws
  {
    let unsafeRun = try clusterWithDuplicateProposal(without: [.exactlyOnce])
    #expect(unsafeRun.executedBatches(at: r1) == ["1:alice/1", "2:alice/1"])
    let violation = try #require(
      unsafeRun.world.violations.first { $0.invariant == .exactlyOnce })
    #expect(violation.request == RequestName(alice, Timestamp(1)))
    #expect(violation.witnesses.map(\.result) == ["a", "aa"])
    #expect(violation.witnesses.map(\.sequence) == [n1, SequenceNumber(2)])
    #expect(unsafeRun.world.violations.contains { $0.invariant == .oneResult })

    let safeRun = try clusterWithDuplicateProposal(without: [])
    #expect(safeRun.executedBatches(at: r1) == ["1:alice/1", "2:(alice/1)"])
    #expect(safeRun.world.violations.isEmpty)
  }

  /// Returns a cluster in which `byzantineReplicas` sent alice a false reply before any replica
  /// executed her request.
  private func clusterWithFalseReplies(from byzantineReplicas: [ReplicaID]) throws -> TestCluster {
    var testCluster = TestCluster(clients: 1)
    try testCluster.request(alice, "a")
    for byzantineReplica in byzantineReplicas {
      try testCluster.perform(
        .forge(
          Forgery(
            from: byzantineReplica, to: .client(alice),
            content: .reply(v0, requestName(alice), result: "LIE"))
        ))
    }
    try testCluster.run(1_000)
    return testCluster
  }

  @Test func `with f = 1, it takes two Byzantine replicas to make a client accept a false result`()
    throws
  {
    let unsafeRun = try clusterWithFalseReplies(from: [r2, r3])
    #expect(unsafeRun.acceptedResults(of: alice) == ["LIE from R2 R3"])
    let violation = try #require(
      unsafeRun.world.violations.first { $0.invariant == .clientAgrees })
    #expect(violation.acceptedResult == "LIE")
    #expect(violation.witnesses.isEmpty)

    let safeRun = try clusterWithFalseReplies(from: [r3])
    #expect(safeRun.acceptedResults(of: alice) == ["a from R0 R1"])
    #expect(safeRun.world.violations.isEmpty)
  }

  @Test func `executing a request that its client never sent is a violation`() {
    var checker = InvariantChecker(settings: Settings(), clients: 1, discardsOldRecords: false)
    let clientSigner = Self.configuration.signer(of: .client(alice))
    let forger = Self.configuration.signer(of: .replica(r0))
    func request(_ timestamp: Int, by signer: Signer) -> Request {
      Request(
        .append(key: "x", value: "a"), timestamp: Timestamp(timestamp), client: alice, by: signer)
    }
    let sentRequest = request(1, by: clientSigner)
    checker.serviceChecker.recordRequest(sentRequest)
    #expect(checker.serviceChecker.recordRequestExecution(n1, 0, sentRequest, "a", r1).isEmpty)
    #expect(checker.serviceChecker.recordRequestExecution(n1, 0, sentRequest, "a", r2).isEmpty)
    let forgedRequestViolations = checker.serviceChecker.recordRequestExecution(
      SequenceNumber(2), 0, request(2, by: forger), "aa", r1)
    #expect(invariantNames(of: forgedRequestViolations) == ["only-requested"])
    // Executions at a faulty replica are not checked.
    checker.serviceChecker.markFaulty(r3, at: .start)
    #expect(
      checker.serviceChecker.recordRequestExecution(
        SequenceNumber(3), 0, request(3, by: clientSigner), "aaa", r3
      ).isEmpty)
    #expect(
      invariantNames(
        of: checker.serviceChecker.recordRequestExecution(
          SequenceNumber(3), 0, request(3, by: clientSigner), "aaa", r2)) == [
          "only-requested"
        ])
    // Once the client is marked as faulty, any request that it signed may be executed. Executing a
    // request with a forged signature is still a violation.
    checker.serviceChecker.markFaulty(alice)
    #expect(
      checker.serviceChecker.recordRequestExecution(
        SequenceNumber(4), 0, request(4, by: clientSigner), "b", r2
      ).isEmpty)
    #expect(
      invariantNames(
        of: checker.serviceChecker.recordRequestExecution(
          SequenceNumber(5), 0, request(5, by: forger), "b", r2)) == [
          "only-requested"
        ])
  }

  @Test func `different checkpoint digests at two correct replicas are a violation`() throws {
    var checker = InvariantChecker(settings: Settings(), clients: 1, discardsOldRecords: false)
    let (n, digest, otherDigest) = (SequenceNumber(5), Batch.null.digest, Digest.bogus)
    checker.serviceChecker.markFaulty(r3, at: .start)
    #expect(checker.serviceChecker.recordCheckpoint(n, otherDigest, r3).isEmpty)
    #expect(checker.serviceChecker.recordCheckpoint(n, digest, r0).isEmpty)
    #expect(checker.serviceChecker.recordCheckpoint(n, digest, r1).isEmpty)
    #expect(checker.serviceChecker.recordCheckpoint(SequenceNumber(10), otherDigest, r1).isEmpty)
    let violation = try #require(checker.serviceChecker.recordCheckpoint(n, otherDigest, r2).first)
    #expect(violation.invariant == .checkpointsEqual)
    #expect(violation.witnesses == [.init(r0, digest), .init(r2, otherDigest)])
  }

  /// Returns a checkpoint certificate with a CHECKPOINT from each of `signers`.
  ///
  /// If `forger` is given, every CHECKPOINT is signed with that replica's key instead.
  private func checkpointCertificate(_ n: Int, of signers: [ReplicaID], by forger: ReplicaID? = nil)
    -> StableProof
  {
    let digest = Digest(of: [UInt8(n)])
    return StableProof(
      sequence: SequenceNumber(n), digest: digest,
      checkpoints: signers.map {
        Checkpoint(
          sequence: SequenceNumber(n), digest: digest, replica: $0,
          by: Self.configuration.signer(of: .replica(forger ?? $0)))
      })
  }

  @Test
  func `the check of the watermark invariant ignores invalid checkpoint certificates`()
    throws
  {
    var checker = InvariantChecker(settings: Settings(), clients: 1, discardsOldRecords: false)
    _ = checker.checkStableCheckpoint(checkpointCertificate(5, of: [r0, r1, r2]), at: r1)
    // The checker keeps its own record of R1's watermarks. These invalid certificates must not
    // change that record, even if R1 accepts them.
    _ = checker.checkStableCheckpoint(checkpointCertificate(10, of: [r0, r1]), at: r1)
    _ = checker.checkStableCheckpoint(checkpointCertificate(10, of: [r0, r1, r2], by: r3), at: r1)
    _ = checker.checkStableCheckpoint(checkpointCertificate(10, of: [r0, r0, r0]), at: r1)
    for n in [6, 15] {
      #expect(checker.checkWatermarks(SequenceNumber(n), v0, r1, checksLowWatermark: true).isEmpty)
    }
    for n in [5, 16] {
      let violation = try #require(
        checker.checkWatermarks(SequenceNumber(n), v0, r1, checksLowWatermark: true).first)
      #expect(violation.invariant == .withinWindow)
      #expect(
        violation.window == Violation.Window(low: SequenceNumber(5), high: SequenceNumber(15)))
    }
    #expect(checker.checkWatermarks(SequenceNumber(4), v0, r1, checksLowWatermark: false).isEmpty)
    checker.serviceChecker.markFaulty(r2, at: .start)
    #expect(checker.checkWatermarks(SequenceNumber(99), v0, r2, checksLowWatermark: true).isEmpty)
  }

  @Test func `a stable checkpoint that fewer than f + 1 correct replicas computed is a violation`()
    throws
  {
    var checker = InvariantChecker(settings: Settings(), clients: 1, discardsOldRecords: false)
    let stableProof = checkpointCertificate(5, of: [r0, r1, r2])
    let digest = try #require(stableProof.digest)
    #expect(checker.serviceChecker.recordCheckpoint(stableProof.sequence, digest, r0).isEmpty)
    var violations = checker.checkStableCheckpoint(stableProof, at: r3)
    #expect(invariantNames(of: violations) == ["stable-held"])
    #expect(violations.first?.witnesses == [.init(r3, digest), .init(r0, digest)])

    checker = InvariantChecker(settings: Settings(), clients: 1, discardsOldRecords: false)
    for replica in [r0, r1] {
      _ = checker.serviceChecker.recordCheckpoint(stableProof.sequence, digest, replica)
    }
    #expect(checker.checkStableCheckpoint(stableProof, at: r3).isEmpty)
    // Marking R1 as faulty leaves R0 as the only correct replica that holds the checkpoint.
    checker.serviceChecker.markFaulty(r1, at: .start)
    violations = checker.checkStableCheckpoint(stableProof, at: r2)
    #expect(invariantNames(of: violations) == ["stable-held"])
  }

  @Test
  func `if two checkpoints become stable together, the trace shows the watermarks of each`()
    throws
  {
    let settings = Settings(
      checkpointInterval: 2, logSize: 4, assignAhead: 3, primaries: .permuted(seed: 60))
    var history = History(
      Configuration(settings: settings, seed: 60, clientCount: 3, scheme: .ideal))
    var checkpointsByStep: [Int: [SequenceNumber]] = [:]
    func record(_ traceEvents: [TraceEvent]) {
      for traceEvent in traceEvents {
        guard case .observed(_, .stable(let proof, let low, let high)) = traceEvent.kind else {
          continue
        }
        let n = proof.sequence
        #expect(low == n && high == n + 4, "step \(traceEvent.step)")
        checkpointsByStep[traceEvent.step, default: []].append(n)
      }
    }
    let appendsByClient: [(ClientID, String)] = [(alice, "e"), (bob, "a"), (bob, "d"), (bob, "f")]
    for (client, text) in appendsByClient.prefix(2) {
      record(try history.perform(.request(client, .append(key: "x", value: text))))
    }
    record(try history.perform(.crash(r2)))
    record(try history.perform(.run(.seconds(3))))
    record(try history.perform(.restart(r2)))
    record(try history.perform(.fire(.replica(r3), .viewChange)))
    for (client, text) in appendsByClient.suffix(2) {
      record(try history.perform(.request(client, .append(key: "x", value: text))))
    }
    record(try history.perform(.run(.seconds(60))))
    #expect(checkpointsByStep.values.contains { $0.count == 2 }, "nowhere two at once")
  }

  @Test func `the invariant checker still finds recent violations after it forgets old requests`() {
    var checker = InvariantChecker(settings: Settings(), clients: 1, discardsOldRecords: true)
    let signer = Self.configuration.signer(of: .client(alice))
    var requests: [Request] = []
    for t in 1...200 {
      let request = Request(
        .get(key: "x"), timestamp: Timestamp(t), client: alice, by: signer)
      requests.append(request)
      checker.serviceChecker.recordRequest(request)
      for replica in [r0, r1, r2] {
        #expect(
          checker.serviceChecker.recordRequestExecution(
            SequenceNumber(t), 0, request, "nil", replica
          )
          .isEmpty)
        #expect(
          checker.serviceChecker.recordBatchExecution(SequenceNumber(t), request.digest, replica)
            .isEmpty)
      }
      if t % 10 == 0 { checker.discardRecords(upTo: t - 10) }
    }
    #expect(checker.serviceChecker.requestLogs[0].entries.count < 80)
    #expect(
      checker.serviceChecker.recordRequestExecution(SequenceNumber(201), 0, requests[0], "nil", r0)
        .isEmpty
    )
    let violations = checker.serviceChecker.recordRequestExecution(
      SequenceNumber(201), 0, requests[198], "nil", r0)
    #expect(invariantNames(of: violations) == ["exactly-once"])
    #expect(checker.serviceChecker.recordAcceptedResult(Timestamp(1), "no", alice).isEmpty)
    #expect(
      invariantNames(of: checker.serviceChecker.recordAcceptedResult(Timestamp(199), "no", alice))
        == ["client-agrees"])
  }
}
