/// ⟨VIEW-CHANGE, v + 1, n, C, P, i⟩σi (§4.4).
public struct ViewChange: Signed {
  /// The view that the sender wants to enter: *v + 1*.
  public let view: View
  /// The sender's checkpoint and prepared batches: proved by certificates, or merely stated if MACs
  /// are used.
  public let evidence: Evidence
  public let replica: ReplicaID
  public let signature: Signature
  /// The digest of this message's content.
  ///
  /// The signature of a NEW-VIEW covers this digest in place of the whole VIEW-CHANGE.
  public let digest: Digest

  /// What a VIEW-CHANGE reports about its sender's log, with or without proof.
  public enum Evidence: Hashable, Sendable {
    /// The proof *C* of the last stable checkpoint, and the prepared certificates *P* for later
    /// sequence numbers.
    ///
    /// The certificates are sorted by sequence number.
    case proofs(StableProof, [PreparedProof])
    /// The sender's unproven claims, used with MACs because a MAC proves nothing to a third party.
    case claims(Claims)
  }

  /// *C*, the proof of the sender's last stable checkpoint.
  ///
  /// A message that uses MACs carries no proofs, so the value is then `.initial`.
  public var stableProof: StableProof {
    if case .proofs(let stable, _) = evidence { stable } else { .initial }
  }

  /// *P*, the prepared certificates, or empty if the message uses MACs and so carries no proofs.
  public var prepared: [PreparedProof] {
    if case .proofs(_, let prepared) = evidence { prepared } else { [] }
  }

  /// The sets that the sender reports without proof when MACs are used; otherwise nil.
  ///
  /// They are *P* (prepared requests), *Q* (pre-prepared requests) and *C* (checkpoints).
  public var claims: Claims? {
    if case .claims(let claims) = evidence { claims } else { nil }
  }

  /// *h*, the sequence number that the sender reports for its last stable checkpoint.
  public var lowWatermark: SequenceNumber { claims?.low ?? stableProof.sequence }

  /// Creates a VIEW-CHANGE that describes the sender's log without proofs, for use with MACs.
  public init(view: View, claims: Claims, replica: ReplicaID, by signer: Signer) {
    self.init(view: view, on: .claims(claims), replica: replica, by: signer)
  }

  public init(
    view: View, stable: StableProof, prepared: [PreparedProof], replica: ReplicaID,
    by signer: Signer
  ) {
    self.init(view: view, on: .proofs(stable, prepared), replica: replica, by: signer)
  }

  private init(view: View, on evidence: Evidence, replica: ReplicaID, by signer: Signer) {
    self.view = view
    self.evidence = evidence
    self.replica = replica
    let content: Encoder = Self.signedContent(view, evidence, replica)
    digest = Digest(of: content)
    signature = signer.sign(as: .replica(replica), in: view.epoch) { content }
  }

  /// The bytes that are digested and signed.
  static func signedContent(_ view: View, _ evidence: Evidence, _ replica: ReplicaID) -> Encoder {
    var encoder: Encoder
    switch evidence {
    case .claims(let claims):
      encoder = Encoder(tag: "VIEW-CHANGE claims")
      encoder.append(view.number)
      claims.append(to: &encoder)
    case .proofs(let stable, let prepared):
      encoder = Encoder(tag: "VIEW-CHANGE")
      encoder.append(view.number)
      stable.append(to: &encoder)
      encoder.append(prepared.count)
      for proof in prepared { proof.append(to: &encoder) }
    }
    encoder.append(replica.index)
    return encoder
  }
}

extension StableProof {
  fileprivate func append(to encoder: inout Encoder) {
    encoder.append(sequence.number)
    if let digest { encoder.append(digest) }
    encoder.append(checkpoints.count)
    for checkpoint in checkpoints {
      encoder.append(each: checkpoint.replica.index, checkpoint.sequence.number)
      encoder.append(checkpoint.digest)
      encoder.append(checkpoint.signature.signedBy)
    }
  }
}

extension PreparedProof {
  fileprivate func append(to encoder: inout Encoder) {
    let prePrepareAsVote = Vote(
      view: view, sequence: sequence, digest: digest, replica: prePrepare.replica,
      signature: prePrepare.signature)
    prePrepareAsVote.append(to: &encoder)
    encoder.append(prepares.count)
    for prepare in prepares { prepare.vote.append(to: &encoder) }
  }
}

extension Vote {
  fileprivate func append(to encoder: inout Encoder) {
    encoder.append(each: view.number, sequence.number)
    encoder.append(digest)
    encoder.append(replica.index)
    encoder.append(signature.signedBy)
  }
}
