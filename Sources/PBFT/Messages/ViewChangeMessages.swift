/// *P_m*, a prepared certificate: a PRE-PREPARE without its requests, and 2f matching PREPAREs from
/// different backups (§4.4).
public struct PreparedProof: Hashable, Sendable {
  public let prePrepare: PrePrepare
  public let prepares: [Prepare]

  public init(prePrepare: PrePrepare, prepares: [Prepare]) {
    self.prePrepare = prePrepare
    self.prepares = prepares
  }

  public var view: View { prePrepare.view }
  public var sequence: SequenceNumber { prePrepare.sequence }
  public var digest: Digest { prePrepare.digest }
}

/// *C*, the proof of a stable checkpoint: 2f + 1 matching CHECKPOINTs from different replicas
/// (§4.3).
///
/// The initial state at n = 0 needs no CHECKPOINTs.
public struct StableProof: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The digest of the state; nil for the initial state, at sequence number 0.
  public let digest: Digest?
  public let checkpoints: [Checkpoint]

  public static let initial = StableProof(sequence: .zero, digest: nil, checkpoints: [])

  public init(sequence: SequenceNumber, digest: Digest?, checkpoints: [Checkpoint]) {
    self.sequence = sequence
    self.digest = digest
    self.checkpoints = checkpoints
  }
}

extension StableProof {
  /// Returns a copy that keeps only the first valid, matching CHECKPOINT from each member.
  func keepingValidCheckpoints(from members: Membership, for receiver: ReplicaID) -> StableProof {
    var validCheckpoints: [Checkpoint] = []
    for checkpoint in checkpoints
    where checkpoint.sequence == sequence && checkpoint.digest == digest
      && checkpoint.isAuthentic(for: receiver)
      && checkpoint.isFromMember(of: members)
      && !validCheckpoints.contains(where: { $0.replica == checkpoint.replica })
    {
      validCheckpoints.append(checkpoint)
    }
    return StableProof(sequence: sequence, digest: digest, checkpoints: validCheckpoints)
  }
}

/// ⟨NEW-VIEW, v + 1, V, O⟩σp: the new primary's re-proposals O, justified by the VIEW-CHANGEs in V
/// (§4.4).
public struct NewView: Signed {
  public let view: View
  /// *V*: the VIEW-CHANGEs that the new primary has collected, normally 2f + 1 including its own.
  ///
  /// With MACs, there may be more.
  public let viewChanges: [ViewChange]
  /// *O*: a PRE-PREPARE for each sequence number above min-s, up to and including max-s.
  public let prePrepares: [PrePrepare]
  public let replica: ReplicaID
  public let signature: Signature

  public init(
    view: View, viewChanges: [ViewChange], prePrepares: [PrePrepare], replica: ReplicaID,
    by signer: Signer
  ) {
    self.view = view
    self.viewChanges = viewChanges
    self.prePrepares = prePrepares
    self.replica = replica
    signature = signer.sign(as: .replica(replica), in: view.epoch) {
      .newView(view, viewChanges, prePrepares, replica)
    }
  }
}
