import Testing

@testable import PBFT

@Suite struct `Ed25519 signatures (§4.1)` {
  let fixture = ReplicaFixture(signatureScheme: .ed25519)
  let digest = Digest(of: [1, 2, 3])

  private func encodedVote(_ tag: String, _ view: Int = 0, _ n: Int = 1, _ replica: Int = 1)
    -> Encoder
  {
    .vote(tag, View(view), SequenceNumber(n), digest, ReplicaID(replica))
  }

  @Test func `a signature verifies with the key and content that produced it`() throws {
    let bytes = try #require(fixture.signingKey(1).signatureBytes(for: encodedVote("PREPARE")))
    #expect(bytes.count == 64)
    #expect(fixture.signingKey(1).isValidSignature(bytes, over: encodedVote("PREPARE")))
    #expect(fixture.prepare(0, 1, digest, from: 1).isFromClaimedSender)
  }

  @Test func `a signature does not verify with a different key`() throws {
    let bytes = try #require(fixture.signingKey(1).signatureBytes(for: encodedVote("PREPARE")))
    for other in [0, 2, 3] {
      #expect(!fixture.signingKey(other).isValidSignature(bytes, over: encodedVote("PREPARE")))
    }
    #expect(
      !Signer(owner: .replica(ReplicaID(1)), seed: 2, scheme: .ed25519)
        .isValidSignature(bytes, over: encodedVote("PREPARE")))
  }

  @Test func `a signature does not verify over different content`() throws {
    let bytes = try #require(fixture.signingKey(1).signatureBytes(for: encodedVote("PREPARE")))
    for otherContent in [
      encodedVote("PREPARE", 1), encodedVote("PREPARE", 0, 2), encodedVote("PREPARE", 0, 1, 2),
      .vote("PREPARE", View(0), SequenceNumber(1), Digest(of: []), ReplicaID(1)),
    ] {
      #expect(!fixture.signingKey(1).isValidSignature(bytes, over: otherContent))
    }
  }

  @Test func `a signature for one message type does not verify for another type`() throws {
    let bytes = try #require(fixture.signingKey(1).signatureBytes(for: encodedVote("PREPARE")))
    for tag in ["COMMIT", "PRE-PREPARE", "CHECKPOINT"] {
      #expect(!fixture.signingKey(1).isValidSignature(bytes, over: encodedVote(tag)))
    }
    let commitSignature = try #require(
      fixture.signingKey(1).signatureBytes(for: encodedVote("COMMIT")))
    #expect(fixture.signingKey(1).isValidSignature(commitSignature, over: encodedVote("COMMIT")))
    #expect(!fixture.signingKey(1).isValidSignature(commitSignature, over: encodedVote("PREPARE")))
  }

  @Test(arguments: Scheme.allCases)
  func `a message fails authentication unless it is signed with its sender's key`(scheme: Scheme) {
    let fixture = ReplicaFixture(signatureScheme: scheme)
    #expect(!fixture.prepare(0, 1, digest, from: 1, by: fixture.signingKey(2)).isFromClaimedSender)
    #expect(!fixture.request(0, by: fixture.signingKey(0)).isFromClaimedSender)
    #expect(!fixture.viewChange(1, from: 1, by: fixture.signingKey(3)).isFromClaimedSender)
    #expect(fixture.viewChange(1, from: 1).isFromClaimedSender)
  }

  @Test func `a message with a real signature equals the same message with a simulated signature`()
  {
    let simulatedSignatureFixture = ReplicaFixture(signatureScheme: .ideal)
    #expect(
      simulatedSignatureFixture.prepare(0, 1, digest, from: 1)
        == fixture.prepare(0, 1, digest, from: 1))
    #expect(simulatedSignatureFixture.request(0) == fixture.request(0))
    #expect(
      simulatedSignatureFixture.viewChange(1, from: 1).digest
        == fixture.viewChange(1, from: 1).digest)
  }

  @Test func `an authenticator can be valid for some recipients and invalid for others`() {
    let fixture = ReplicaFixture()
    let faultySigner = fixture.signingKey(0).withInvalidSignatures(
      for: ReplicaSet([ReplicaID(2), ReplicaID(15)]))
    let proposal = Message.prePrepare(
      fixture.prePrepare(0, 1, fixture.batchA.digest, by: faultySigner), fixture.batchA)
    #expect(proposal.signedBy == .replica(ReplicaID(0)))
    let appliedRules = (1...3).map { replicaIndex in
      var replica = fixture.replica(replicaIndex)
      return replica.deliver(proposal)?.rule
    }
    #expect(appliedRules == [.onePrePrepare, .authentic, .onePrePrepare])
  }
}
