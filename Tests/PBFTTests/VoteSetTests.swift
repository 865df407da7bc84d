import SeedSupport
import Testing

@testable import PBFT

@Suite struct `The votes of a slot` {
  private static let digests = [Digest(of: [1]), Digest(of: [2])]

  /// Returns a random vote, which occasionally has a different digest, an older view or an invalid
  /// signature.
  private func randomVote(_ random: inout SplitMix64) -> Vote {
    func oneInTwelveChance() -> Bool { Int.random(in: 0..<12, using: &random) == 0 }
    let replica = ReplicaID(Int.random(in: 0..<13, using: &random))
    return Vote(
      view: View(oneInTwelveChance() ? 1 : 2), sequence: SequenceNumber(7),
      digest: Self.digests[oneInTwelveChance() ? 1 : 0], replica: replica,
      signature: oneInTwelveChance() ? .invalid : Signature(signedBy: .replica(replica)))
  }

  @Test func `a VoteSet holds the same votes as a plain array after random additions and removals`()
  {
    var (uniformCount, mixedCount) = (0, 0)
    for seed in Seeds.sweep(1...300) {
      var random = SplitMix64(seed)
      var (voteSet, expectedVotes) = (VoteSet(), [Vote]())
      for _ in 0..<30 {
        if Int.random(in: 0..<8, using: &random) == 0,
          let removedVote = expectedVotes.randomElement(using: &random)
        {
          voteSet.remove(removedVote.replica)
          expectedVotes.removeAll { $0.replica == removedVote.replica }
        } else {
          let vote = randomVote(&random)
          // The protocol normally rejects a replica's second vote, so two thirds of the runs skip
          // second votes.
          if seed % 3 > 0, voteSet.contains(vote.replica) { continue }
          voteSet.append(vote)
          expectedVotes.append(vote)
        }
        var rebuiltSet = VoteSet()
        for vote in expectedVotes { rebuiltSet.append(vote) }
        if Array(voteSet) != expectedVotes || voteSet != rebuiltSet {
          fail("\(expectedVotes.count) votes differ", seed)
        }
        let senderBitmask = expectedVotes.reduce(UInt16(0)) { $0 | 1 << UInt16($1.replica.number) }
        if voteSet.senderMask != senderBitmask { fail("others have voted", seed) }
        if Fingerprint.bits(of: { $0.combine(voteSet) })
          != Fingerprint.bits(of: { $0.combine(expectedVotes) })
        {
          fail("another fingerprint", seed)
        }
        if voteSet.unanimousVote == nil { mixedCount += 1 } else { uniformCount += 1 }
      }
    }
    if Seeds.fromEnvironment == nil {
      #expect(
        uniformCount > Sweep.threshold(1_000) && mixedCount > Sweep.threshold(1_000),
        "\(uniformCount), \(mixedCount)")
    }
  }
}
