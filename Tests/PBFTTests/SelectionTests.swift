import PBFT
import Testing

@Suite struct `Computing the set O of a NEW-VIEW (§4.4)` {
  let fixture = ReplicaFixture()

  private func rows(_ viewChanges: [ViewChange]) -> [String] {
    let names = [
      fixture.a.digest: "A", fixture.b.digest: "B", fixture.d.digest: "D",
      Batch.null.digest: "null",
    ]
    return Selection(from: viewChanges, rulesOff: []).rows.map { row in
      let reason =
        switch row.reason {
        case .null: "no proof"
        case .proof(let view, let holders):
          "\(view) \(holders.map(\.description).joined(separator: " "))"
        }
      return "\(row.sequence.number):\(names[row.digest] ?? "?") \(reason)"
    }
  }

  @Test func `a request with a prepared certificate in some VIEW-CHANGEs is re-proposed`() {
    let proof = fixture.proof(0, 1, fixture.a, from: [1, 2])
    let viewChanges = [
      fixture.viewChange(1, from: 1, [proof]), fixture.viewChange(1, from: 2, [proof]),
      fixture.viewChange(1, from: 3),
    ]
    #expect(rows(viewChanges) == ["1:A v0 R1 R2"])
    #expect(rows(viewChanges.reversed()) == rows(viewChanges))
  }

  @Test func `the set O is empty when no request has prepared`() {
    let selection = Selection(
      from: [1, 2, 3].map { fixture.viewChange(1, from: $0) }, rulesOff: [])
    #expect(selection.rows.isEmpty)
    #expect(selection.minS == .zero && selection.maxS == .zero)
  }

  @Test func `a gap between two prepared sequence numbers is filled with a null request`() {
    let proofs = [
      fixture.proof(0, 1, fixture.a, from: [1, 2]), fixture.proof(0, 3, fixture.d, from: [2, 3]),
    ]
    let viewChanges =
      [fixture.viewChange(1, from: 1, proofs)] + [2, 3].map { fixture.viewChange(1, from: $0) }
    #expect(rows(viewChanges) == ["1:A v0 R1", "2:null no proof", "3:D v0 R1"])
  }

  @Test func `the certificate from the highest view wins, regardless of message order`() {
    let viewChanges = [
      fixture.viewChange(3, from: 1, [fixture.proof(0, 1, fixture.a, from: [1, 2])]),
      fixture.viewChange(3, from: 2, [fixture.proof(2, 1, fixture.b, from: [0, 1])]),
      fixture.viewChange(3, from: 3, [fixture.proof(1, 1, fixture.d, from: [0, 2])]),
    ]
    #expect(rows(viewChanges) == ["1:B v2 R2"])
    #expect(rows(viewChanges.reversed()) == ["1:B v2 R2"])
  }

  @Test func `sequence numbers up to the latest stable checkpoint are not re-proposed`() {
    let proofs = (1...3).map { fixture.proof(0, $0, fixture.a, from: [1, 2]) }
    let viewChanges = [
      fixture.viewChange(1, from: 1, proofs),
      fixture.viewChange(1, from: 2, stable: fixture.stable(2)),
      fixture.viewChange(1, from: 3),
    ]
    let selection = Selection(from: viewChanges, rulesOff: [])
    #expect(selection.minS == SequenceNumber(2) && selection.maxS == SequenceNumber(3))
    #expect(selection.stable == fixture.stable(2))
    #expect(rows(viewChanges) == ["3:A v0 R1"])
  }
}
