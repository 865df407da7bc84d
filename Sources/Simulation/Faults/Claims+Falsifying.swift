internal import PBFT

/// Ways for a Byzantine replica to falsify the sets C, P and Q, which a MAC-authenticated
/// VIEW-CHANGE reports without proof.
extension Claims {
  /// Returns a copy with new prepared entries (*P*) or new pre-prepared entries (*Q*).
  func with(prepared: [Entry]? = nil, prePrepared: [Entry]? = nil) -> Claims {
    Claims(
      low: low, checkpoints: checkpoints, prepared: prepared ?? self.prepared,
      prePrepared: prePrepared ?? self.prePrepared)
  }

  /// A copy that reports only the stable checkpoint, and hides all later checkpoints and all
  /// entries of P and Q.
  var withOnlyStableCheckpoint: Claims {
    Claims(
      low: low, checkpoints: checkpoints.filter { $0.sequence == low }, prepared: [],
      prePrepared: [])
  }

  /// Returns a copy that reports checkpoint `n` as stable, and omits the entries of P and Q up to
  /// `n`.
  func withStableCheckpoint(at n: SequenceNumber, _ digest: Digest) -> Claims {
    Claims(
      low: n, checkpoints: [Entry(n, digest)], prepared: prepared.filter { $0.sequence > n },
      prePrepared: prePrepared.filter { $0.sequence > n })
  }
}

extension ViewChange {
  /// Returns a VIEW-CHANGE with the same view and sender that reports different sets C, P and Q.
  func replacingClaims(_ claims: Claims, by signer: Signer) -> ViewChange {
    ViewChange(view: view, claims: claims, replica: replica, by: signer)
  }
}

extension Claims.Entry: ViewChangeElement {
  var entryID: ViewChangeSet.Entry { .number(sequence) }

  /// Returns a copy of the entry with its view, sequence number or digest changed; other changes
  /// have no effect.
  ///
  /// The signing key is unused, because an entry has no MAC of its own.
  func altered(_ change: Message.Change?, by key: Signer) -> Claims.Entry {
    switch change {
    case .view(let alteredView): Claims.Entry(sequence, digest, in: alteredView)
    case .sequence(let alteredSequence): Claims.Entry(alteredSequence, digest, in: view)
    case .digest(let alteredDigest, _): Claims.Entry(sequence, alteredDigest, in: view)
    default: self
    }
  }
}
