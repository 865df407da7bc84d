public import PBFT

/// A replica or client with a hash that depends only on its current state, so that a search can
/// recognise repeated states.
public protocol Participant: Hashable, Fingerprintable, Sendable {
  /// A 64-bit hash of all the state that determines the participant's future behaviour.
  var situation: UInt64 { get }
}

extension Replica: Participant {}
extension Client: Participant {}

/// The replicas or the clients of a simulation, indexed by number.
///
/// Copies of the array share every element that has not changed.
public struct ParticipantArray<Member: Participant>: Sendable {
  /// A replica or client, with a cached hash of its state.
  @usableFromInline struct Entry: Sendable {
    @usableFromInline var member: Member
    var cachedStateHash: UInt64?

    /// The replica or client; mutating it through this property clears the cached hash.
    var mutableMember: Member {
      get { member }
      _modify {
        cachedStateHash = nil
        yield &member
      }
    }

    /// Computes and caches the hash of the replica's or client's state.
    ///
    /// Hashing here, rather than in the caller, avoids copying `member`.
    mutating func computeAndCacheStateHash() -> UInt64 {
      let stateHash = member.situation
      cachedStateHash = stateHash
      return stateHash
    }
  }

  /// The entries, each wrapped in a one-element array so that it is copied on write separately.
  @usableFromInline private(set) var entries: [[Entry]]

  public let count: Int

  init(_ members: [Member]) {
    entries = members.map { [Entry(member: $0)] }
    count = members.count
  }

  /// Returns the hash of a replica's or client's state, which is cached until the next write
  /// access.
  mutating func participantStateHash(at index: Int) -> UInt64 {
    // Check the cache first, because calling the mutating method can trigger copy-on-write.
    if let cachedHash = entries[index][0].cachedStateHash { return cachedHash }
    // This rarely makes a copy, because an entry without a cached hash has usually just been
    // mutated.
    return entries[index][0].computeAndCacheStateHash()
  }
}

extension ParticipantArray: RandomAccessCollection {
  @inlinable public var startIndex: Int { 0 }
  @inlinable public var endIndex: Int { count }

  // The default implementation is slow in unoptimised modules.
  @inlinable public func index(after index: Int) -> Int { index + 1 }

  public internal(set) subscript(index: Int) -> Member {
    @inlinable _read { yield entries[index][0].member }
    _modify { yield &entries[index][0].mutableMember }
  }
}

extension ParticipantArray: Equatable {
  public static func == (lhs: ParticipantArray, rhs: ParticipantArray) -> Bool {
    lhs.elementsEqual(rhs)
  }
}

extension ParticipantArray: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for index in indices { self[index].combine(into: &fingerprint) }
  }
}
