import Testing

@testable import PBFT

/// What a new view takes over where VIEW-CHANGEs prove nothing: each row is a schedule in which one condition less lets
/// replicas execute different requests.
@Suite struct `Claims are weighed against each other` {
  private static let (a, b) = (Digest(of: [1]), Digest(of: [2]))
  private static let (start, state) = (Digest(of: [3]), Digest(of: [4]))
  private static var null: Digest { Batch.null.digest }

  /// One replica's claims about n = 1: its checkpoints by number, what prepared there in which view, and what was
  /// pre-prepared.
  private static func claims(
    stable low: Int = 0, checkpoints: [Int] = [0], prepared: (Digest, Int)? = nil,
    prePrepared: [(Digest, Int)] = []
  ) -> Claims {
    func entry(_ one: (Digest, Int)) -> Claims.Entry {
      Claims.Entry(SequenceNumber(1), one.0, in: View(one.1))
    }
    return Claims(
      low: SequenceNumber(low),
      checkpoints: checkpoints.map { Claims.Entry(SequenceNumber($0), $0 == 0 ? start : state) },
      prepared: prepared.map { [entry($0)] } ?? [],
      prePrepared: (prePrepared.isEmpty ? prepared.map { [$0] } ?? [] : prePrepared).map(entry))
  }

  /// `1:A`, `2 of 3 for 1`.
  private func choice(_ claims: [Claims], of n: Int = 4) -> String {
    let fixture = ReplicaFixture()
    let founders = (0..<n).map { ReplicaID($0) }
    let viewChanges = claims.enumerated().map { index, claims in
      ViewChange(view: View(5), claims: claims, replica: founders[index], by: fixture.key(index))
    }
    let choice = Selection.choose(
      from: viewChanges, by: Membership(epoch: 1, since: .zero, leading: founders), logSize: 4,
      rulesOff: [])
    switch choice {
    case .waits(let lack):
      return "\(lack.have) of \(lack.need) for \(lack.sequence?.description ?? "a checkpoint")"
    case .decided(let selection):
      let names = [Self.a: "A", Self.b: "B", Self.null: "null"]
      let rows = selection.rows.map { "\($0.sequence.number):\(names[$0.digest] ?? "?")" }
      return "from \(selection.minS.number): \(rows.joined(separator: " "))"
    }
  }

  @Test func `nobody claims anything: nothing is taken over`() {
    #expect(choice([Self.claims(), Self.claims(), Self.claims()]) == "from 0: ")
    #expect(choice([Self.claims(), Self.claims()]) == "2 of 3 for a checkpoint")
  }

  @Test func `who has the number behind its checkpoint does not say that nothing prepared there`() {
    // n = 7, R0 and R1 lie: A was executed at R2, R3 and R4, and its checkpoint is stable at R2 only.
    let executed = Self.claims(checkpoints: [0, 1], prepared: (Self.a, 0))
    let behind = Self.claims(stable: 1, checkpoints: [1])
    let members = [Self.claims(), Self.claims(), behind, executed, Self.claims(), Self.claims()]
    #expect(choice(members, of: 7) == "4 of 5 for n1")
    #expect(choice(members + [executed], of: 7) == "from 1: ")
  }

  @Test func `a liar alone is not believed to have prepared something later`() {
    let honest = Self.claims(prepared: (Self.a, 0))
    let liar = Self.claims(prepared: (Self.b, 1))
    #expect(choice([honest, liar, honest]) == "0 of 3 for n1")
    #expect(choice([honest, liar, honest, honest]) == "from 0: 1:A")
  }

  @Test func `of two digests in one view none is taken that another may have won against`() {
    let liar = Self.claims(prepared: (Self.b, 0))
    let prepared = Self.claims(prepared: (Self.a, 0))
    let deceived = Self.claims(prePrepared: [(Self.b, 0)])
    #expect(choice([liar, prepared, deceived]) == "1 of 3 for n1")
    #expect(choice([liar, prepared, deceived, prepared]) == "from 0: 1:A")
  }

  @Test func `a null request that prepared is kept like any other`() {
    let prepared = Self.claims(prepared: (Self.null, 0))
    #expect(choice([prepared, prepared, prepared]) == "from 0: 1:null")
  }

  @Test func `what was pre-prepared is remembered for each digest`() {
    // A prepared at R3 alone; view 1 pre-prepared B, and nothing came of it.
    let both = Self.claims(prePrepared: [(Self.a, 0), (Self.b, 1)])
    let holder = Self.claims(prepared: (Self.a, 0), prePrepared: [(Self.a, 0), (Self.b, 1)])
    #expect(choice([both, both, holder]) == "from 0: 1:A")
    let last = Self.claims(prePrepared: [(Self.b, 1)])
    #expect(choice([last, last, holder]) == "2 of 3 for n1")
  }

  @Test func `where messages are signed, a claim without a proof counts for nothing`() {
    let fixture = ReplicaFixture()
    var replica = fixture.replica(1)
    let claim = ViewChange(
      view: View(1), claims: Self.claims(), replica: ReplicaID(2), by: fixture.key(2))
    #expect(
      replica.take(.viewChange(claim)) == .refused(.stableProof, Values(.have, 0, .need, 3, .n, 0)))
    #expect(replica.viewChanges.isEmpty)
  }
}
