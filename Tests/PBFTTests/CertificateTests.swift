import PBFT
import Testing

/// A test case: a defective certificate, and the rule that must detect the defect.
struct InvalidCertificateCase: Sendable, CustomTestStringConvertible {
  let defect: String
  let rule: Rule
  let viewChange: ViewChange
  var testDescription: String { defect }

  static let fixture = ReplicaFixture()
  static let digest = fixture.batchA.digest
  static let otherDigest = fixture.batchB.digest

  private static func invalidPreparedCertificate(
    _ defect: String, _ prePrepare: PrePrepare, _ prepares: [Prepare]
  ) -> InvalidCertificateCase {
    InvalidCertificateCase(
      defect: defect, rule: .preparedProofs,
      viewChange: fixture.viewChange(
        2, from: 2, [PreparedProof(prePrepare: prePrepare, prepares: prepares)]))
  }

  private static func invalidCheckpointCertificate(_ defect: String, _ proof: StableProof)
    -> InvalidCertificateCase
  {
    InvalidCertificateCase(
      defect: defect, rule: .stableProof, viewChange: fixture.viewChange(2, from: 2, stable: proof))
  }

  static let all: [InvalidCertificateCase] = {
    let validPrePrepare = fixture.prePrepare(0, 1, digest)
    let prepareFromR1 = fixture.prepare(0, 1, digest, from: 1)
    let prepareFromR2 = fixture.prepare(0, 1, digest, from: 2)
    let stateDigest = Snapshot().digest
    let twoCheckpoints = [0, 1].map { fixture.checkpoint(2, stateDigest, from: $0) }
    func stableProof(_ checkpoints: [Checkpoint], digest: Digest? = stateDigest) -> StableProof {
      StableProof(sequence: SequenceNumber(2), digest: digest, checkpoints: checkpoints)
    }
    return [
      invalidPreparedCertificate("one PREPARE too few", validPrePrepare, [prepareFromR1]),
      invalidPreparedCertificate(
        "one PREPARE twice", validPrePrepare, [prepareFromR1, prepareFromR1]),
      invalidPreparedCertificate(
        "a PREPARE of the primary", validPrePrepare,
        [prepareFromR1, fixture.prepare(0, 1, digest, from: 0)]),
      invalidPreparedCertificate(
        "a PREPARE for another digest", validPrePrepare,
        [prepareFromR1, fixture.prepare(0, 1, otherDigest, from: 2)]),
      invalidPreparedCertificate(
        "a PREPARE for another number", validPrePrepare,
        [prepareFromR1, fixture.prepare(0, 2, digest, from: 2)]),
      invalidPreparedCertificate(
        "a PREPARE of another view", validPrePrepare,
        [prepareFromR1, fixture.prepare(1, 1, digest, from: 2)]),
      invalidPreparedCertificate(
        "a PREPARE signed by another", validPrePrepare,
        [prepareFromR1, fixture.prepare(0, 1, digest, from: 3, by: fixture.signingKey(2))]),
      invalidPreparedCertificate(
        "a PREPARE of nobody here", validPrePrepare,
        [prepareFromR1, fixture.prepare(0, 1, digest, from: 9)]),
      invalidPreparedCertificate(
        "a PRE-PREPARE of a backup", fixture.prePrepare(0, 1, digest, from: 3),
        [prepareFromR1, prepareFromR2]),
      invalidPreparedCertificate(
        "a PRE-PREPARE signed by another",
        fixture.prePrepare(0, 1, digest, by: fixture.signingKey(2)),
        [prepareFromR1, prepareFromR2]),
      invalidPreparedCertificate(
        "a proof of the view asked for", fixture.prePrepare(2, 1, digest),
        [fixture.prepare(2, 1, digest, from: 1), fixture.prepare(2, 1, digest, from: 3)]),
      invalidPreparedCertificate(
        "a proof of view -1", fixture.prePrepare(-1, 1, digest, from: 3),
        [prepareFromR1, prepareFromR2]),
      invalidPreparedCertificate(
        "a proof above the window", fixture.prePrepare(0, 5, digest),
        [1, 2].map { fixture.prepare(0, 5, digest, from: $0) }),
      invalidPreparedCertificate(
        "a proof for number 0", fixture.prePrepare(0, 0, digest),
        [1, 2].map { fixture.prepare(0, 0, digest, from: $0) }),
      InvalidCertificateCase(
        defect: "two proofs for one number", rule: .preparedProofs,
        viewChange: fixture.viewChange(
          2, from: 2,
          [
            PreparedProof(prePrepare: validPrePrepare, prepares: [prepareFromR1, prepareFromR2]),
            fixture.preparedProof(1, 1, fixture.batchB, from: [0, 2]),
          ])),
      InvalidCertificateCase(
        defect: "a proof below the stable checkpoint", rule: .preparedProofs,
        viewChange: fixture.viewChange(
          2, from: 2,
          [PreparedProof(prePrepare: validPrePrepare, prepares: [prepareFromR1, prepareFromR2])],
          stable: fixture.stableProof(2))),
      invalidCheckpointCertificate("one CHECKPOINT too few", stableProof(twoCheckpoints)),
      invalidCheckpointCertificate(
        "one CHECKPOINT twice", stableProof(twoCheckpoints + [twoCheckpoints[0]])),
      invalidCheckpointCertificate(
        "a CHECKPOINT of another state",
        stableProof(twoCheckpoints + [fixture.checkpoint(2, otherDigest, from: 2)])),
      invalidCheckpointCertificate(
        "a CHECKPOINT of another number",
        stableProof(twoCheckpoints + [fixture.checkpoint(4, stateDigest, from: 2)])),
      invalidCheckpointCertificate(
        "a CHECKPOINT signed by another",
        stableProof(
          twoCheckpoints + [fixture.checkpoint(2, stateDigest, from: 3, by: fixture.signingKey(2))])
      ),
      invalidCheckpointCertificate(
        "a CHECKPOINT of nobody here",
        stableProof(
          twoCheckpoints + [fixture.checkpoint(2, stateDigest, from: 9, by: fixture.signingKey(9))])
      ),
      invalidCheckpointCertificate(
        "a stable checkpoint without a digest", stableProof(twoCheckpoints, digest: nil)),
      invalidCheckpointCertificate(
        "a stable checkpoint below 0",
        StableProof(sequence: SequenceNumber(-2), digest: nil, checkpoints: [])),
    ]
  }()
}

@Suite struct `Certificates in a VIEW-CHANGE (§4.4)` {
  let fixture = ReplicaFixture()

  @Test(arguments: InvalidCertificateCase.all)
  func `a VIEW-CHANGE with a defective certificate is rejected and changes no state`(
    testCase: InvalidCertificateCase
  ) {
    var replica = fixture.replica(1)
    let replicaBefore = replica

    let result = replica.deliver(.viewChange(testCase.viewChange))

    #expect(result?.verdict == .refused)
    #expect(result?.rule == testCase.rule)
    #expect(replica == replicaBefore)
  }

  @Test func `a VIEW-CHANGE with valid certificates counts towards the quorum for the new view`() {
    var replica = fixture.replica(1)
    let viewChange = fixture.viewChange(
      2, from: 2,
      [
        fixture.preparedProof(0, 3, fixture.batchA, from: [1, 2]),
        fixture.preparedProof(1, 4, fixture.batchB, from: [0, 3]),
      ], stable: fixture.stableProof(2))

    let result = replica.deliver(.viewChange(viewChange))

    #expect(result == .accepted(.viewChangeCounts, Values(.have, 1, .need, 3, .view, 2)))
    #expect(replica.viewChanges == [viewChange])
  }
}
