import SeedSupport
import Testing

@testable import PBFT

@Suite struct `The votes of a slot` {
  private static let digests = [Digest(of: [1]), Digest(of: [2])]

  /// Returns a random vote, which occasionally has a different digest, an older view or an invalid
  /// signature.
  private func vote(_ chance: inout SplitMix64) -> Vote {
    func isRare() -> Bool { Int.random(in: 0..<12, using: &chance) == 0 }
    let replica = ReplicaID(Int.random(in: 0..<13, using: &chance))
    return Vote(
      view: View(isRare() ? 1 : 2), sequence: SequenceNumber(7),
      digest: Self.digests[isRare() ? 1 : 0], replica: replica,
      signature: isRare() ? .invalid : Signature(signedBy: .replica(replica)))
  }

  @Test func `a VoteSet behaves like an array of votes in either storage form`() {
    var (alike, various) = (0, 0)
    for seed in Seeds.part(0, of: 1, outOf: 300) {
      var chance = SplitMix64(seed)
      var (ballots, plain) = (VoteSet(), [Vote]())
      for _ in 0..<30 {
        if Int.random(in: 0..<8, using: &chance) == 0,
          let gone = plain.randomElement(using: &chance)
        {
          ballots.remove(gone.replica)
          plain.removeAll { $0.replica == gone.replica }
        } else {
          let vote = vote(&chance)
          // A replica votes twice only when a rule is disabled, so only every third seed allows
          // duplicates.
          if seed % 3 > 0, ballots.contains(vote.replica) { continue }
          ballots.append(vote)
          plain.append(vote)
        }
        var again = VoteSet()
        for vote in plain { again.append(vote) }
        if Array(ballots) != plain || ballots != again { fail("\(plain.count) votes differ", seed) }
        let senders = plain.reduce(UInt16(0)) { $0 | 1 << UInt16($1.replica.number) }
        if ballots.senders != senders { fail("others have voted", seed) }
        if Fingerprint.bits(of: { $0.combine(ballots) })
          != Fingerprint.bits(of: { $0.combine(plain) })
        {
          fail("another fingerprint", seed)
        }
        if ballots.only == nil { various += 1 } else { alike += 1 }
      }
    }
    if Seeds.chosen == nil { #expect(alike > 1_000 && various > 1_000, "\(alike), \(various)") }
  }
}
