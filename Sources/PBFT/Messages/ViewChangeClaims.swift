/// A replica's unproven statements about its own log, sent in a VIEW-CHANGE with MACs (Castro and
/// Liskov, TOCS 2002, §4.5).
public struct Claims: Hashable, Sendable {
  /// *h*, the sequence number of the sender's last stable checkpoint.
  public let low: SequenceNumber
  /// *C*, the sender's checkpoints at or above its low watermark h.
  public let checkpoints: [Entry]
  /// *P*, the batch that the sender last prepared at each sequence number.
  public let prepared: [Entry]
  /// *Q*, the batches that the sender has pre-prepared at each sequence number, each with the
  /// latest view in which it did so.
  public let prePrepared: [Entry]

  /// A claim about one batch or checkpoint.
  ///
  /// For a batch, `view` is the view in which it was prepared or pre-prepared. For a checkpoint,
  /// `view` is 0.
  public struct Entry: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let digest: Digest
    public let view: View

    public init(_ sequence: SequenceNumber, _ digest: Digest, in view: View = View(0)) {
      self.sequence = sequence
      self.digest = digest
      self.view = view
    }
  }

  public init(
    low: SequenceNumber, checkpoints: [Entry], prepared: [Entry], prePrepared: [Entry]
  ) {
    self.low = low
    self.checkpoints = checkpoints
    self.prepared = prepared
    self.prePrepared = prePrepared
  }

  func append(to encoder: inout Encoder) {
    encoder.append(low.number)
    for entries in [checkpoints, prepared, prePrepared] {
      encoder.append(entries.count)
      for entry in entries {
        encoder.append(entry.sequence.number)
        encoder.append(entry.digest)
        encoder.append(entry.view.number)
      }
    }
  }
}
