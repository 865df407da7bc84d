/// Encodes messages as the bytes over which their signatures are computed.
extension Encoder {
  static func reply(
    _ view: View, _ timestamp: Timestamp, _ client: ClientID, _ replica: ReplicaID,
    _ result: String, _ kind: Reply.Kind, _ isDigest: Bool, _ version: SequenceNumber
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "REPLY")
    encoder.append(each: view.number, timestamp.number, client.index, replica.index)
    encoder.append(result)
    if kind != .committed || isDigest {
      encoder.append(each: Int(kind.rawValue), isDigest ? 1 : 0, version.number)
    }
    return encoder
  }

  static func viewChangeAck(
    _ view: View, _ viewChangeSender: ReplicaID, _ digest: Digest, _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "VIEW-CHANGE-ACK")
    encoder.append(each: view.number, viewChangeSender.index)
    encoder.append(digest)
    encoder.append(replica.index)
    return encoder
  }

  static func newKey(_ counter: Int, _ replica: ReplicaID) -> Encoder {
    var encoder: Encoder = Encoder(tag: "NEW-KEY")
    encoder.append(each: counter, replica.index)
    return encoder
  }

  static func newView(
    _ view: View, _ viewChanges: [ViewChange], _ prePrepares: [PrePrepare], _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "NEW-VIEW")
    encoder.append(each: view.number, viewChanges.count)
    for viewChange in viewChanges {
      encoder.append(viewChange.replica.index)
      encoder.append(viewChange.digest)
    }
    encoder.append(prePrepares.count)
    for prePrepare in prePrepares {
      encoder.append(each: prePrepare.view.number, prePrepare.sequence.number)
      encoder.append(prePrepare.digest)
      encoder.append(prePrepare.signature.signedBy)
    }
    encoder.append(replica.index)
    return encoder
  }

  static func status(
    _ view: View, _ isActive: Bool, _ lowWatermark: SequenceNumber, _ lastExecuted: SequenceNumber,
    _ missing: [MissingMessages], _ periodsWithoutProgress: Int, _ skippedUpTo: SequenceNumber?,
    _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "STATUS")
    encoder.append(
      each: view.number, isActive ? 1 : 0, lowWatermark.number, lastExecuted.number, missing.count)
    for entry in missing {
      encoder.append(
        each: entry.sequence.number, entry.hasPrePrepare ? 1 : 0, Int(entry.prepares),
        Int(entry.commits))
    }
    encoder.append(each: periodsWithoutProgress, replica.index)
    if let skippedUpTo { encoder.append(each: skippedUpTo.number) }
    return encoder
  }

  static func epoch(_ epochNumber: Int, _ proofs: [EpochProof], _ sender: Principal) -> Encoder {
    var encoder: Encoder = Encoder(tag: "EPOCH")
    encoder.append(epochNumber)
    // Each proof of a membership change carries its own signatures, so it is enough to sign the
    // proof's state digest.
    for proof in proofs { encoder.append(proof.service) }
    encoder.append(sender)
    return encoder
  }

  /// Encodes a message of the form ⟨tag, v, n, d, i⟩.
  ///
  /// The tag prevents a PREPARE's signature from being valid for a COMMIT.
  static func vote(
    _ tag: String, _ view: View, _ sequence: SequenceNumber, _ digest: Digest,
    _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: tag)
    encoder.append(each: view.number, sequence.number)
    encoder.append(digest)
    encoder.append(replica.index)
    return encoder
  }

  /// Encodes a FETCH message or the DATA message that answers it.
  static func fetchOrDataMessage(_ tag: String, _ item: FetchItem, _ replica: ReplicaID) -> Encoder
  {
    var encoder: Encoder = Encoder(tag: tag)
    switch item {
    case .batch: encoder.append("batch")
    case .state: encoder.append("state")
    }
    encoder.append(item.sequence.number)
    encoder.append(item.digest)
    encoder.append(replica.index)
    return encoder
  }
}
