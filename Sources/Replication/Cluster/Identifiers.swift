/// One of the replicas 0 … n − 1 (§4), written `R0`.
public struct ReplicaID: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// Counted from zero.
  public let number: UInt8

  public init(_ number: Int) {
    precondition((0...255).contains(number), "a replica's number is 0 to 255, got \(number)")
    self.number = UInt8(number)
  }

  /// The number as an index into arrays of replicas.
  @inlinable public var index: Int { Int(number) }

  public var description: String { "R\(number)" }

  @inlinable public static func < (one: Self, other: Self) -> Bool { one.number < other.number }
}

/// One of the clients *c*, written by name: `alice`, `bob`, ….
public struct ClientID: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// Counted from zero.
  public let number: UInt8

  public init(_ number: Int) {
    precondition((0...255).contains(number), "a client's number is 0 to 255, got \(number)")
    self.number = UInt8(number)
  }

  /// The one who may change the members: comes after so many other clients, and is called `admin`.
  public static func administrator(after clientCount: Int) -> ClientID {
    ClientID(clientCount | 0x80)
  }

  /// Whether it may change the members.
  public var isAdministrator: Bool { number & 0x80 != 0 }

  /// Its place among the clients, which tells them apart.
  @inlinable public var index: Int { Int(number & 0x7F) }

  /// The names in the order in which clients join the world.
  public static let names = ["alice", "bob", "carol", "dave", "erin", "frank", "grace", "heidi"]

  public var description: String {
    if isAdministrator { return "admin" }
    return index < Self.names.count ? Self.names[index] : "c\(number)"
  }

  @inlinable public static func == (one: Self, other: Self) -> Bool { one.index == other.index }
  public func hash(into hasher: inout Hasher) { hasher.combine(index) }
  @inlinable public static func < (one: Self, other: Self) -> Bool { one.index < other.index }
}

/// An owner of a key, who can sign: a replica or a client.
public enum Principal: Hashable, Comparable, Sendable, CustomStringConvertible {
  case replica(ReplicaID)
  case client(ClientID)

  public var description: String {
    switch self {
    case .replica(let replica): replica.description
    case .client(let client): client.description
    }
  }

  /// One number for both kinds, as in what is signed: clients come after all replicas that there can be.
  package var word: Int {
    switch self {
    case .replica(let replica): replica.index
    case .client(let client): 0x100 + Int(client.number)
    }
  }

  /// The principal with this number.
  package init(word: Int) {
    self = word < 0x100 ? .replica(ReplicaID(word)) : .client(ClientID(word - 0x100))
  }
}

/// A view *v*: the configuration in which one replica leads (§4).
///
/// Counted from zero, and from zero again in each epoch: the views of a later epoch come after all of an earlier one.
public struct View: Hashable, Comparable, Sendable, CustomStringConvertible {
  /// Its place in the order of all views: the epoch in the upper bits, and below them the view within it.
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }

  /// A view of an epoch; the first of each is 0.
  public init(_ place: Int, in epoch: Int) { number = epoch << 40 | place }

  /// Counted from zero, that of the founders.
  public var epoch: Int { number < 0 ? 0 : number >> 40 }

  /// Its number within its epoch.
  @inlinable public var place: Int { number < 0 ? number : number & (1 << 40 - 1) }

  /// The view after it; the highest there can be stays where it is, so that nobody can trap by naming it.
  public var next: View { View(place < 1 << 40 - 1 ? number + 1 : number) }

  /// `3`, and `1.3` in epoch 1.
  public var name: String { epoch == 0 ? "\(number)" : "\(epoch).\(place)" }

  public var description: String { "v\(name)" }

  @inlinable public static func < (one: Self, other: Self) -> Bool { one.number < other.number }
}

/// A sequence number *n*: the place of a batch of requests in the total order.
///
/// The first is 1.
public struct SequenceNumber: Hashable, Comparable, Sendable, CustomStringConvertible {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }

  public static let zero = SequenceNumber(0)

  /// The number after it; the highest there can be stays where it is, so that nobody can trap by naming it.
  public var next: SequenceNumber { self + 1 }
  /// As scenarios spell it: `n5`.
  public var description: String { "n\(number)" }
  /// As the screen shows it: `seq 5`.
  package var label: String { "seq \(number)" }

  @inlinable public static func < (one: Self, other: Self) -> Bool { one.number < other.number }

  /// A number further up, as far as there are any.
  @inlinable public static func + (n: Self, distance: Int) -> Self {
    let (sum, isBeyond) = n.number.addingReportingOverflow(distance)
    return Self(isBeyond ? .max : sum)
  }
}

/// A client's timestamp *t*: totally orders the requests of one client (§4.1).
///
/// The first is 1.
public struct Timestamp: Hashable, Comparable, Sendable, CustomStringConvertible {
  public let number: Int

  @inlinable public init(_ number: Int) { self.number = number }

  /// The one after it; the highest there can be stays where it is.
  public var next: Timestamp { Timestamp(number < .max ? number + 1 : number) }
  public var description: String { "t\(number)" }

  @inlinable public static func < (one: Self, other: Self) -> Bool { one.number < other.number }
}
