/// ⟨REQUEST, o, t, c⟩σc: an operation that a client wants executed (§4.1).
///
/// A request is displayed as client and timestamp: `alice/3`. Its storage is immutable and shared
/// by all messages that contain it.
public struct Request: Hashable, Sendable, CustomStringConvertible {
  @usableFromInline final class Content: Sendable {
    let operation: Operation
    @usableFromInline let timestamp: Timestamp
    @usableFromInline let client: ClientID
    let signature: Signature
    let digest: Digest

    init(
      _ operation: Operation, _ timestamp: Timestamp, _ client: ClientID, _ signature: Signature,
      _ digest: Digest
    ) {
      self.operation = operation
      self.timestamp = timestamp
      self.client = client
      self.signature = signature
      self.digest = digest
    }
  }

  @usableFromInline let content: Content

  public var operation: Operation { content.operation }
  @inlinable public var timestamp: Timestamp { content.timestamp }
  @inlinable public var client: ClientID { content.client }
  public var signature: Signature { content.signature }
  /// The request's digest, D(o, t, c).
  public var digest: Digest { content.digest }

  public init(
    _ operation: Operation, timestamp: Timestamp, client: ClientID, by signer: Signer
  ) {
    let encodedContent = Self.signedContent(operation, timestamp, client)
    content = Content(
      operation, timestamp, client, signer.sign(as: .client(client), in: nil) { encodedContent },
      Digest(of: encodedContent))
  }

  /// The canonical bytes that are digested and signed.
  public static func signedContent(
    _ operation: Operation, _ timestamp: Timestamp, _ client: ClientID
  ) -> Encoder {
    var encoder = Encoder(tag: "REQUEST")
    encoder.append(operation.description)
    encoder.append(timestamp.number)
    encoder.append(client.index)
    return encoder
  }

  /// Whether the request was signed by the client that it names.
  public var isFromClaimedSender: Bool { signature.signedBy == .client(client) }

  /// Returns whether `receiver` can verify that the request comes from the client that it names
  /// (§4.1).
  public func isAuthentic(for receiver: ReplicaID) -> Bool {
    isFromClaimedSender && signature.isVerifiable(by: receiver)
  }

  public var description: String { "\(client)/\(timestamp.number)" }

  // Equal digests imply equal content, so the slower comparison of operations is unnecessary.
  public static func == (lhs: Self, rhs: Self) -> Bool {
    lhs.content === rhs.content
      || lhs.digest == rhs.digest && lhs.signature == rhs.signature
  }
  public func hash(into hasher: inout Hasher) { hasher.combine(digest.firstWord) }
}

/// The requests *m* that share one sequence number, in execution order.
///
/// The digest is computed when the batch is created, so checking *d = D(m)* takes only a
/// comparison.
public struct Batch: Hashable, Sendable {
  /// The batch's storage, shared by all messages and log slots that hold the batch.
  @usableFromInline final class Content: Sendable {
    @usableFromInline let requests: [Request]
    @usableFromInline let digest: Digest
    // The primary's clock reading, in milliseconds.
    @usableFromInline let clock: Int?

    init(_ requests: [Request], _ clock: Int?) {
      var encoder = Encoder(tag: "BATCH")
      encoder.append(requests.count)
      for request in requests { encoder.append(request.digest) }
      if let clock { encoder.append(clock) }
      (self.requests, self.clock, digest) = (requests, clock, Digest(of: encoder))
    }
  }

  @usableFromInline let content: Content

  @inlinable public var requests: [Request] { content.requests }
  /// The batch's digest D(m), computed over the digests of its requests and any clock reading.
  @inlinable public var digest: Digest { content.digest }
  /// The primary's clock reading for this batch, in milliseconds; nil unless the cluster is
  /// configured to timestamp batches.
  @inlinable public var clock: Int? { content.clock }

  public init(_ requests: [Request], clock: Int? = nil) { content = Content(requests, clock) }

  /// The null request, which is ordered like any other request but executes as a no-op (§4.4).
  public static let null = Batch([])

  public var isNull: Bool { requests.isEmpty }

  public static func == (lhs: Self, rhs: Self) -> Bool {
    lhs.digest == rhs.digest && lhs.requests == rhs.requests
  }
  public func hash(into hasher: inout Hasher) { hasher.combine(digest.firstWord) }
}
