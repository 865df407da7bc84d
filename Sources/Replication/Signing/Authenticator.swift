/// The vector of MACs on a message (§5.2).
///
/// It records which receivers have a MAC, and the session key used for each. The MAC bytes are not
/// stored, because the simulation decides whether each MAC is valid when it creates the message.
public struct Authenticator: Hashable, Sendable {
  /// A 64-bit value with four bits for each replica: 0 if the replica has no MAC, otherwise its
  /// session key number plus one.
  ///
  /// The value is split into two 32-bit halves so that a ``Signature`` needs only four-byte
  /// alignment.
  @usableFromInline var packedKeyNumbers: (low: UInt32, high: UInt32)

  /// The number of distinct session key numbers; after that many key changes, the numbers repeat.
  public static let keyCount: Int = 15

  /// No MACs: the message has a digital signature.
  @inlinable public static var none: Authenticator { Authenticator(bits: 0) }

  /// The authenticator of a REPLY, which has a single MAC for the client.
  ///
  /// It is encoded with all bits set. No other authenticator from a replica has this value, because
  /// a replica never includes a MAC for itself.
  static var addressedToClient: Authenticator { Authenticator(bits: .max) }

  @inlinable init(bits: UInt64) {
    packedKeyNumbers = (UInt32(truncatingIfNeeded: bits), UInt32(truncatingIfNeeded: bits >> 32))
  }

  @inlinable var bits: UInt64 { UInt64(packedKeyNumbers.low) | UInt64(packedKeyNumbers.high) << 32 }

  /// Whether there are no MACs, which means that the message has a digital signature.
  @inlinable public var isEmpty: Bool { bits == 0 }

  /// The replicas for which the authenticator has a MAC, in ascending order.
  public var receivers: [ReplicaID] {
    (0..<16).map { ReplicaID($0) }.filter { keyNumber(for: $0) != nil }
  }

  /// The number of MACs.
  public var count: Int { self == .addressedToClient ? 1 : receivers.count }

  /// Returns the number of the session key used for a replica's MAC, or nil if there is no MAC for
  /// that replica.
  public func keyNumber(for receiver: ReplicaID) -> Int? {
    guard receiver.index < 16, self != .addressedToClient else { return nil }
    let entry: Int = Int(bits >> UInt64(4 * receiver.index) & 15)
    return entry == 0 ? nil : entry - 1
  }

  /// Returns whether the authenticator has a MAC for `receiver`.
  ///
  /// Also returns true for a signed message and for a REPLY, which have no per-replica MACs.
  @usableFromInline func isAddressed(to receiver: ReplicaID) -> Bool {
    isEmpty || self == .addressedToClient || keyNumber(for: receiver) != nil
  }

  /// Returns a copy that has a MAC for `receiver` with the given session key.
  ///
  /// `counter` identifies the NEW-KEY message in which the receiver announced that key.
  func withSessionKey(_ counter: Int, for receiver: ReplicaID) -> Authenticator {
    let shift: UInt64 = UInt64(4 * receiver.index)
    let entry: UInt64 = UInt64(counter.magnitude) % UInt64(Self.keyCount) + 1
    return Authenticator(bits: bits & ~(15 << shift) | entry << shift)
  }

  /// Returns a copy with only the entry for `receiver`, or an unchanged copy if there is no such
  /// entry.
  func restricted(to receiver: ReplicaID) -> Authenticator {
    keyNumber(for: receiver).map { Self.none.withSessionKey($0, for: receiver) } ?? self
  }

  @inlinable public static func == (lhs: Self, rhs: Self) -> Bool { lhs.bits == rhs.bits }

  public func hash(into hasher: inout Hasher) { hasher.combine(bits) }
}
