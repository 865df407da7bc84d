internal import PBFT

/// What a Byzantine replica can make of the claims in a VIEW-CHANGE with MACs.
extension Claims {
  /// The same claims with another *P* or *Q*.
  func with(prepared: [Entry]? = nil, prePrepared: [Entry]? = nil) -> Claims {
    Claims(
      low: low, checkpoints: checkpoints, prepared: prepared ?? self.prepared,
      prePrepared: prePrepared ?? self.prePrepared)
  }

  /// Only the stable checkpoint, as if nothing had happened since.
  var withoutProgress: Claims {
    Claims(
      low: low, checkpoints: checkpoints.filter { $0.sequence == low }, prepared: [],
      prePrepared: [])
  }

  /// The same claims from a replica that says that this checkpoint is stable.
  func starting(at n: SequenceNumber, _ digest: Digest) -> Claims {
    Claims(
      low: n, checkpoints: [Entry(n, digest)], prepared: prepared.filter { $0.sequence > n },
      prePrepared: prePrepared.filter { $0.sequence > n })
  }
}

extension ViewChange {
  /// A VIEW-CHANGE for the same view and in the same name, with other claims.
  func claiming(_ claims: Claims, by signer: Signer) -> ViewChange {
    ViewChange(view: view, claims: claims, replica: replica, by: signer)
  }
}

extension Claims.Entry: ViewChangeElement {
  var entry: ViewChangeSet.Entry { .number(sequence) }

  /// A claim has no MAC of its own, so no key is needed.
  func altered(_ change: Message.Change?, by key: Signer) -> Claims.Entry {
    switch change {
    case .view(let other): Claims.Entry(sequence, digest, in: other)
    case .sequence(let other): Claims.Entry(other, digest, in: view)
    case .digest(let other, _): Claims.Entry(sequence, other, in: view)
    default: self
    }
  }
}
