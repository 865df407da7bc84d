import PBFT
import Testing

@testable import Simulation

/// Checks that each service invariant detects a deliberate violation and accepts correct behaviour.
@Suite struct `Invariants of the service` {
  private static let letter = Configuration(scheme: .ideal)

  private func names(_ violations: [Violation]) -> [String] {
    violations.map(\.invariant.name)
  }

  /// Returns a cluster whose faulty primary has proposed one request at two sequence numbers.
  private func proposedTwice(without rules: RuleSet) throws -> TestCluster {
    var testCluster = TestCluster(clients: 1, rulesOff: rules)
    try testCluster.perform(.silence(r0))
    try testCluster.request(alice, "a")
    for n in [1, 2] {
      for backup in [r1, r2, r3] {
        try testCluster.forge(r0, backup, .prePrepare(v0, SequenceNumber(n), name(alice)))
      }
    }
    try testCluster.run(400)
    return testCluster
  }

  @Test func `without the last-reply table a request is executed twice`() throws {
    let wrong = try proposedTwice(without: [.exactlyOnce])
    #expect(wrong.executed(by: r1) == ["1:alice/1", "2:alice/1"])
    let found = try #require(
      wrong.world.violations.first { $0.invariant == .exactlyOnce })
    #expect(found.request == RequestName(alice, Timestamp(1)))
    #expect(found.witnesses.map(\.result) == ["a", "aa"])
    #expect(found.witnesses.map(\.sequence) == [n1, SequenceNumber(2)])
    #expect(wrong.world.violations.contains { $0.invariant == .oneResult })

