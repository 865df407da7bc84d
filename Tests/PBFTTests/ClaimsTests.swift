import Testing

@testable import PBFT

/// Tests how the new primary chooses the requests to re-propose when replicas use MACs.
///
/// With MACs, a VIEW-CHANGE states what its sender prepared but carries no proof. A wrong choice
/// could let replicas execute different requests.
@Suite struct `Choosing what to re-propose when VIEW-CHANGE messages carry no certificates` {
  private static let (digestA, digestB) = (Digest(of: [1]), Digest(of: [2]))
  private static let (initialStateDigest, laterStateDigest) = (Digest(of: [3]), Digest(of: [4]))
  private static var nullDigest: Digest { Batch.null.digest }

  /// Returns what one replica reports in its VIEW-CHANGE: its checkpoints, and the (digest, view)
  /// pairs that it prepared and pre-prepared at sequence number 1.
  private static func claims(
    stable low: Int = 0, checkpoints: [Int] = [0], prepared: (Digest, Int)? = nil,
    prePrepared: [(Digest, Int)] = []
  ) -> Claims {
    func entry(_ digestAndView: (Digest, Int)) -> Claims.Entry {
      Claims.Entry(SequenceNumber(1), digestAndView.0, in: View(digestAndView.1))
    }
    return Claims(
      low: SequenceNumber(low),
      checkpoints: checkpoints.map {
        Claims.Entry(SequenceNumber($0), $0 == 0 ? initialStateDigest : laterStateDigest)
      },
      prepared: prepared.map { [entry($0)] } ?? [],
      prePrepared: (prePrepared.isEmpty ? prepared.map { [$0] } ?? [] : prePrepared).map(entry))
  }

  /// Chooses what the new view re-proposes, and returns the outcome as text.
  ///
  /// Examples:
  /// - `from 0: 1:A`: the view starts from checkpoint 0 and assigns sequence number 1 to request A.
  /// - `2 of 3 for n1`: deciding sequence number 1 needs three supporting VIEW-CHANGEs, but there
  ///   are only two.
  private func selectionSummary(_ claims: [Claims], replicaCount n: Int = 4) -> String {
    let fixture = ReplicaFixture()
    let members = (0..<n).map { ReplicaID($0) }
    let viewChanges = claims.enumerated().map { index, claims in
      ViewChange(
        view: View(5), claims: claims, replica: members[index], by: fixture.signingKey(index))
    }
    let choice = Selection.choose(
      from: viewChanges, by: Membership(epoch: 1, since: .zero, leading: members), logSize: 4,
      rulesOff: [])
    switch choice {
    case .waits(let shortfall):
      return
        "\(shortfall.actualCount) of \(shortfall.requiredCount) for \(shortfall.sequence?.description ?? "a checkpoint")"
    case .decided(let selection):
      let names = [Self.digestA: "A", Self.digestB: "B", Self.nullDigest: "null"]
      let rows = selection.rows.map { "\($0.sequence.number):\(names[$0.digest] ?? "?")" }
      return "from \(selection.minS.number): \(rows.joined(separator: " "))"
    }
  }

  @Test func `nothing is re-proposed when no replica claims a prepared request`() {
    #expect(selectionSummary([Self.claims(), Self.claims(), Self.claims()]) == "from 0: ")
    #expect(selectionSummary([Self.claims(), Self.claims()]) == "2 of 3 for a checkpoint")
  }

  @Test
  func `the new primary does not treat a garbage-collected log entry as "nothing prepared"`() {
    // Of 7 replicas, R0 and R1 are Byzantine. R2, R3 and R4 executed request A, and the checkpoint
    // after A is stable only at R2.
    let claimsAfterExecuting = Self.claims(checkpoints: [0, 1], prepared: (Self.digestA, 0))
    let claimsAfterCheckpoint = Self.claims(stable: 1, checkpoints: [1])
    let allClaims = [
      Self.claims(), Self.claims(), claimsAfterCheckpoint, claimsAfterExecuting, Self.claims(),
      Self.claims(),
    ]
    #expect(selectionSummary(allClaims, replicaCount: 7) == "4 of 5 for n1")
    #expect(selectionSummary(allClaims + [claimsAfterExecuting], replicaCount: 7) == "from 1: ")
  }

  @Test func `a request that only a Byzantine replica reports as prepared is not re-proposed`() {
    let honestClaims = Self.claims(prepared: (Self.digestA, 0))
    let byzantineClaims = Self.claims(prepared: (Self.digestB, 1))
    #expect(selectionSummary([honestClaims, byzantineClaims, honestClaims]) == "0 of 3 for n1")
    #expect(
      selectionSummary([honestClaims, byzantineClaims, honestClaims, honestClaims]) == "from 0: 1:A"
    )
  }

  @Test
  func `if replicas claim conflicting requests, the new primary waits for more VIEW-CHANGEs`() {
    let byzantineClaims = Self.claims(prepared: (Self.digestB, 0))
    let claimsAfterPreparing = Self.claims(prepared: (Self.digestA, 0))
    let deceivedBackupClaims = Self.claims(prePrepared: [(Self.digestB, 0)])
    #expect(
      selectionSummary([byzantineClaims, claimsAfterPreparing, deceivedBackupClaims])
        == "1 of 3 for n1")
    #expect(
      selectionSummary([
        byzantineClaims, claimsAfterPreparing, deceivedBackupClaims, claimsAfterPreparing,
      ])
        == "from 0: 1:A")
  }

  @Test func `a prepared null request is re-proposed like any other request`() {
    let claimsAfterPreparing = Self.claims(prepared: (Self.nullDigest, 0))
    #expect(
      selectionSummary([claimsAfterPreparing, claimsAfterPreparing, claimsAfterPreparing])
        == "from 0: 1:null")
  }

  @Test func `a prepared request wins over a request that was merely pre-prepared in a later view`()
  {
    // In view 0, only one replica prepared request A. In view 1, the replicas pre-prepared request
    // B, but none prepared it.
    let prePreparedBoth = Self.claims(prePrepared: [(Self.digestA, 0), (Self.digestB, 1)])
    let preparedA = Self.claims(
      prepared: (Self.digestA, 0), prePrepared: [(Self.digestA, 0), (Self.digestB, 1)])
    #expect(selectionSummary([prePreparedBoth, prePreparedBoth, preparedA]) == "from 0: 1:A")
    let prePreparedOnlyB = Self.claims(prePrepared: [(Self.digestB, 1)])
    #expect(selectionSummary([prePreparedOnlyB, prePreparedOnlyB, preparedA]) == "2 of 3 for n1")
  }

  @Test func `a replica that uses signatures rejects a VIEW-CHANGE in the format meant for MACs`() {
    let fixture = ReplicaFixture()
    var replica = fixture.replica(1)
    let unprovenViewChange = ViewChange(
      view: View(1), claims: Self.claims(), replica: ReplicaID(2), by: fixture.signingKey(2))
    #expect(
      replica.deliver(.viewChange(unprovenViewChange))
        == .refused(.stableProof, Values(.have, 0, .need, 3, .n, 0)))
    #expect(replica.viewChanges.isEmpty)
  }
}
