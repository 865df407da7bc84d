public import PBFT

/// The distinct batch digests, in the order in which they were first proposed.
///
/// A digest's index determines its on-screen label (A, B, …). Finding the index needs no linear
/// search. Copies of the list share unchanged storage.
public struct DigestList: Sendable {
  private var digests = ChunkedList<Digest>()
  private var indexByPrefix = PositionIndex()

  public init() {}

  /// Appends a digest unless the list already contains it.
  ///
  /// Returns whether the digest was added.
  @discardableResult
  public mutating func insert(_ digest: Digest) -> Bool {
    if firstIndex(of: digest) != nil { return false }
    digests.append(digest)
    indexByPrefix.append { digests[$0].firstWord }
    return true
  }

  /// Returns the zero-based index of a digest, or nil if it is not in the list.
  public func firstIndex(of digest: Digest) -> Int? {
    indexByPrefix.firstPosition(digest.firstWord) { digests[$0] == digest }
  }

  /// Returns the index of the first digest that begins with the given eight bytes.
  public func firstIndex(beginning leadingBytes: UInt64) -> Int? {
    indexByPrefix.firstPosition(leadingBytes) { digests[$0].firstWord == leadingBytes }
  }
}

extension DigestList: RandomAccessCollection {
  public var startIndex: Int { 0 }
  public var endIndex: Int { digests.count }
  public subscript(index: Int) -> Digest { digests[index] }
}

extension DigestList: Hashable {
  public static func == (lhs: Self, rhs: Self) -> Bool { lhs.digests == rhs.digests }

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
