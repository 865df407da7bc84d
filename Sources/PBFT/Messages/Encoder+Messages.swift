/// The bytes of each message that its sender signs.
extension Encoder {
  static func reply(
    _ view: View, _ timestamp: Timestamp, _ client: ClientID, _ replica: ReplicaID,
    _ result: String, _ kind: Reply.Kind, _ isDigest: Bool, _ version: SequenceNumber
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "REPLY")
    encoder.append(view.number)
    encoder.append(timestamp.number)
    encoder.append(client.index)
    encoder.append(replica.index)
    encoder.append(result)
    if kind != .committed || isDigest {
      encoder.append(Int(kind.rawValue))
      encoder.append(isDigest ? 1 : 0)
      encoder.append(version.number)
    }
    return encoder
  }

  static func viewChangeAck(
    _ view: View, _ subject: ReplicaID, _ digest: Digest, _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "VIEW-CHANGE-ACK")
    encoder.append(view.number)
    encoder.append(subject.index)
    encoder.append(digest)
    encoder.append(replica.index)
    return encoder
  }

  static func newKey(_ counter: Int, _ replica: ReplicaID) -> Encoder {
    var encoder: Encoder = Encoder(tag: "NEW-KEY")
    encoder.append(counter)
    encoder.append(replica.index)
    return encoder
  }

  static func newView(
    _ view: View, _ viewChanges: [ViewChange], _ prePrepares: [PrePrepare], _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "NEW-VIEW")
    encoder.append(view.number)
    encoder.append(viewChanges.count)
    for viewChange in viewChanges {
      encoder.append(viewChange.replica.index)
      encoder.append(viewChange.digest)
    }
    encoder.append(prePrepares.count)
    for prePrepare in prePrepares {
      encoder.append(prePrepare.view.number)
      encoder.append(prePrepare.sequence.number)
      encoder.append(prePrepare.digest)
      encoder.append(prePrepare.signature.signedBy)
    }
    encoder.append(replica.index)
    return encoder
  }

  static func status(
    _ view: View, _ isActive: Bool, _ lowWatermark: SequenceNumber, _ lastExecuted: SequenceNumber,
    _ lacks: [MissingMessages], _ periods: Int, _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: "STATUS")
    encoder.append(view.number)
    encoder.append(isActive ? 1 : 0)
    encoder.append(lowWatermark.number)
    encoder.append(lastExecuted.number)
    encoder.append(lacks.count)
    for lack in lacks {
      encoder.append(lack.sequence.number)
      encoder.append(lack.hasPrePrepare ? 1 : 0)
      encoder.append(Int(lack.prepares))
      encoder.append(Int(lack.commits))
    }
    encoder.append(periods)
    encoder.append(replica.index)
    return encoder
  }

  static func epoch(_ number: Int, _ proofs: [EpochProof], _ sender: Principal) -> Encoder {
    var encoder: Encoder = Encoder(tag: "EPOCH")
    encoder.append(number)
    // What the proofs say is signed by others: here is only which they are.
    for proof in proofs { encoder.append(proof.service) }
    encoder.append(sender)
    return encoder
  }

  /// The bytes of the messages of the three phases.
  ///
  /// The tag keeps a PREPARE from being a COMMIT.
  static func vote(
    _ tag: String, _ view: View, _ sequence: SequenceNumber, _ digest: Digest,
    _ replica: ReplicaID
  ) -> Encoder {
    var encoder: Encoder = Encoder(tag: tag)
    encoder.append(view.number)
    encoder.append(sequence.number)
    encoder.append(digest)
    encoder.append(replica.index)
    return encoder
  }

  static func item(_ tag: String, _ item: FetchItem, _ replica: ReplicaID) -> Encoder {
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
