public import PBFT

/// Digests in the order in which they were first proposed, each once: those that are named A, B, ….
///
/// Where one stands is found without going through them, and copies share all but what has changed since.
public struct DigestList: Sendable {
  private var digests = ChunkedList<Digest>()
  private var places = PositionIndex()

  public init() {}

  /// Adds a digest at the end, unless it is there.
  ///
  /// Returns whether it was added.
  @discardableResult
  public mutating func insert(_ digest: Digest) -> Bool {
    if firstIndex(of: digest) != nil { return false }
    digests.append(digest)
    places.append { digests[$0].first }
    return true
  }

  /// Where a digest stands, from zero.
  public func firstIndex(of digest: Digest) -> Int? {
    places.first(digest.first) { digests[$0] == digest }
  }

  /// Where the digest stands whose first eight bytes these are.
  public func firstIndex(beginning first: UInt64) -> Int? {
    places.first(first) { digests[$0].first == first }
  }
}

extension DigestList: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { digests.count }
  public subscript(index: Int) -> Digest { digests[index] }
}

extension DigestList: Hashable {
  public static func == (one: Self, other: Self) -> Bool { one.digests == other.digests }

  public func hash(into hasher: inout Hasher) {
    hasher.combine(count)
    hasher.combine(last)
  }
}

extension DigestList: ExpressibleByArrayLiteral {
  public init(arrayLiteral digests: Digest...) {
    for digest in digests { insert(digest) }
  }
}
