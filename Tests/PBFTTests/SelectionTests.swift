import PBFT
import Testing

@Suite struct `Computing the set O of a NEW-VIEW (§4.4)` {
  let fixture = ReplicaFixture()

  private func reproposalDescriptions(_ viewChanges: [ViewChange]) -> [String] {
    let names = [
      fixture.batchA.digest: "A", fixture.batchB.digest: "B", fixture.batchC.digest: "D",
      Batch.null.digest: "null",
    ]
    return Selection(from: viewChanges, rulesOff: []).rows.map { row in
      let reason =
        switch row.reason {
        case .null: "no proof"
        case .proof(let view, let certificateSenders):
          "\(view) \(certificateSenders.map(\.description).joined(separator: " "))"
        }
      return "\(row.sequence.number):\(names[row.digest] ?? "?") \(reason)"
    }
  }

  @Test func `a request is re-proposed even if only some VIEW-CHANGEs carry its certificate`() {
    let proof = fixture.preparedProof(0, 1, fixture.batchA, from: [1, 2])
    let viewChanges = [
      fixture.viewChange(1, from: 1, [proof]), fixture.viewChange(1, from: 2, [proof]),
      fixture.viewChange(1, from: 3),
    ]
    #expect(reproposalDescriptions(viewChanges) == ["1:A v0 R1 R2"])
    #expect(reproposalDescriptions(viewChanges.reversed()) == reproposalDescriptions(viewChanges))
  }

  @Test func `the set O is empty when no request has prepared`() {
    let selection = Selection(
      from: [1, 2, 3].map { fixture.viewChange(1, from: $0) }, rulesOff: [])
    #expect(selection.rows.isEmpty)
    #expect(selection.minS == .zero && selection.maxS == .zero)
  }

  @Test func `a gap between two prepared sequence numbers is filled with a null request`() {
    let proofs = [
      fixture.preparedProof(0, 1, fixture.batchA, from: [1, 2]),
      fixture.preparedProof(0, 3, fixture.batchC, from: [2, 3]),
    ]
    let viewChanges =
      [fixture.viewChange(1, from: 1, proofs)] + [2, 3].map { fixture.viewChange(1, from: $0) }
    #expect(reproposalDescriptions(viewChanges) == ["1:A v0 R1", "2:null no proof", "3:D v0 R1"])
  }

  @Test func `when certificates conflict, the request prepared in the highest view is re-proposed`()
  {
    let viewChanges = [
      fixture.viewChange(3, from: 1, [fixture.preparedProof(0, 1, fixture.batchA, from: [1, 2])]),
      fixture.viewChange(3, from: 2, [fixture.preparedProof(2, 1, fixture.batchB, from: [0, 1])]),
      fixture.viewChange(3, from: 3, [fixture.preparedProof(1, 1, fixture.batchC, from: [0, 2])]),
    ]
    #expect(reproposalDescriptions(viewChanges) == ["1:B v2 R2"])
    #expect(reproposalDescriptions(viewChanges.reversed()) == ["1:B v2 R2"])
  }

  @Test func `sequence numbers up to the latest stable checkpoint are not re-proposed`() {
    let proofs = (1...3).map { fixture.preparedProof(0, $0, fixture.batchA, from: [1, 2]) }
    let viewChanges = [
      fixture.viewChange(1, from: 1, proofs),
      fixture.viewChange(1, from: 2, stable: fixture.stableProof(2)),
      fixture.viewChange(1, from: 3),
    ]
    let selection = Selection(from: viewChanges, rulesOff: [])
    #expect(selection.minS == SequenceNumber(2) && selection.maxS == SequenceNumber(3))
    #expect(selection.stableProof == fixture.stableProof(2))
    #expect(reproposalDescriptions(viewChanges) == ["3:A v0 R1"])
  }
}
