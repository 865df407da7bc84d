/// The timers of a replica.
///
/// A timer is a delayed event with a token; a stale one is ignored.
public enum TimerName: UInt8, Hashable, Sendable, CaseIterable {
  /// Runs on a request at a backup, and on the NEW-VIEW during a view change (§4.4).
  case viewChange
  /// Asks again for what is missing.
  case resend
  /// A client's: sends the request to all replicas (§4.1).
  case retry
  /// Of a primary that has nothing to propose (added here).
  case idle
  /// Replaces the replica's MAC keys (TOCS 2002, §5.2.2).
  case keyRefresh

  /// How many there are.
  public static var count: Int { allCases.count }

  /// The word of the language.
  public var word: String {
    switch self {
    case .viewChange: "view-change"
    case .resend: "resend"
    case .retry: "retry"
    case .idle: "idle"
    case .keyRefresh: "key-refresh"
    }
  }
}

/// An input to a replica or a client.
public enum Event: Sendable {
  /// A message arrives over the link from `link`, whatever sender it names.
  case receive(Message, link: Principal)
  /// A timer runs out.
  case timer(TimerName, token: Int)
  /// It starts again, from what is left of it.
  case restart
  /// The link to another replica works again; whole: in both directions.
  case reconnected(ReplicaID, isWhole: Bool)
}

/// How far agreement on one sequence number has come at one replica (§4.2).
///
/// Other protocols have other phases. In Viewstamped Replication a number is logged and committed, in Multi-Paxos accepted
/// and chosen.
public enum Phase: UInt8, Hashable, Comparable, Sendable, CaseIterable {
  case empty
  case prePrepared
  case prepared
  case committed
  case logged
  case accepted
  case chosen

  public var word: String {
    switch self {
    case .empty: "empty"
    case .prePrepared: "pre-prepared"
    case .prepared: "prepared"
    case .committed: "committed"
    case .logged: "logged"
    case .accepted: "accepted"
    case .chosen: "chosen"
    }
  }

  /// Those that a number goes through in a protocol, in order.
  public static func all(in protocol: ReplicationProtocol) -> [Phase] { `protocol`.phases }

  @inlinable public static func < (one: Self, other: Self) -> Bool {
    one.rawValue < other.rawValue
  }
}

/// The optional observations that a replica reports: effects that only an observer needs.
///
/// Rare observations are always reported.
public struct ReportingOptions: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Each rule that came to hold.
  public static let details = ReportingOptions(rawValue: 1)
  /// Each phase that a number reached, and each batch executed.
  public static let phases = ReportingOptions(rawValue: 2)
  /// Each request executed, with its result.
  public static let executions = ReportingOptions(rawValue: 4)
  /// What it writes to its disk before which message.
  public static let writes = ReportingOptions(rawValue: 8)

  public static let everything: ReportingOptions = [.details, .phases, .executions, .writes]
}

/// An output of a replica or a client: an action for the simulation to perform, or an observation.
///
/// The effects of an event are ordered. The replica performs none of them itself. Large payloads
/// are boxed, so that an effect is three words.
public enum Effect: Hashable, Sendable {
  case broadcast(Message)
  case send(Message, to: Principal)
  /// It is on its disk before anything that comes after this leaves.
  case write(StableRecord)
  /// Wake it with this token after this long; the world adds the random part.
  case setTimer(TimerName, token: Int, after: Duration)
  /// The timer of this name no longer runs.
  case stopTimer(TimerName)
  /// Nothing needs to be done for it.
  indirect case observed(Observation)
}

extension [Effect] {
  /// Adds what is only to be seen.
  @inline(__always)
  mutating func observe(_ observation: @autoclosure () -> Observation) {
    append(.observed(observation()))
  }

  /// Reports a rule result other than the one for the message received.
  mutating func report(_ result: RuleResult) { observe(.held(result)) }
}
