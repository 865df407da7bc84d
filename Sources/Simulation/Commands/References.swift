public import PBFT

/// A request by name: `alice/3`.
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

/// The digest of a batch, as a person names it.
public enum DigestName: Hashable, Sendable {
  /// `A`, `B`, …: the digests in order of their first PRE-PREPARE in this run, counted from zero.
  case letter(Int)
  /// `alice/1`, or `alice/1+bob/1` for a batch.
  case requests([RequestName])
  /// `null`
  case null
  /// `bogus`: a digest of nothing that anybody asked for.
  case bogus
}

/// A message copy on its way, as a person names it.
public enum MessageReference: Hashable, Sendable {
  /// `#31`
  case number(Int)
  /// `PREPARE R2>R3 v0 n1`, `COMMIT *>R2`: the oldest copy that fits.
  ///
  /// The pattern names a kind of message.
  case described(LinkPattern)

  /// `PREPARE R2>R3 v0 n1`; what is nil fits all.
  public static func described(
    _ kind: Message.Kind, from: Principal, to: Principal, view: View?, sequence: SequenceNumber?
  ) -> MessageReference {
    .described(
      LinkPattern(
        from: from, to: to,
        only: MessageFilter(kind, views: view.map { $0...$0 }, numbers: sequence.map { $0...$0 })))
  }
}
