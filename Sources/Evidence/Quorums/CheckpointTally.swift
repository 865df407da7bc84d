package import PBFT
package import Simulation

/// A count of the CHECKPOINT messages that a replica holds for one sequence number (§4.3).
package struct CheckpointTally: Hashable, Sendable {
  package let sequence: SequenceNumber
  /// The number of matching CHECKPOINTs, and the number needed to make the checkpoint stable.
  ///
  /// A CHECKPOINT matches if it has the replica's own state digest or, if the replica has none yet,
  /// the most common digest.
  package let tally: QuorumTally
  /// The number of CHECKPOINTs that `tally` does not count because their digest does not match.
  package let conflictingCount: Int
  /// Whether the replica has taken this checkpoint itself.
  ///
  /// The replica must take the checkpoint before advancing its low watermark (Castro and Liskov,
  /// TOCS 2002, §4.4).
  package let hasOwnCheckpoint: Bool
}

extension World {
  /// Counts the CHECKPOINTs that a replica holds for sequence number `n`, which is above its low
  /// watermark.
  package func checkpointTally(of n: SequenceNumber, at replica: Replica) -> CheckpointTally {
    let votes = replica.checkpoints.filter { $0.sequence == n }
    func voteCount(for digest: Digest) -> Int { votes.count { $0.digest == digest } }
    let ownDigest = replica.ownCheckpoints.first { $0.sequence == n }?.digest
    let highestCount = votes.map { voteCount(for: $0.digest) }.max() ?? 0
    let digest = ownDigest ?? votes.first { voteCount(for: $0.digest) == highestCount }?.digest
    let matchingCount = digest.map(voteCount) ?? 0
    return CheckpointTally(
      sequence: n,
      tally: QuorumTally(
        have: matchingCount, need: settings(at: n).voteThresholds.stableCheckpoint),
      conflictingCount: votes.count - matchingCount, hasOwnCheckpoint: ownDigest != nil)
  }

  /// Counts the votes for the next checkpoint above the replica's low watermark.
  ///
  /// Checkpoints without votes are skipped. Returns nil if none has a vote.
  package func nextCheckpointTally(at replica: Replica) -> CheckpointTally? {
    replica.checkpoints.map(\.sequence).filter { $0 > replica.lowWatermark }.min().map {
      checkpointTally(of: $0, at: replica)
    }
  }
}
