/// ⟨PRE-PREPARE, v, n, d⟩σp: the primary assigns a sequence number to a batch (§4.2).
///
/// The batch is piggybacked and not covered by the signature, so certificates need only its digest.
public struct PrePrepare: Signed {
  public let view: View
  public let sequence: SequenceNumber
  public let digest: Digest
  /// The claimed sender.
  public let replica: ReplicaID
  public let signature: Signature

  public init(
    view: View, sequence: SequenceNumber, digest: Digest, replica: ReplicaID, by signer: Signer
  ) {
    self.view = view
    self.sequence = sequence
    self.digest = digest
    self.replica = replica
    signature = signer.sign(as: .replica(replica), in: view.epoch) {
      Encoder.vote("PRE-PREPARE", view, sequence, digest, replica)
    }
  }
}

/// ⟨PREPARE, v, n, d, i⟩σi: a backup has accepted the PRE-PREPARE (§4.2).
public struct Prepare: Signed {
  public let view: View
  public let sequence: SequenceNumber
  public let digest: Digest
  public let replica: ReplicaID
  public let signature: Signature

  public init(
    view: View, sequence: SequenceNumber, digest: Digest, replica: ReplicaID, by signer: Signer
  ) {
    self.view = view
    self.sequence = sequence
    self.digest = digest
    self.replica = replica
    signature = signer.sign(as: .replica(replica), in: view.epoch) {
      Encoder.vote("PREPARE", view, sequence, digest, replica)
    }
  }

  /// Rebuilds a PREPARE from a vote stored in the log.
  init(_ vote: Vote) {
    (view, sequence, digest) = (vote.view, vote.sequence, vote.digest)
    (replica, signature) = (vote.replica, vote.signature)
  }

  /// The PREPARE in the form that the log stores.
  @inline(__always)
  var vote: Vote {
    Vote(
      view: view, sequence: sequence, digest: digest, replica: replica, signature: signature)
  }
}

/// ⟨COMMIT, v, n, d, i⟩σi: the request is prepared at replica i (§4.2).
public struct Commit: Signed {
  public let view: View
  public let sequence: SequenceNumber
  public let digest: Digest
  public let replica: ReplicaID
  public let signature: Signature

  public init(
    view: View, sequence: SequenceNumber, digest: Digest, replica: ReplicaID, by signer: Signer
  ) {
    self.view = view
    self.sequence = sequence
    self.digest = digest
    self.replica = replica
    signature = signer.sign(as: .replica(replica), in: view.epoch) {
      Encoder.vote("COMMIT", view, sequence, digest, replica)
    }
  }

  /// Rebuilds a COMMIT from a vote stored in the log.
  init(_ vote: Vote) {
    (view, sequence, digest) = (vote.view, vote.sequence, vote.digest)
    (replica, signature) = (vote.replica, vote.signature)
  }

  /// The COMMIT in the form that the log stores.
  @inline(__always)
  var vote: Vote {
    Vote(
      view: view, sequence: sequence, digest: digest, replica: replica, signature: signature)
  }
}

/// ⟨CHECKPOINT, n, d, i⟩σi: replica i's state has digest d after executing sequence number n
/// (§4.3).
public struct Checkpoint: Signed {
  public let sequence: SequenceNumber
  public let digest: Digest
  public let replica: ReplicaID
  /// The membership epoch to which the checkpoint's sequence number belongs.
  public let epoch: Int
  public let signature: Signature

  public init(
    sequence: SequenceNumber, digest: Digest, replica: ReplicaID, in epoch: Int = 0,
    by signer: Signer
  ) {
    self.sequence = sequence
    self.digest = digest
    self.replica = replica
    self.epoch = epoch
    signature = signer.sign(as: .replica(replica), in: epoch) {
      Encoder.vote("CHECKPOINT", View(0, in: epoch), sequence, digest, replica)
    }
  }
}

extension Checkpoint {
  /// Returns whether the claimed sender is one of `members`, and the CHECKPOINT has the same epoch
  /// as `members`.
  package func isFromMember(of members: Membership) -> Bool {
    epoch == members.epoch && members.contains(replica)
  }
}
