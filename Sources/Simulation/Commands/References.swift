public import PBFT

/// A request's name, made of its client and timestamp, such as `alice/3`.
public struct RequestName: Hashable, Sendable, CustomStringConvertible {
  public let client: ClientID
  public let timestamp: Timestamp

  public init(_ client: ClientID, _ timestamp: Timestamp) {
    self.client = client
    self.timestamp = timestamp
  }

  public init(_ request: Request) {
    self.init(request.client, request.timestamp)
  }

  public var description: String { "\(client)/\(timestamp.number)" }
}

/// The name by which a command refers to the digest of a batch.
public enum DigestName: Hashable, Sendable {
  /// `A`, `B`, …: a letter that labels a digest, stored as an index (0 is `A`).
  ///
  /// Digests get their letters in the order in which they are first proposed in this run.
  case letter(Int)
  /// A digest named by the requests in its batch, such as `alice/1` or `alice/1+bob/1`.
  case requests([RequestName])
  /// `null`: the digest of the null request.
  case null
  /// `bogus`: a digest that matches no client request.
  case bogus
}

/// The way in which a command identifies an in-flight message.
public enum MessageReference: Hashable, Sendable {
  /// `#31`: the message with this ID.
  case number(Int)
  /// The oldest message that matches a pattern such as `PREPARE R2>R3 v0 n1` or `COMMIT *>R2`.
  ///
  /// The pattern must name a message kind. Among several matches, the `release` command prefers a
  /// message that the network is holding back, and the `hold` command prefers one that is still
  /// travelling.
  case described(LinkPattern)

  /// Returns a reference such as `PREPARE R2>R3 v0 n1`; a nil view or sequence number matches any.
  public static func described(
    _ kind: Message.Kind, from: Principal, to: Principal, view: View?, sequence: SequenceNumber?
  ) -> MessageReference {
    .described(
      LinkPattern(
        from: from, to: to,
        only: MessageFilter(kind, views: view.map { $0...$0 }, numbers: sequence.map { $0...$0 })))
  }
}
