public import PBFT

/// A Byzantine behaviour of a client.
///
/// The fault replaces the requests that an honest client would send. A faulty client signs only
/// with its own key, and does not count towards the limit of f faults.
public enum ClientFault: Hashable, Sendable {
  /// `only-to R2`: sends requests to this replica only.
  case onlyTo(ReplicaID)
  /// `mute`: sends no requests.
  case mute
  /// `slow 3s`: delays each request.
  case slow(Duration)
  /// `old-timestamps`: lowers each request's timestamp by one.
  case oldTimestamps
  /// `two-operations`: sends different operations with the same timestamp to different replicas.
  case twoOperations
  /// `huge-timestamp`: gives every request the same very large timestamp.
  case hugeTimestamp
  /// `impatient`: broadcasts each request without waiting for a timeout, and retransmits it
  /// rapidly.
  case impatient
  /// `unsigned`: sends requests that fail authentication.
  case unsigned
  /// `bad-mac to R1,R2`: the MACs for these replicas are invalid.
  case badMAC([ReplicaID])
  /// `bad-mac to backups`: only the MAC for the current primary is valid.
  case badMACToBackups
  /// `write-as-read`: sends each write as a read-only request.
  case writeAsRead

  /// A request to one replica, as an honest client would send it.
  struct OriginalRequest {
    let request: Request
    let to: ReplicaID
    /// Whether an honest client would send the request to all replicas.
    let isBroadcast: Bool
    /// The primary of the latest view in which a correct replica is active.
    let primary: ReplicaID
  }

  /// A request that a faulty client sends, with its recipient and an extra delay.
  struct OutgoingRequest {
    let request: Request
    let to: ReplicaID
    var delay = Duration(microseconds: 0)
    /// Whether to send the request as a read-only request (a READ message), even if it is a write.
    var forcesReadOnly: Bool = false
  }

  /// Returns the requests that the faulty client sends in place of `original`.
  func requestsToSend(insteadOf original: OriginalRequest, from client: Client) -> [OutgoingRequest]
  {
    let (request, replica): (Request, ReplicaID) = (original.request, original.to)
    return switch self {
    case .onlyTo(let recipient): SingleRecipient(recipient).requestsToSend(insteadOf: original)
    case .mute: []
    case .slow(let duration): [OutgoingRequest(request: request, to: replica, delay: duration)]
    case .oldTimestamps:
      [OldTimestamps.requestToSend(insteadOf: request, to: replica, from: client)]
    case .twoOperations: ConflictingOperations.requestsToSend(insteadOf: original, from: client)
    case .hugeTimestamp:
      [HugeTimestamp.requestToSend(insteadOf: request, to: replica, from: client)]
    case .impatient: original.asBroadcast(from: client) { _ in request }
    case .unsigned:
      [InvalidRequestSignature.requestToSend(insteadOf: request, to: replica, by: client.signer)]
    case .badMAC(let receivers): [original.withInvalidMACs(for: receivers, by: client)]
    case .badMACToBackups:
      [
        original.withInvalidMACs(
          for: client.signer.authenticator.receivers.filter { $0 != original.primary }, by: client)
      ]
    case .writeAsRead: WriteAsRead.requestsToSend(insteadOf: original, from: client)
    }
  }

  /// Returns an error if this fault is impossible with the given settings.
  public func validationError(under settings: Settings) -> CommandError? {
    switch self {
    case .badMAC([]):
      CommandError("bad-mac needs at least one receiver", help: "write `bad-mac to R1,R2`")
    case .badMAC where !settings.usesMACs, .badMACToBackups where !settings.usesMACs:
      .needsMACs(keyword)
    case .badMAC where settings.signsRequests, .badMACToBackups where settings.signsRequests:
      CommandError(
        "requests are signed here, and a signature is valid for all replicas or for none",
        help: "use `unsigned` for an invalid signature")
    case .writeAsRead where !settings.hasFastReads:
      CommandError(
        "write-as-read needs READ messages, but this cluster orders every request",
        help: "`world reads=fast` starts a cluster with fast reads")
    default: nil
    }
  }

  /// Returns the faulty client's retransmission timeout, given that of an honest client.
  func retryTimeout(_ honestTimeout: Duration) -> Duration {
    self == .impatient ? min(honestTimeout, Impatient.retryInterval) : honestTimeout
  }

  /// The keywords of all client faults, in the order in which the help lists them.
  public static let keywords = [
    "only-to", "mute", "slow", "old-timestamps", "two-operations", "huge-timestamp", "impatient",
    "unsigned", "bad-mac", "write-as-read",
  ]

