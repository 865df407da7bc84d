/// One of the replicas 0 … n − 1 (§4), written `R0`.
public struct ReplicaID: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The replica's zero-based number.
  public let number: UInt8

  public init(_ number: Int) {
    precondition((0...255).contains(number), "a replica's number is 0 to 255, got \(number)")
    self.number = UInt8(number)
  }

  /// The number as an index into arrays of replicas.
  @inlinable public var index: Int { Int(number) }

  public var description: String { "R\(number)" }

  @inlinable public static func < (lhs: Self, rhs: Self) -> Bool { lhs.number < rhs.number }
}

/// The ID of a client (*c* in the paper), displayed as a name such as `alice` or `bob`.
public struct ClientID: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The client's zero-based number.
  ///
  /// The top bit is set if the client is the administrator, who may reconfigure the cluster.
  public let number: UInt8

  public init(_ number: Int) {
    precondition((0...255).contains(number), "a client's number is 0 to 255, got \(number)")
    self.number = UInt8(number)
  }

  /// Returns the ID of `admin`, the client that may reconfigure the cluster.
  ///
  /// Its index is `clientCount`, so it follows the ordinary clients.
  public static func administrator(after clientCount: Int) -> ClientID {
    ClientID(clientCount | 0x80)
  }

  /// Whether this client may change the cluster's membership.
  public var isAdministrator: Bool { number & 0x80 != 0 }

  /// The client's zero-based index: `number` with the `isAdministrator` bit cleared.
  ///
  /// Equality and order depend only on this index.
  @inlinable public var index: Int { Int(number & 0x7F) }

  /// The names of the first eight clients, by client index.
  public static let names = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi"]

  public var description: String {
    if isAdministrator { return "admin" }
    return index < Self.names.count ? Self.names[index] : "c\(number)"
  }

  @inlinable public static func == (lhs: Self, rhs: Self) -> Bool { lhs.index == rhs.index }
  public func hash(into hasher: inout Hasher) { hasher.combine(index) }
  @inlinable public static func < (lhs: Self, rhs: Self) -> Bool { lhs.index < rhs.index }
}

/// A replica or a client; each has its own signing key.
public enum Principal: Hashable, Comparable, Sendable, CustomStringConvertible {
  case replica(ReplicaID)
  case client(ClientID)

  public var description: String {
    switch self {
    case .replica(let replica): replica.description
    case .client(let client): client.description
    }
  }

  /// The integer that represents this replica or client in signed data.
  ///
  /// Replicas are numbered from 0, and clients from 0x100.
  package var encodedID: Int {
    switch self {
    case .replica(let replica): replica.index
    case .client(let client): 0x100 + Int(client.number)
    }
  }

  /// Decodes a principal from its `encodedID`.
  package init(encodedID: Int) {
    self = encodedID < 0x100 ? .replica(ReplicaID(encodedID)) : .client(ClientID(encodedID - 0x100))
  }
}

/// A view *v*: a configuration in which one replica is the primary (§4).
///
/// View numbers restart at zero in each epoch (the period between two reconfigurations). All views
/// of an earlier epoch sort before those of a later epoch.
public struct View: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// The view's position among all views: the epoch in the upper bits, and the view number within
  /// the epoch in the lower 40.
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }

  /// Creates a view from its zero-based number within an epoch.
  public init(_ numberInEpoch: Int, in epoch: Int) { number = epoch << 40 | numberInEpoch }

  /// The view's epoch, which counts the changes of membership before this view.
  ///
  /// Multi-Paxos represents a ballot as a `View`, and stores the ballot's round number here.
  public var epoch: Int { number < 0 ? 0 : number >> 40 }

  @inlinable public var numberInEpoch: Int { number < 0 ? number : number & (1 << 40 - 1) }

  /// The next view, saturating at the maximum so that a view number in a message cannot cause an
  /// overflow trap.
  public var next: View { View(numberInEpoch < 1 << 40 - 1 ? number + 1 : number) }

  /// The view number as text: `3`, or `1.3` for view 3 of epoch 1.
  public var name: String { epoch == 0 ? "\(number)" : "\(epoch).\(numberInEpoch)" }

  public var description: String { "v\(name)" }

  @inlinable public static func < (lhs: Self, rhs: Self) -> Bool { lhs.number < rhs.number }
}

/// A sequence number *n*: the position of a batch of requests in the total order, starting at 1.
public struct SequenceNumber: Hashable, Comparable, Sendable, CustomStringConvertible {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }

  public static let zero = SequenceNumber(0)

  /// The next sequence number, saturating at `Int.max` so that a message cannot cause an overflow
  /// trap.
  public var next: SequenceNumber { self + 1 }
  /// The sequence number as written in scenarios: `n5`.
  public var description: String { "n\(number)" }
  /// The sequence number as shown on screen: `seq 5`.
  package var label: String { "seq \(number)" }

  @inlinable public static func < (lhs: Self, rhs: Self) -> Bool { lhs.number < rhs.number }

  /// Adds `distance` to a sequence number, saturating at `Int.max`.
  @inlinable public static func + (n: Self, distance: Int) -> Self {
    let (sum, didOverflow) = n.number.addingReportingOverflow(distance)
    return Self(didOverflow ? .max : sum)
  }
}

/// A client's timestamp *t*: totally orders the requests of one client (§4.1).
///
/// The first is 1.
public struct Timestamp: Hashable, Comparable, Sendable, CustomStringConvertible {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }

  /// The next timestamp, saturating at `Int.max`.
  public var next: Timestamp { Timestamp(number < .max ? number + 1 : number) }
  public var description: String { "t\(number)" }

  @inlinable public static func < (lhs: Self, rhs: Self) -> Bool { lhs.number < rhs.number }
}