    let right = try proposedTwice(without: [])
    #expect(right.executed(by: r1) == ["1:alice/1", "2:(alice/1)"])
    #expect(right.world.violations.isEmpty)
  }

  /// Returns a cluster in which `byzantineReplicas` sent alice a false reply before any replica
  /// executed her request.
  private func lied(by liars: [ReplicaID]) throws -> TestCluster {
    var testCluster = TestCluster(clients: 1)
    try testCluster.request(alice, "a")
    for liar in liars {
      try testCluster.perform(
        .forge(
          Forgery(
            from: liar, to: .client(alice), content: .reply(v0, request(alice), result: "LIE"))))
    }
    try testCluster.run(1_000)
    return testCluster
  }

  @Test func `a client accepts a false result from two Byzantine replicas but not from one`() throws {
    let wrong = try lied(by: [r2, r3])
    #expect(wrong.answers(to: alice) == ["LIE from R2 R3"])
    let found = try #require(
      wrong.world.violations.first { $0.invariant == .clientAgrees })
    #expect(found.accepted == "LIE")
    #expect(found.witnesses.isEmpty)

    let right = try lied(by: [r3])
    #expect(right.answers(to: alice) == ["a from R0 R1"])
    #expect(right.world.violations.isEmpty)
  }

  @Test func `executing a request that its client never sent is a violation`() {
    var judge = InvariantChecker(settings: Settings(), clients: 1, forgetful: false)
    let own = Self.letter.signer(of: .client(alice))
    let forger = Self.letter.signer(of: .replica(r0))
    func request(_ timestamp: Int, by signer: Signer) -> Request {
      Request(
        .append(key: "x", value: "a"), timestamp: Timestamp(timestamp), client: alice, by: signer)
    }
    let asked = request(1, by: own)
    judge.service.requested(asked)
    #expect(judge.service.executed(n1, 0, asked, "a", r1).isEmpty)
    #expect(judge.service.executed(n1, 0, asked, "a", r2).isEmpty)
    let forged = judge.service.executed(SequenceNumber(2), 0, request(2, by: forger), "aa", r1)
    #expect(names(forged) == ["only-requested"])
    // Executions at a faulty replica are not checked.
    judge.service.markFaulty(r3, at: .start)
    #expect(judge.service.executed(SequenceNumber(3), 0, request(3, by: own), "aaa", r3).isEmpty)
    #expect(
      names(judge.service.executed(SequenceNumber(3), 0, request(3, by: own), "aaa", r2)) == [
        "only-requested"
      ])
    // A faulty client may have signed a request and sent it by another route, but a forged
    // signature is still a violation.
    judge.service.markFaulty(alice)
    #expect(judge.service.executed(SequenceNumber(4), 0, request(4, by: own), "b", r2).isEmpty)
    #expect(
      names(judge.service.executed(SequenceNumber(5), 0, request(5, by: forger), "b", r2)) == [
        "only-requested"
      ])
  }

  @Test func `different checkpoint digests at two correct replicas are a violation`() throws {
    var judge = InvariantChecker(settings: Settings(), clients: 1, forgetful: false)
    let (n, one, other) = (SequenceNumber(5), Batch.null.digest, Digest.bogus)
    judge.service.markFaulty(r3, at: .start)
    #expect(judge.service.took(n, other, r3).isEmpty)
    #expect(judge.service.took(n, one, r0).isEmpty)
    #expect(judge.service.took(n, one, r1).isEmpty)
    #expect(judge.service.took(SequenceNumber(10), other, r1).isEmpty)
    let found = try #require(judge.service.took(n, other, r2).first)
    #expect(found.invariant == .checkpointsEqual)
    #expect(found.witnesses == [.init(r0, one), .init(r2, other)])
  }

  /// Returns a checkpoint certificate in the names of `signers`.
  ///
  /// If `forger` is given, it makes all the signatures.
  private func proof(_ n: Int, of signers: [ReplicaID], by liar: ReplicaID? = nil) -> StableProof {
    let digest = Digest(of: [UInt8(n)])
    return StableProof(
      sequence: SequenceNumber(n), digest: digest,
      checkpoints: signers.map {
        Checkpoint(
          sequence: SequenceNumber(n), digest: digest, replica: $0,
          by: Self.letter.signer(of: .replica(liar ?? $0)))
      })
  }

  @Test func `the watermark invariant trusts only valid checkpoint certificates`() throws {
    var judge = InvariantChecker(settings: Settings(), clients: 1, forgetful: false)
    _ = judge.stable(proof(5, of: [r0, r1, r2]), at: r1)
    // These certificates are invalid, so they do not move the watermarks even if R1 accepts them.
    _ = judge.stable(proof(10, of: [r0, r1]), at: r1)
    _ = judge.stable(proof(10, of: [r0, r1, r2], by: r3), at: r1)
    _ = judge.stable(proof(10, of: [r0, r0, r0]), at: r1)
    for n in [6, 15] {
      #expect(judge.uses(SequenceNumber(n), v0, r1, discards: true).isEmpty)
    }
    for n in [5, 16] {
      let found = try #require(judge.uses(SequenceNumber(n), v0, r1, discards: true).first)
      #expect(found.invariant == .withinWindow)
      #expect(
        found.window == Violation.Window(low: SequenceNumber(5), high: SequenceNumber(15)))
    }
    #expect(judge.uses(SequenceNumber(4), v0, r1, discards: false).isEmpty)
    judge.service.markFaulty(r2, at: .start)
    #expect(judge.uses(SequenceNumber(99), v0, r2, discards: true).isEmpty)
  }

  @Test func `a stable checkpoint must be held by f + 1 correct replicas`() throws {
    var judge = InvariantChecker(settings: Settings(), clients: 1, forgetful: false)
    let stable = proof(5, of: [r0, r1, r2])
    let digest = try #require(stable.digest)
    #expect(judge.service.took(stable.sequence, digest, r0).isEmpty)
    var found = judge.stable(stable, at: r3)
    #expect(names(found) == ["stable-held"])
    #expect(found.first?.witnesses == [.init(r3, digest), .init(r0, digest)])

    judge = InvariantChecker(settings: Settings(), clients: 1, forgetful: false)
    for replica in [r0, r1] { _ = judge.service.took(stable.sequence, digest, replica) }
    #expect(judge.stable(stable, at: r3).isEmpty)
    // If R1 was faulty from the start, only one correct replica holds the checkpoint.
    judge.service.markFaulty(r1, at: .start)
    found = judge.stable(stable, at: r2)
    #expect(names(found) == ["stable-held"])
  }

  @Test func `each stable-checkpoint event carries its own watermarks, even with two in one step`() throws
  {
    let settings = Settings(
      checkpointInterval: 2, logSize: 4, assignAhead: 3, primaries: .permuted(seed: 60))
    var history = History(
      Configuration(settings: settings, seed: 60, clientCount: 3, scheme: .ideal))
    var told: [Int: [SequenceNumber]] = [:]
    func note(_ traceEvents: [TraceEvent]) {
      for traceEvent in traceEvents {
        guard case .observed(_, .stable(let proof, let low, let high)) = traceEvent.kind else {
          continue
        }
        let n = proof.sequence
        #expect(low == n && high == n + 4, "step \(traceEvent.step)")
        told[traceEvent.step, default: []].append(n)
      }
    }
    let texts: [(ClientID, String)] = [(alice, "e"), (bob, "a"), (bob, "d"), (bob, "f")]
    for (client, text) in texts.prefix(2) {
      note(try history.perform(.request(client, .append(key: "x", value: text))))
    }
    note(try history.perform(.crash(r2)))
    note(try history.perform(.run(.seconds(3))))
    note(try history.perform(.restart(r2)))
    note(try history.perform(.fire(.replica(r3), .viewChange)))
    for (client, text) in texts.suffix(2) {
      note(try history.perform(.request(client, .append(key: "x", value: text))))
    }
    note(try history.perform(.run(.seconds(60))))
    #expect(told.values.contains { $0.count == 2 }, "nowhere two at once")
  }

  @Test func `a checker that discards old records still checks recent requests`() {
    var judge = InvariantChecker(settings: Settings(), clients: 1, forgetful: true)
    let signer = Self.letter.signer(of: .client(alice))
    var requests: [Request] = []
    for t in 1...200 {
      let request = Request(
        .get(key: "x"), timestamp: Timestamp(t), client: alice, by: signer)
      requests.append(request)
      judge.service.requested(request)
      for replica in [r0, r1, r2] {
        #expect(judge.service.executed(SequenceNumber(t), 0, request, "nil", replica).isEmpty)
        #expect(judge.service.executed(SequenceNumber(t), request.digest, replica).isEmpty)
      }
      if t % 10 == 0 { judge.forget(upTo: t - 10) }
    }
    #expect(judge.service.requestLogs[0].entries.count < 80)
    #expect(judge.service.executed(SequenceNumber(201), 0, requests[0], "nil", r0).isEmpty)
    let again = judge.service.executed(SequenceNumber(201), 0, requests[198], "nil", r0)
    #expect(names(again) == ["exactly-once"])
    #expect(judge.service.accepted(Timestamp(1), "no", alice).isEmpty)
    #expect(names(judge.service.accepted(Timestamp(199), "no", alice)) == ["client-agrees"])
  }
}
