internal import PBFT

/// Ways for a Byzantine replica to falsify a MAC-authenticated VIEW-CHANGE.
///
/// The message lists the sender's checkpoints (C), prepared requests (P) and pre-prepared requests
/// (Q) without proof.
extension Claims {
  /// Returns a copy with new prepared entries (*P*) or new pre-prepared entries (*Q*).
  func with(prepared: [Entry]? = nil, prePrepared: [Entry]? = nil) -> Claims {
    Claims(
      low: low, checkpoints: checkpoints, prepared: prepared ?? self.prepared,
      prePrepared: prePrepared ?? self.prePrepared)
  }

  /// A copy that keeps the stable checkpoint, but omits later checkpoints and all prepared and
  /// pre-prepared requests.
  var withOnlyStableCheckpoint: Claims {
    Claims(
      low: low, checkpoints: checkpoints.filter { $0.sequence == low }, prepared: [],
      prePrepared: [])
  }

  /// Returns a copy whose only checkpoint is a stable one at `n`.
  ///
  /// The copy omits the prepared and pre-prepared requests up to `n`.
  func withStableCheckpoint(at n: SequenceNumber, _ digest: Digest) -> Claims {
    Claims(
      low: n, checkpoints: [Entry(n, digest)], prepared: prepared.filter { $0.sequence > n },
      prePrepared: prePrepared.filter { $0.sequence > n })
  }
}

extension ViewChange {
  /// Returns a copy of this VIEW-CHANGE that reports the checkpoints and requests in `claims`
  /// instead of its own.
  func replacingClaims(_ claims: Claims, by signer: Signer) -> ViewChange {
    ViewChange(view: view, claims: claims, replica: replica, by: signer)
  }
}

extension Claims.Entry: ViewChangeElement {
  var entryID: ViewChangeSet.Entry { .number(sequence) }

  /// Returns a copy of the entry with a new view, sequence number or digest, as `change` specifies.
  ///
  /// Any other kind of `change` is ignored. The signing key is unused, because an entry has no MAC
  /// of its own.
  func altered(_ change: Message.Change?, by key: Signer) -> Claims.Entry {
    switch change {
    case .view(let alteredView): Claims.Entry(sequence, digest, in: alteredView)
    case .sequence(let alteredSequence): Claims.Entry(alteredSequence, digest, in: view)
    case .digest(let alteredDigest, _): Claims.Entry(sequence, alteredDigest, in: view)
    default: self
    }
  }
}
