public import PBFT

/// A replica or client whose state can be summarised for a ``SearchKey``, independently of how that
/// state was reached.
public protocol Participant: Hashable, Fingerprintable, Sendable {
  /// 64 bits for all that decides what it will make of whatever comes next.
  var situation: UInt64 { get }
}

extension Replica: Participant {}
extension Client: Participant {}

/// The replicas or the clients of a simulation, indexed by number.
///
/// Copies of the array share every element that has not changed.
public struct ParticipantArray<Member: Participant>: Sendable {
  /// A participant, and its contribution to the search key once that has been requested.
  private struct Entry: Sendable {
    var member: Member
    var searchKeyBits: UInt64?

    /// Mutable access, which invalidates the cached contribution to the search key.
    var changing: Member {
      get { member }
      _modify {
        searchKeyBits = nil
        yield &member
      }
    }

    /// In place: to read the member otherwise would copy it.
    mutating func computeSearchKeyBits() -> UInt64 {
      let bits = member.situation
      searchKeyBits = bits
      return bits
    }
  }

  /// Each in a list of its own: a list is a reference until it is written to.
  private var entries: [[Entry]]

  public let count: Int

  init(_ members: [Member]) {
    entries = members.map { [Entry(member: $0)] }
    count = members.count
  }

  /// A participant's contribution to the search key, recomputed if the participant has changed
  /// since the last call.
  mutating func searchKeyBits(at index: Int) -> UInt64 {
    // What is known stays shared. What has just changed is shared with nobody, so that writing to it copies nothing.
    if let known = entries[index][0].searchKeyBits { return known }
    return entries[index][0].computeSearchKeyBits()
  }
}

extension ParticipantArray: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { count }

  // The default implementation is slow in other modules, which cannot specialise it.
  public func index(after index: Int) -> Int { index + 1 }

  public internal(set) subscript(index: Int) -> Member {
    _read { yield entries[index][0].member }
    _modify { yield &entries[index][0].changing }
  }
}

extension ParticipantArray: Equatable {
  public static func == (one: ParticipantArray, other: ParticipantArray) -> Bool {
    one.elementsEqual(other)
  }
}

extension ParticipantArray: Fingerprintable {
  public func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for index in indices { self[index].combine(into: &fingerprint) }
  }
}
