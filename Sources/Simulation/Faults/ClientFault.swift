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

  /// A request that a faulty client sends, delayed by `late`.
  struct OutgoingRequest {
    let request: Request
    let to: ReplicaID
    var late = Duration(microseconds: 0)
  }

  /// What leaves in place of a request that the honest code sends to a replica.
  func outgoing(_ request: Request, to replica: ReplicaID, from client: Client) -> [OutgoingRequest]
  {
    switch self {
    case .onlyTo(let chosen): OnlyTo(chosen).outgoing(request, to: replica, from: client)
    case .mute: []
    case .slow(let duration): [OutgoingRequest(request: request, to: replica, late: duration)]
    case .oldTimestamps: [OldTimestamps.outgoing(request, to: replica, from: client)]
    case .twoOperations: TwoOperations.outgoing(request, to: replica, from: client)
    case .hugeTimestamp: [HugeTimestamp.outgoing(request, to: replica, from: client)]
    case .impatient: Impatient.outgoing(request, to: replica, from: client)
    case .unsigned: [Unsigned.outgoing(request, to: replica, by: client.signer)]
    }
  }

  /// How long it waits before it sends again; `honest` is the wait of its honest code.
  func patience(_ honest: Duration) -> Duration {
    self == .impatient ? min(honest, Impatient.pause) : honest
  }

  /// The words of the language, in the order in which help shows them.
  public static let words = [
    "only-to", "mute", "slow", "old-timestamps", "two-operations", "huge-timestamp", "impatient",
    "unsigned",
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
    }
  }
}

extension Request {
  /// The same request, all replicas asked where the honest code asks the primary first.
  func toAll(
    _ replica: ReplicaID, from client: Client, _ choose: (ReplicaID) -> Request
  ) -> [ClientFault.OutgoingRequest] {
    // When it sends again the honest code asks everybody by itself (§4.1).
    let recipients = client.retries == 0 ? client.settings.members.replicas : [replica]
    return recipients.map { ClientFault.OutgoingRequest(request: choose($0), to: $0) }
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

  static func outgoing(
    _ request: Request, to replica: ReplicaID, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    request.toAll(replica, from: client) { _ in request }
  }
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

  func outgoing(
    _ request: Request, to replica: ReplicaID, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    // The first time the honest code asks the primary only; when it broadcasts, one copy is enough.
    guard client.retries == 0 || replica == chosen else { return [] }
    return [ClientFault.OutgoingRequest(request: request, to: chosen)]
  }
}

/// Sends one operation to the even replicas and another, under the same timestamp, to the odd ones.
enum TwoOperations {
  static func outgoing(
    _ request: Request, to replica: ReplicaID, from client: Client
  ) -> [ClientFault.OutgoingRequest] {
    let other = Request(
      .put(key: request.operation.key, value: "other"), timestamp: request.timestamp,
      client: client.id, by: client.signer)
    return request.toAll(replica, from: client) { $0.index % 2 == 0 ? request : other }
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
