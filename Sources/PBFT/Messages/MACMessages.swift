/// ⟨VIEW-CHANGE-ACK, v, i, j, d⟩: replica i holds the VIEW-CHANGE of replica j with digest d (TOCS 2002, §4.5).
///
/// A MAC convinces only its receiver, so acknowledgements take the place of j's signature.
public struct ViewChangeAck: Signed {
  public let view: View
  /// The replica *j*, whose VIEW-CHANGE is acknowledged.
  public let subject: ReplicaID
  public let digest: Digest
  public let replica: ReplicaID
  public let signature: Signature

  public init(view: View, subject: ReplicaID, digest: Digest, replica: ReplicaID, by signer: Signer)
  {
    self.view = view
    self.subject = subject
    self.digest = digest
    self.replica = replica
    signature = signer.sign(as: .replica(replica), in: view.epoch) {
      .viewChangeAck(view, subject, digest, replica)
    }
  }
}

/// ⟨NEW-KEY, i, t⟩σi: replica i has new keys for the messages that others send to it (TOCS 2002, §5.2.2).
///
/// It is always signed. The simulation derives the keys from the counter, so the message omits them.
public struct NewKey: Signed {
  /// The counter *t*, which increases with each NEW-KEY so that an old NEW-KEY cannot be replayed.
  public let counter: Int
  public let replica: ReplicaID
  public let signature: Signature

  public init(counter: Int, replica: ReplicaID, by signer: Signer) {
    self.counter = counter
    self.replica = replica
    signature = signer.usingSignatures.sign(as: .replica(replica), in: nil) {
      .newKey(counter, replica)
    }
  }
}
