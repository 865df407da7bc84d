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
