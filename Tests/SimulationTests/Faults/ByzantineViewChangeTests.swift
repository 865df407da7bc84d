import PBFT
import Simulation
import Testing

@Suite struct `A Byzantine replica that falsifies its VIEW-CHANGE (§4.4)` {
  /// Returns a cluster in which alice's request is prepared at every replica but executed only at
  /// R3, whose outgoing links are cut.
  private func clusterWhereOnlyR3Executed() throws -> TestCluster {
    var testCluster = TestCluster(clientTimeout: .seconds(100))
    try testCluster.perform(.cut(LinkPattern(from: .replica(r3), to: nil)))
    try testCluster.request(alice, "a")
    // Run until the COMMITs are in flight.
    try testCluster.run(190)
    for message in testCluster.world.inFlight
    where message.message.kind == .commit && message.to != .replica(r3) {
      try testCluster.perform(.drop(.number(message.id)))
    }
    try testCluster.run(70)
    return testCluster
  }

  @Test func `a prepared request survives a view change even if one replica omits the certificate`()
    throws
  {
    var testCluster = try clusterWhereOnlyR3Executed()
    #expect(testCluster.executedBatches(at: r3) == ["1:alice/1"])
    #expect([r0, r1, r2].allSatisfy { testCluster.executedBatches(at: $0).isEmpty })
    try testCluster.makeByzantine(r2, .hideProofs)
    try testCluster.isolate(r3)
    for replica in [r0, r1, r2] { try testCluster.forceTimeout(at: replica) }
    try testCluster.run(until: .view(View(1), .replica(r0)))
    // R2 sends no prepared certificate, but R0 and R1 each send one for alice's request.
    #expect(testCluster.preparedCertificates(of: r2, for: 1) == [])
    let reproposal = try #require(testCluster.reproposals(inView: 1).first?.first)
    #expect(reproposal == "1:alice/1 v0 R0 R1")
    try testCluster.run(1_000)
    #expect(testCluster.executedBatches(at: r0) == ["1:alice/1"])
    #expect(testCluster.executedBatches(at: r1) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  @Test func `a VIEW-CHANGE with a forged prepared certificate is rejected`() throws {
    var testCluster = try clusterWhereOnlyR3Executed()
    try testCluster.makeByzantine(r2, .inventProofs)
    try testCluster.heal()
    for replica in [r0, r1, r2, r3] { try testCluster.forceTimeout(at: replica) }
    try testCluster.run(until: .view(View(1), .replica(r0)))
    for correctReplica in [r0, r1, r3] {
      #expect(
        testCluster.verdicts(correctReplica, on: .viewChange, from: r2, view: 1) == [
          "refused prepared-proofs"
        ])
    }
    // The NEW-VIEW is built from the three valid VIEW-CHANGEs, so it re-proposes alice's request.
    let newView = try #require(testCluster.replica(r0).newView)
    #expect(newView.viewChanges.map(\.replica).sorted() == [r0, r1, r3])
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R0 R1 R3"]])
    try testCluster.run(1_000)
    #expect(testCluster.executedBatches(at: r0) == ["1:alice/1"])
    #expect(testCluster.world.violations.isEmpty)
  }

  /// The forgery is made in two ways: directly with the `forge` command, or by a fault that makes
  /// R2 falsify each VIEW-CHANGE that it sends.
  @Test(arguments: [true, false])
  func `a VIEW-CHANGE with a forged checkpoint certificate is rejected`(usesForgeCommand: Bool)
    throws
  {
    var testCluster = try clusterWhereOnlyR3Executed()
    try testCluster.heal()
    try testCluster.forceTimeout(at: r0)
    try testCluster.forceTimeout(at: r1)
    if usesForgeCommand {
      try testCluster.perform(.silence(r2))
      // The certificate lists R0 and R1 as signers, but R2 cannot produce their signatures.
      let falseCheckpoint = Forgery.ClaimedCheckpoint(
        SequenceNumber(5), .bogus, from: [r0, r1, r2])
      for correctReplica in [r0, r1, r3] {
        try testCluster.forge(
          r2, correctReplica, .viewChange(View(1), stable: falseCheckpoint, prepared: []))
      }
    } else {
      try testCluster.makeByzantine(r2, .inventCheckpoint)
      try testCluster.forceTimeout(at: r2)
    }
    try testCluster.forceTimeout(at: r3)
    try testCluster.run(until: .view(View(1), .replica(r0)))
    for correctReplica in [r0, r1, r3] {
      #expect(
        testCluster.verdicts(correctReplica, on: .viewChange, from: r2, view: 1) == [
          "refused stable-proof"
        ])
      #expect(testCluster.replica(correctReplica).lowWatermark == .zero)
    }
    #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 R0 R1 R3"]])
  }

  /// The Byzantine replica reports a false checkpoint, and answers state transfers with a state
  /// that matches the false digest.
  @Test func `without checkpoint certificate checks, all replicas adopt a bogus state`() throws {
    var testCluster = TestCluster(rulesOff: [.stableProof])
    try testCluster.request(alice, "a")
    try testCluster.run(600)
    try testCluster.makeByzantine(r3, .inventCheckpoint)
    try testCluster.makeByzantine(r3, .bogusState)
    for replica in [r0, r1, r3] { try testCluster.forceTimeout(at: replica) }
    try testCluster.run(5_000)
    for replica in [r0, r1, r2] {
      #expect(testCluster.replica(replica).lowWatermark == SequenceNumber(2))
      #expect(testCluster.replica(replica).state.store["x"] == "BOGUS")
    }
  }

  @Test
  func `given two conflicting VIEW-CHANGEs, backups use the one that the new primary received`()
    throws
  {
    for recipients in [[r1], [r0], [r0, r3]] {
      var testCluster = try clusterWhereOnlyR3Executed()
      // R2 omits its prepared certificates from the VIEW-CHANGE that it sends to `recipients`. The
      // other replicas get the real VIEW-CHANGE. The new primary is R1.
      try testCluster.makeByzantine(r2, .twoFaced, to: recipients)
      try testCluster.isolate(r3)
      for replica in [r0, r1, r2] { try testCluster.forceTimeout(at: replica) }
      try testCluster.run(until: .view(View(1), .replica(r0)))
      for correctReplica in [r0, r1] {
        #expect(
          testCluster.verdicts(correctReplica, on: .viewChange, from: r2, view: 1)
            == ["accepted view-change-counts"])
      }
      let certificateHolders = recipients == [r1] ? "R0 R1" : "R0 R1 R2"
      #expect(testCluster.reproposals(inView: 1) == [["1:alice/1 v0 \(certificateHolders)"]])
      try testCluster.run(1_000)
      #expect(testCluster.executedBatches(at: r0) == ["1:alice/1"])
      #expect(testCluster.world.violations.isEmpty)
    }
  }
}
