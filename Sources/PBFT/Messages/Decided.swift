/// ⟨DECIDED, e, n, d, i⟩: in epoch e, replica i has executed the batch with digest d at sequence
/// number n.
///
/// This message is not in the PBFT paper. It implements decision forwarding (Berger, Reiser and
/// Bessani, SRDS 2021).
public struct Decided: Signed {
  public let sequence: SequenceNumber
  public let batch: Batch
  /// The membership epoch (the period between two reconfigurations) in which the batch committed.
  public let epoch: Int
  public let replica: ReplicaID
  public let signature: Signature

  public init(
    sequence: SequenceNumber, batch: Batch, replica: ReplicaID, in epoch: Int = 0, by signer: Signer
  ) {
    self.sequence = sequence
    self.batch = batch
    self.epoch = epoch
    self.replica = replica
    signature = signer.sign(as: .replica(replica), in: epoch) {
      .vote("DECIDED", View(0, in: epoch), sequence, batch.digest, replica)
    }
  }

  public var digest: Digest { batch.digest }
}
