internal import PBFT

/// An adversary whose VIEW-CHANGEs report a fabricated stable checkpoint.
///
/// The adversary claims the first checkpoint after the replica's last executed sequence number. It
/// has no other replica's key, so it signs all CHECKPOINTs in the proof with its own. With MACs, a
/// VIEW-CHANGE lists its checkpoints without proof, so the adversary just lists the false one.
struct InventedCheckpoint: Adversary {
  func replacement(for message: Message, from replica: Replica) -> Message? {
    guard let original = replica.ownViewChange(in: message) else { return nil }
    let interval = replica.settings.checkpointInterval
    let n = SequenceNumber((replica.lastExecuted.number / interval + 1) * interval)
    if let claims = original.claims {
      let falseClaims: Claims = claims.withStableCheckpoint(at: n, BogusState.digest)
      return .viewChange(original.replacingClaims(falseClaims, by: replica.signer))
    }
    let forgedProof = StableProof.forged(
      n, BogusState.digest, from: replica.settings.members.replicas, by: replica.signer)
    return .viewChange(
      ViewChange(
        view: original.view, stable: forgedProof,
        prepared: original.prepared.filter { $0.sequence > n },
        replica: replica.id, by: replica.signer))
  }
}

extension StableProof {
  /// Returns a forged proof with a CHECKPOINT from each claimed sender, all signed with one key.
  static func forged(
    _ n: SequenceNumber, _ digest: Digest, from claimedSenders: [ReplicaID], by key: Signer
  ) -> StableProof {
    StableProof(
      sequence: n, digest: digest,
      checkpoints: claimedSenders.map {
        Checkpoint(sequence: n, digest: digest, replica: $0, by: key)
      })
  }
}
