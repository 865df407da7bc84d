/// ⟨REPLY, v, t, c, i, r⟩σi: the result of a request, and the replying replica's current view
/// (§4.1).
public struct Reply: Signed {
  /// The kind of execution that a reply reports (§5.1).
  public enum Kind: UInt8, Hashable, Sendable {
    /// The request has committed at the sender.
    case committed
    /// The request has prepared but not yet committed, so its execution may be rolled back.
    case tentative
    /// The sender answered a read-only request without ordering it.
    case read
  }

  public let view: View
  public let timestamp: Timestamp
  public let client: ClientID
  public let replica: ReplicaID
  public let kind: Kind
  /// Whether ``result`` holds only the result's digest, in hexadecimal (§5.1).
  public let isDigest: Bool
  public let signature: Signature
  public let result: String
  /// The version of the value that a read-only request returned.
  ///
  /// This is the sequence number of the last write to that value, or of the last checkpoint if that
  /// is later.
  ///
  /// Read-only replies match only if their versions are equal. Suppose that a value changes from A
  /// to B and back to A. Without versions, replies with the old A and the new A could form a
  /// quorum, although a later read could still return B.
  public let version: SequenceNumber

  public init(
    view: View, timestamp: Timestamp, client: ClientID, replica: ReplicaID, result: String,
    by signer: Signer
  ) {
    self.init(
      .committed, view: view, timestamp: timestamp, client: client, replica: replica,
      result: result, by: signer)
  }

  public init(
    _ kind: Kind, view: View, timestamp: Timestamp, client: ClientID, replica: ReplicaID,
    result: String, isDigest: Bool = false, version: SequenceNumber = .zero, by signer: Signer
  ) {
    self.view = view
    self.timestamp = timestamp
    self.client = client
    self.replica = replica
    self.kind = kind
    self.isDigest = isDigest
    self.result = result
    self.version = version
    signature = signer.sign(as: .replica(replica), in: view.epoch, for: client) {
      .reply(view, timestamp, client, replica, result, kind, isDigest, version)
    }
  }

  /// Returns the hexadecimal digest that a digest reply carries instead of `result`.
  public static func digest(of result: String) -> String {
    var encoder: Encoder = Encoder(tag: "result")
    encoder.append(result)
    return Digest(of: encoder).description
  }

  /// Whether two replies report the same result, in full or as a digest.
  public func hasSameResult(as other: Reply) -> Bool {
    if isDigest == other.isDigest { return result == other.result }
    return isDigest ? result == Self.digest(of: other.result) : other.hasSameResult(as: self)
  }
}
