/// ⟨VIEW-CHANGE, v + 1, n, C, P, i⟩σi (§4.4).
public struct ViewChange: Signed {
  /// The view that its sender wants to enter: *v + 1*.
  public let view: View
  /// What it rests on.
  public let evidence: Evidence
  public let replica: ReplicaID
  public let signature: Signature
  /// Digest of its content; names it in a NEW-VIEW's signature.
  public let digest: Digest

  /// What a VIEW-CHANGE rests on.
  public enum Evidence: Hashable, Sendable {
    /// What others have signed: the proof *C* of the last stable checkpoint, and *P*, a proof for each n above it that
    /// prepared at the sender, by n.
    case proofs(StableProof, [PreparedProof])
    /// Its word alone, where messages are authenticated for each receiver apart and prove nothing to others.
    case claims(Claims)
  }

  /// The proof of the sender's last stable checkpoint; that of the start where it only claims one.
  public var stable: StableProof {
    if case .proofs(let stable, _) = evidence { stable } else { .start }
  }

  /// *P*; nothing where it only claims.
  public var prepared: [PreparedProof] {
    if case .proofs(_, let prepared) = evidence { prepared } else { [] }
  }

  /// *P*, *Q* and *C* where it only claims; otherwise nil.
  public var claims: Claims? {
    if case .claims(let claims) = evidence { claims } else { nil }
  }

  /// *h*, the sender's last stable checkpoint, whether proved or claimed.
  public var low: SequenceNumber { claims?.low ?? stable.sequence }

  /// A VIEW-CHANGE that only claims.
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
    let content: Encoder = Self.content(view, evidence, replica)
    digest = Digest(of: content)
    signature = signer.sign(as: .replica(replica), in: view.epoch) { content }
  }

  /// The bytes that are digested and signed.
  static func content(_ view: View, _ evidence: Evidence, _ replica: ReplicaID) -> Encoder {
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
    let proposal = Vote(
      view: view, sequence: sequence, digest: digest, replica: prePrepare.replica,
      signature: prePrepare.signature)
    proposal.append(to: &encoder)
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