  /// The fault's name in commands and on screen.
  public var keyword: String {
    switch self {
    case .onlyTo: "only-to"
    case .mute: "mute"
    case .slow: "slow"
    case .oldTimestamps: "old-timestamps"
    case .twoOperations: "two-operations"
    case .hugeTimestamp: "huge-timestamp"
    case .impatient: "impatient"
    case .unsigned: "unsigned"
    case .badMAC, .badMACToBackups: "bad-mac"
    case .writeAsRead: "write-as-read"
    }
  }
}

extension ClientFault.OriginalRequest {
  /// Expands this request into a broadcast; `requestFor` supplies the request to send to each
  /// replica.
  func asBroadcast(
    from client: Client, _ requestFor: (ReplicaID) -> Request
  ) -> [ClientFault.OutgoingRequest] {
    // A retransmission is already a broadcast (§4.1), so it needs no extra recipients.
    let recipients = isBroadcast ? [to] : client.settings.members.replicas
    return recipients.map { ClientFault.OutgoingRequest(request: requestFor($0), to: $0) }
  }

  /// Returns a copy of the request with invalid MACs for the given replicas (§5.2).
  func withInvalidMACs(for receivers: [ReplicaID], by client: Client) -> ClientFault.OutgoingRequest
  {
    ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: request.timestamp, client: request.client,
        by: client.signer.withInvalidSignatures(for: ReplicaSet(receivers))), to: to)
  }
}

/// A client fault that tries to bypass ordering by broadcasting each write as a read-only request
/// (§5.1).
enum WriteAsRead {
  static func requestsToSend(
    insteadOf original: ClientFault.OriginalRequest, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    let request: Request = original.request
    if request.operation.isReadOnly {
      return [ClientFault.OutgoingRequest(request: request, to: original.to)]
    }
    return original.asBroadcast(from: client) { _ in request }.map {
      ClientFault.OutgoingRequest(request: request, to: $0.to, forcesReadOnly: true)
    }
  }
}

/// A client fault that exhausts the client's timestamps by giving every request a very large one.
enum HugeTimestamp {
  static let timestamp = Timestamp(1_000_000_000)

  static func requestToSend(
    insteadOf request: Request, to replica: ReplicaID, from client: Client
  ) -> ClientFault.OutgoingRequest {
    ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: timestamp, client: client.id, by: client.signer),
      to: replica)
  }
}

/// A client fault that broadcasts each request without waiting for a timeout, and retransmits it at
/// short intervals.
enum Impatient {
  /// The upper limit on the client's retransmission timeout.
  static let retryInterval = Duration.milliseconds(100)
}

/// A client fault that lowers each request's timestamp by one.
enum OldTimestamps {
  static func requestToSend(
    insteadOf request: Request, to replica: ReplicaID, from client: Client
  ) -> ClientFault.OutgoingRequest {
    let previousTimestamp = Timestamp(request.timestamp.number - 1)
    return ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: previousTimestamp, client: client.id, by: client.signer),
      to: replica)
  }
}

/// A client fault that sends all requests, including retransmissions, to a single replica.
struct SingleRecipient {
  let recipient: ReplicaID

  init(_ recipient: ReplicaID) { self.recipient = recipient }

  func requestsToSend(insteadOf original: ClientFault.OriginalRequest) -> [ClientFault
    .OutgoingRequest]
  {
    // If the request is a broadcast, drop the copies for other replicas. Redirecting them would
    // give `recipient` duplicates.
    guard !original.isBroadcast || original.to == recipient else { return [] }
    return [ClientFault.OutgoingRequest(request: original.request, to: recipient)]
  }
}

/// A client fault that sends one operation to the even-numbered replicas and another, with the same
/// timestamp, to the odd-numbered ones.
enum ConflictingOperations {
  static func requestsToSend(
    insteadOf original: ClientFault.OriginalRequest, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    let request: Request = original.request
    let conflictingRequest = Request(
      .put(key: request.operation.key, value: "other"), timestamp: request.timestamp,
      client: client.id, by: client.signer)
    return original.asBroadcast(from: client) { $0.index % 2 == 0 ? request : conflictingRequest }
  }
}

/// A client fault that sends requests with an invalid signature.
enum InvalidRequestSignature {
  static func requestToSend(insteadOf request: Request, to replica: ReplicaID, by signer: Signer)
    -> ClientFault.OutgoingRequest
  {
    ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: request.timestamp, client: request.client,
        by: signer.withCorruptSignatures),
      to: replica)
  }
}
