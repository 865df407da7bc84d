/// The timers of a replica or a client.
///
/// Each start of a timer gets a new token, and an expiry with an outdated token is ignored.
public enum TimerName: UInt8, Hashable, Sendable, CaseIterable {
  /// Expires if a replica waits too long for a request to execute, or for the NEW-VIEW during a
  /// view change (§4.4).
  case viewChange
  /// Makes a replica ask again for missing messages.
  case resend
  /// Makes a client resend its request to all replicas (§4.1).
  case retry
  /// Expires when a primary has had nothing to propose for a while (not in the paper).
  case idle
  /// Expires when the replica should replace its MAC keys (TOCS 2002, §5.2.2).
  case keyRefresh
  /// Expires when a regular view change is due (not in the paper).
  case rotate

  /// The number of timer kinds.
  public static var count: Int { allCases.count }

  /// The timer's name as written in scenarios.
  public var keyword: String {
    switch self {
    case .viewChange: "view-change"
    case .resend: "resend"
    case .retry: "retry"
    case .idle: "idle"
    case .keyRefresh: "key-refresh"
    case .rotate: "rotate"
    }
  }
}

/// An input to a replica or a client.
public enum Event: Sendable {
  /// A message arrives.
  ///
  /// `link` is the node that transmitted it, which may differ from the sender named in the message.
  case receive(Message, link: Principal)
  /// A timer runs out.
  case timer(TimerName, token: Int)
  /// The replica restarts after a crash, with the state that survived.
  case restart
  /// The link to another replica is restored.
  ///
  /// `isWhole` is true if the link now works in both directions.
  case reconnected(ReplicaID, isWhole: Bool)
}

/// The progress of one sequence number at one replica (§4.2).
///
/// Viewstamped Replication uses the phases `logged` and `committed`, and Multi-Paxos uses
/// `accepted` and `chosen`.
public enum Phase: UInt8, Hashable, Comparable, Sendable, CaseIterable {
  case empty
  case prePrepared
  case prepared
  case committed
  case logged
  case accepted
  case chosen

  public var name: String {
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

  /// Returns the phases that a sequence number goes through in a protocol, in order.
  public static func all(in protocol: ReplicationProtocol) -> [Phase] { `protocol`.phases }

  @inlinable public static func < (lhs: Self, rhs: Self) -> Bool {
    lhs.rawValue < rhs.rawValue
  }
}

/// Selects which frequent events, such as executions, a replica reports to observers.
///
/// Rare events, such as view changes, are always reported.
public struct ReportingOptions: OptionSet, Hashable, Sendable {
  public let rawValue: UInt8

  public init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Reports a replica's routine decisions, such as whether to start the view-change timer.
  public static let details = ReportingOptions(rawValue: 1)
  /// Reports each phase that a sequence number reaches, and each executed batch.
  public static let phases = ReportingOptions(rawValue: 2)
  /// Reports each executed request with its result.
  public static let executions = ReportingOptions(rawValue: 4)
  /// Reports each disk write.
  ///
  /// The report comes before any message that depends on the write.
  public static let writes = ReportingOptions(rawValue: 8)

  public static let everything: ReportingOptions = [.details, .phases, .executions, .writes]
}

/// An output of a replica or a client: an action for the simulation to perform, or a report for
/// observers.
///
/// The effects of an event are ordered. The replica performs none of them itself. Large payloads
/// are boxed, so that an effect takes three machine words.
public enum Effect: Hashable, Sendable {
  case broadcast(Message)
  case send(Message, to: Principal)
  /// Writes a record to disk.
  ///
  /// The write must finish before the messages that follow it in the list of effects are sent.
  case write(StableRecord)
  /// Starts a timer that fires after the given delay, to which the simulation may add random
  /// jitter.
  ///
  /// The resulting timer event carries `token`, so that the node can recognise an outdated timer.
  case setTimer(TimerName, token: Int, after: Duration)
  /// Cancels the named timer.
  case stopTimer(TimerName)
  /// Tells observers that something happened, such as the execution of a request or the start of a
  /// view change.
  indirect case observed(Observation)
}

extension [Effect] {
  @inline(__always)
  mutating func appendObservation(_ observation: @autoclosure () -> Observation) {
    append(.observed(observation()))
  }

  /// Tells observers about a decision, such as ignoring an outdated timer.
  ///
  /// The decision to accept or reject a received message is reported separately.
  mutating func report(_ result: RuleResult) { appendObservation(.held(result)) }
}
