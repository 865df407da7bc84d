public import PBFT

/// The simulation's interface to a replica that runs a protocol other than PBFT.
///
/// PBFT replicas bypass this interface, for speed. Other protocols share PBFT's `Message` type, and
/// may reuse its `Rule` cases to say why they accept or reject a message.
///
/// To simulate a new protocol, pass its replica type to a ``History`` as `playedBy`. To offer it as
/// a setting, also return that type for its `ReplicationProtocol` in `Node+CrashTolerant.swift`.
public protocol Node: Equatable, Fingerprintable, Sendable {
  /// The name of the protocol.
  static var protocolName: String { get }

  /// Creates a replica from the contents of its disk, which is empty at the first start.
  init(
    restoring disk: StableStorage, as id: ReplicaID, settings: Settings, signer: Signer,
    telling reporting: ReportingOptions)

  /// Handles a message that arrives over a link, appends the resulting effects and returns the
  /// verdict on the message.
  mutating func receive(
    _ message: Message, over link: Principal, into effects: inout [Effect]
  ) -> RuleResult

  /// Handles an event other than a message, such as a timer expiry, and appends the resulting
  /// effects.
  mutating func step(_ event: Event, into effects: inout [Effect])

  /// Replaces the replica's signer with another one for the same replica.
  mutating func use(_ signer: Signer)

  /// The settings in force.
  var settings: Settings { get }

  /// Switches to new settings and appends the resulting effects.
  mutating func use(_ settings: Settings, into effects: inout [Effect])

  /// The highest sequence number executed.
  var executed: SequenceNumber { get }

  /// The state of the replicated service.
  var state: Snapshot { get }

  /// The replica's current view and whether it is still changing to that view; nil if the protocol
  /// has no views.
  var stand: ViewStatus? { get }

  /// The replica's role and log, summarised for display.
  var portrait: NodeSummary { get }
}

/// A replica's view, and whether the replica is active in it or still changing to it.
public struct ViewStatus: Hashable, Sendable {
  public let view: View
  public let isActive: Bool

  public init(_ view: View, isActive: Bool) {
    self.view = view
    self.isActive = isActive
  }
}

extension Node {
  fileprivate func isEqual(to other: any Node) -> Bool { other as? Self == self }
}

/// The role and log of a ``Node`` for display, in the terms of its own protocol.
public struct NodeSummary: Hashable, Sendable {
  /// Whether the replica is the leader.
  public let isLeader: Bool
  /// The name of the replica's role, such as `leader`.
  public let role: String
  /// The column headings of the log table, one for each element of a row's `cells`.
  public let columns: [String]
  /// The rows of the log table, ordered by sequence number.
  public let logRows: [LogRow]

  public init(
    leads: Bool, role: String, columns: [String], numbers: [LogRow]
  ) {
    self.isLeader = leads
    self.role = role
    self.columns = columns
    self.logRows = numbers
  }

  /// One sequence number of the log: its digest and its progress.
  public struct LogRow: Hashable, Sendable {
    public let sequence: SequenceNumber
    public let digest: Digest?
    /// One cell for each column.
    public let cells: [Cell]

    public init(_ sequence: SequenceNumber, _ digest: Digest?, _ cells: [Cell]) {
      self.sequence = sequence
      self.digest = digest
      self.cells = cells
    }
  }

  public enum Cell: Hashable, Sendable {
    case empty
    /// The number of votes received, and the number required.
    case tally(have: Int, need: Int)
    /// The log entry has completed the protocol phase that this column stands for.
    case reached
  }
}

/// A type-erased ``Node``: a replica of a protocol other than PBFT.
public struct AnyNode: Sendable {
  public internal(set) var node: any Node
}

extension AnyNode: Equatable {
  public static func == (lhs: AnyNode, rhs: AnyNode) -> Bool { lhs.node.isEqual(to: rhs.node) }
}

extension AnyNode: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) { node.combine(into: &fingerprint) }
}
