public import PBFT

/// The Byzantine behaviour of a faulty client: what it sends in place of the requests of its honest
/// code.
///
/// It signs only with the client's own key. Clients do not count against f.
public enum ClientFault: Hashable, Sendable {
  /// `only-to R2`
  case onlyTo(ReplicaID)
  /// `mute`
  case mute
  /// `slow 3s`
  case slow(Duration)
  /// `old-timestamps`
  case oldTimestamps
  /// `two-operations`
  case twoOperations
  /// `huge-timestamp`
  case hugeTimestamp
  /// `impatient`
  case impatient
  /// `unsigned`
  case unsigned
  /// `bad-mac to R1,R2`: the MACs for these replicas are invalid.
  case badMAC([ReplicaID])
  /// `bad-mac to backups`: only the MAC for the current primary is valid.
  case badMACToBackups
  /// `write-as-read`
  case writeAsRead

  /// A request that the honest code sends to one replica.
  struct Original {
    let request: Request
    let to: ReplicaID
    /// Whether the honest code sends it to all other replicas too.
    let isToAll: Bool
    /// The primary of the latest view that a correct replica has reached.
    let primary: ReplicaID
  }

  /// A request that a faulty client sends, delayed by `late`.
  struct OutgoingRequest {
    let request: Request
    let to: ReplicaID
    var late = Duration(microseconds: 0)
    /// Whether it goes out as a READ, whatever the honest code sent.
    var isRead: Bool = false
  }

  /// What leaves in place of a request that the honest code sends to a replica.
  func outgoing(_ original: Original, from client: Client) -> [OutgoingRequest] {
    let (request, replica): (Request, ReplicaID) = (original.request, original.to)
    return switch self {
    case .onlyTo(let chosen): OnlyTo(chosen).outgoing(original)
    case .mute: []
    case .slow(let duration): [OutgoingRequest(request: request, to: replica, late: duration)]
    case .oldTimestamps: [OldTimestamps.outgoing(request, to: replica, from: client)]
    case .twoOperations: TwoOperations.outgoing(original, from: client)
    case .hugeTimestamp: [HugeTimestamp.outgoing(request, to: replica, from: client)]
    case .impatient: original.toAll(from: client) { _ in request }
    case .unsigned: [Unsigned.outgoing(request, to: replica, by: client.signer)]
    case .badMAC(let receivers): [original.spoilt(for: receivers, by: client)]
    case .badMACToBackups:
      [
        original.spoilt(
          for: client.signer.authenticator.receivers.filter { $0 != original.primary }, by: client)
      ]
    case .writeAsRead: WriteAsRead.outgoing(original, from: client)
    }
  }

  /// Why a client of a cluster with these settings cannot do it, or nil.
  public func obstacle(under settings: Settings) -> CommandError? {
    switch self {
    case .badMAC([]):
      CommandError("bad-mac needs at least one receiver", help: "write `bad-mac to R1,R2`")
    case .badMAC where !settings.usesMACs, .badMACToBackups where !settings.usesMACs:
      .needsMACs(word)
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

  /// How long it waits before it sends again; `honest` is the wait of its honest code.
  func patience(_ honest: Duration) -> Duration {
    self == .impatient ? min(honest, Impatient.pause) : honest
  }

  /// The words of the language, in the order in which help shows them.
  public static let words = [
    "only-to", "mute", "slow", "old-timestamps", "two-operations", "huge-timestamp", "impatient",
    "unsigned", "bad-mac", "write-as-read",
  ]

  /// One word for the screen.
  public var word: String {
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

extension ClientFault.Original {
  /// The same request, all replicas asked where the honest code asks the primary first.
  func toAll(
    from client: Client, _ choose: (ReplicaID) -> Request
  ) -> [ClientFault.OutgoingRequest] {
    // When it sends again the honest code asks everybody by itself (§4.1).
    let recipients = isToAll ? [to] : client.settings.members.replicas
    return recipients.map { ClientFault.OutgoingRequest(request: choose($0), to: $0) }
  }

  /// The same request with invalid MACs for these replicas (§5.2).
  func spoilt(for receivers: [ReplicaID], by client: Client) -> ClientFault.OutgoingRequest {
    ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: request.timestamp, client: request.client,
        by: client.signer.failing(for: ReplicaSet(receivers))), to: to)
  }
}

/// Sends each write to all replicas as a READ, so that it would be executed without being ordered (§5.1).
enum WriteAsRead {
  static func outgoing(
    _ original: ClientFault.Original, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    let request: Request = original.request
    if request.operation.isReadOnly {
      return [ClientFault.OutgoingRequest(request: request, to: original.to)]
    }
    return original.toAll(from: client) { _ in request }.map {
      ClientFault.OutgoingRequest(request: request, to: $0.to, isRead: true)
    }
  }
}

/// Uses up its timestamps: every request carries one far above all that it will ever reach.
enum HugeTimestamp {
  static let timestamp = Timestamp(1_000_000_000)

  static func outgoing(
    _ request: Request, to replica: ReplicaID, from client: Client
  ) -> ClientFault.OutgoingRequest {
    ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: timestamp, client: client.id, by: client.signer),
      to: replica)
  }
}

/// Asks all replicas at once, and again and again without waiting for an answer.
enum Impatient {
  /// How long it waits before it asks again.
  static let pause = Duration.milliseconds(100)
}

/// Gives each request the timestamp before its own, which another request has had.
enum OldTimestamps {
  static func outgoing(
    _ request: Request, to replica: ReplicaID, from client: Client
  ) -> ClientFault.OutgoingRequest {
    let old = Timestamp(request.timestamp.number - 1)
    return ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: old, client: client.id, by: client.signer), to: replica)
  }
}

/// Sends its requests to one replica and to no other, even when nobody answers.
struct OnlyTo {
  let chosen: ReplicaID

  init(_ chosen: ReplicaID) { self.chosen = chosen }

  func outgoing(_ original: ClientFault.Original) -> [ClientFault.OutgoingRequest] {
    // The first time the honest code asks the primary only; when it broadcasts, one copy is enough.
    guard !original.isToAll || original.to == chosen else { return [] }
    return [ClientFault.OutgoingRequest(request: original.request, to: chosen)]
  }
}

/// Sends one operation to the even replicas and another, under the same timestamp, to the odd ones.
enum TwoOperations {
  static func outgoing(
    _ original: ClientFault.Original, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    let request: Request = original.request
    let other = Request(
      .put(key: request.operation.key, value: "other"), timestamp: request.timestamp,
      client: client.id, by: client.signer)
    return original.toAll(from: client) { $0.index % 2 == 0 ? request : other }
  }
}

/// Sends its requests with a signature that nobody's key verifies.
enum Unsigned {
  static func outgoing(_ request: Request, to replica: ReplicaID, by signer: Signer)
    -> ClientFault.OutgoingRequest
  {
    ClientFault.OutgoingRequest(
      request: Request(
        request.operation, timestamp: request.timestamp, client: request.client,
        by: signer.corrupting),
      to: replica)
  }
}
