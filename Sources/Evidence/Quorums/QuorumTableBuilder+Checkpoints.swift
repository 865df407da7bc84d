internal import PBFT
internal import Simulation

/// Fills in the table cells that show which CHECKPOINTs each replica has received (§4.3).
///
/// The table is about one sequence number, and shows the nearest checkpoint at or above that
/// number.
extension QuorumTableBuilder {
  func fillCheckpointStatus(_ voteStatus: inout VoteStatus, at recipient: Replica) {
    if recipient.lowWatermark >= checkpoint {
      let proof = recipient.stableProof
      guard proof.sequence == checkpoint,
        let vote = proof.checkpoints.first(where: { $0.replica == voteStatus.sender })
      else {
        // Only the CHECKPOINTs in the proof of the last stable checkpoint survive garbage
        // collection.
        voteStatus.state = .discarded
        return
      }
      (voteStatus.digest, voteStatus.state) = (vote.digest, .counts(1))
      return
    }
    let votes = recipient.checkpoints.filter {
      $0.sequence == checkpoint && $0.replica == voteStatus.sender
    }
    let ownDigest = ownCheckpointDigest(of: recipient)
    guard let vote = votes.first(where: { $0.digest == ownDigest }) ?? votes.last else {
      let sender = world.summary(of: voteStatus.sender)
      voteStatus.state = .absent(isSent: sender.lastExecuted >= checkpoint)
      return
    }
    voteStatus.digest = vote.digest
    // A replica must take a checkpoint itself before advancing its low watermark (TOCS 2002, §4.4).
    // Until then, the CHECKPOINTs that it receives do not count.
    voteStatus.state =
      ownDigest == nil
      ? .early
      : vote.digest == ownDigest ? .counts(votes.count { $0.digest == ownDigest }) : .otherDigest
  }

  private func ownCheckpointDigest(of recipient: Replica) -> Digest? {
    recipient.ownCheckpoints.first { $0.sequence == checkpoint }?.digest
  }
}
