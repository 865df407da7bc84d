extension PrePrepare: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, sequence, digest, replica, signature)
  }
}

extension Prepare: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, sequence, digest, replica, signature)
  }
}

extension Commit: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, sequence, digest, replica, signature)
  }
}

extension Checkpoint: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, digest, replica, signature)
    if epoch > 0 { fingerprint.combine(epoch) }
  }
}

extension Reply: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, timestamp, client, replica, result, signature)
    if kind != .committed || isDigest { fingerprint.combine(Int(kind.rawValue), isDigest, version) }
  }
}

extension PreparedProof: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(prePrepare, prepares)
  }
}

extension StableProof: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, digest, checkpoints)
  }
}

extension ViewChange: Fingerprintable {
  /// Hashes this VIEW-CHANGE into `fingerprint`.
  ///
  /// The digest and signature are enough, because the digest covers the whole content, including
  /// the signers of embedded messages.
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(digest, signature)
  }
}

extension NewView: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, viewChanges, prePrepares, replica, signature)
  }
}

extension MissingMessages: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, hasPrePrepare, Int(prepares), Int(commits))
  }
}

extension Status: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(
      view, isActive, lowWatermark, lastExecuted, missing, timeoutsWithoutProgress, replica,
      signature)
    if let skippedUpTo { fingerprint.combine(skippedUpTo) }
  }
}

extension FetchItem: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .batch(let n, let digest): fingerprint.combine(0, n, digest)
    case .state(let n, let digest): fingerprint.combine(1, n, digest)
    }
  }
}

extension Fetch: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(item, replica, signature)
  }
}

extension DataMessage: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(item, replica, signature)
    switch content {
    case .batch(let batch): fingerprint.combine(0, batch)
    case .state(let snapshot): fingerprint.combine(1, snapshot)
    }
  }
}

extension EpochProof: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(members, service, checkpoints)
  }
}

extension Epoch: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(number, proofs, sender, signature)
  }
}

extension Claims.Entry: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, digest, view)
  }
}

extension ReadRequest: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(request, wantsFullReplies)
  }
}

extension ViewChangeAck: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(view, subject, digest, replica, signature)
  }
}

extension NewKey: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(counter, replica, signature)
  }
}

extension Decided: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(sequence, batch, epoch, replica, signature)
  }
}

extension Message: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    switch self {
    case .request(let message): fingerprint.combine(0, message)
    case .prePrepare(let message, let batch): fingerprint.combine(1, message, batch)
    case .prepare(let message): fingerprint.combine(2, message)
    case .commit(let message): fingerprint.combine(3, message)
    case .reply(let message): fingerprint.combine(4, message)
    case .checkpoint(let message): fingerprint.combine(5, message)
    case .viewChange(let message): fingerprint.combine(6, message)
    case .newView(let message): fingerprint.combine(7, message)
    case .status(let message): fingerprint.combine(8, message)
    case .fetch(let message): fingerprint.combine(9, message)
    case .data(let message): fingerprint.combine(10, message)
    case .epoch(let message): fingerprint.combine(11, message)
    case .benign(let message): fingerprint.combine(12, message)
    case .read(let message): fingerprint.combine(13, message)
    case .viewChangeAck(let message): fingerprint.combine(14, message)
    case .newKey(let message): fingerprint.combine(15, message)
    case .decided(let message): fingerprint.combine(16, message)
    }
  }
}
