/// The list of MACs on a message: which receivers have an entry, and under which of their keys (§5.2).
///
/// Like a signature's bytes, the MACs themselves are verified when they are made and are not stored.
public struct Authenticator: Hashable, Sendable {
  /// Four bits for each replica: 0 for no entry, otherwise the key number plus one.
  ///
  /// Two halves keep the alignment of a ``Signature`` at four bytes.
  @usableFromInline var halves: (low: UInt32, high: UInt32)

  /// The number of keys that a pair of replicas uses in rotation.
  public static let keyCount: Int = 15

  /// No MACs: the message has a digital signature.
  @inlinable public static var none: Authenticator { Authenticator(bits: 0) }

  /// One MAC, for the client of a REPLY.
  ///
  /// No other authenticator has all bits set, because a replica has no entry for itself.
  static var forClient: Authenticator { Authenticator(bits: .max) }

  @inlinable init(bits: UInt64) {
    halves = (UInt32(truncatingIfNeeded: bits), UInt32(truncatingIfNeeded: bits >> 32))
  }

  @inlinable var bits: UInt64 { UInt64(halves.low) | UInt64(halves.high) << 32 }

  /// Whether there are no MACs, which means that the message has a digital signature.
  @inlinable public var isEmpty: Bool { bits == 0 }

  /// The replicas that have an entry, in order.
  public var receivers: [ReplicaID] {
    (0..<16).map { ReplicaID($0) }.filter { keyNumber(for: $0) != nil }
  }

  /// The number of MACs.
  public var count: Int { self == .forClient ? 1 : receivers.count }

  /// The number of the key under which a replica's entry was made; nil if it has no entry.
  public func keyNumber(for receiver: ReplicaID) -> Int? {
    guard receiver.index < 16, self != .forClient else { return nil }
    let entry: Int = Int(bits >> UInt64(4 * receiver.index) & 15)
    return entry == 0 ? nil : entry - 1
  }

  /// Whether a replica has anything to verify: a signature, or an entry of its own.
  @usableFromInline func isAddressed(to receiver: ReplicaID) -> Bool {
    isEmpty || self == .forClient || keyNumber(for: receiver) != nil
  }

  /// Returns a copy whose entry for `receiver` uses the key from that replica's NEW-KEY with this
  /// counter.
  func using(key counter: Int, for receiver: ReplicaID) -> Authenticator {
    let shift: UInt64 = UInt64(4 * receiver.index)
    let entry: UInt64 = UInt64(counter.magnitude) % UInt64(Self.keyCount) + 1
    return Authenticator(bits: bits & ~(15 << shift) | entry << shift)
  }

  /// Returns a copy with only the entry for `receiver`, or an unchanged copy if there is no such
  /// entry.
  func restricted(to receiver: ReplicaID) -> Authenticator {
    keyNumber(for: receiver).map { Self.none.using(key: $0, for: receiver) } ?? self
  }

  @inlinable public static func == (lhs: Self, rhs: Self) -> Bool { lhs.bits == rhs.bits }

  public func hash(into hasher: inout Hasher) { hasher.combine(bits) }
}
