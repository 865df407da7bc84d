/// *P_m*: proof that a batch prepared at a replica: its PRE-PREPARE without the requests, and 2f
/// matching PREPAREs of different backups (§4.4).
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

/// *C*: proof that a checkpoint is stable: 2f + 1 matching CHECKPOINTs of different replicas
/// (§4.3).
///
/// The start of everything, n = 0, needs none.
public struct StableProof: Hashable, Sendable {
  public let sequence: SequenceNumber
  /// The digest of the state; nil for n = 0.
  public let digest: Digest?
  public let checkpoints: [Checkpoint]

  public static let start = StableProof(sequence: .zero, digest: nil, checkpoints: [])

  public init(sequence: SequenceNumber, digest: Digest?, checkpoints: [Checkpoint]) {
    self.sequence = sequence
    self.digest = digest
    self.checkpoints = checkpoints
  }
}

extension StableProof {
  /// The same proof with only what proves it: of each replica the first CHECKPOINT that matches.
  func withoutPadding(by members: Membership, for receiver: ReplicaID) -> StableProof {
    var proving: [Checkpoint] = []
    for one in checkpoints
    where one.sequence == sequence && one.digest == digest && one.isAuthentic(for: receiver)
      && one.isVote(of: members)
      && !proving.contains(where: { $0.replica == one.replica })
    {
      proving.append(one)
    }
    return StableProof(sequence: sequence, digest: digest, checkpoints: proving)
  }
}

/// ⟨NEW-VIEW, v + 1, V, O⟩σp: the new primary shows why what it proposes again is right (§4.4).
public struct NewView: Signed {
  public let view: View
  /// *V*: the 2f + 1 VIEW-CHANGEs it has collected, its own included.
  public let viewChanges: [ViewChange]
  /// *O*: a PRE-PREPARE for each n between min-s and max-s.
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
