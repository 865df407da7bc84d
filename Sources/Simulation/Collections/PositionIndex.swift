/// A hash table that maps a key to the position of an element in a separate list.
///
/// Copies share their storage, so copying is cheap. Elements with the same key are found in
/// insertion order.
struct PositionIndex: Sendable {
  /// A hash table with linear probing.
  ///
  /// Each bucket holds a position plus one, or zero if it is empty.
  private var buckets = ChunkedList<UInt32>()
  private(set) var count = 0

  /// Adds the list element at position `count` to the index.
  ///
  /// `key` returns the key for a position. It must also work for all earlier positions, because
  /// they are rehashed when the table grows.
  mutating func append(_ key: (Int) -> UInt64) {
    if 2 * count >= buckets.count {
      buckets = ChunkedList(repeatElement(0, count: Swift.max(32, 4 * count)))
      for position in 0..<count { insert(position, key(position)) }
    }
    insert(count, key(count))
    count += 1
  }

  private mutating func insert(_ position: Int, _ key: UInt64) {
    var bucket = firstBucket(for: key)
    while buckets[bucket] != 0 { bucket = nextBucket(after: bucket) }
    buckets[bucket] = UInt32(position + 1)
  }

  /// Returns the bucket at which probing for a key starts.
  ///
  /// The bucket count is a power of two.
  private func firstBucket(for key: UInt64) -> Int {
    Int(truncatingIfNeeded: key) & (buckets.count - 1)
  }
  private func nextBucket(after bucket: Int) -> Int { (bucket + 1) & (buckets.count - 1) }

  /// Looks up `key`, and returns the first position found for which `isWanted` is true.
  ///
  /// Hash collisions can yield elements with other keys, so `isWanted` must check the element.
  @inline(__always)
  func firstPosition(_ key: UInt64, where isWanted: (Int) -> Bool) -> Int? {
    guard count > 0 else { return nil }
    var bucket = firstBucket(for: key)
    while buckets[bucket] != 0 {
      let position = Int(buckets[bucket]) - 1
      if isWanted(position) { return position }
      bucket = nextBucket(after: bucket)
    }
    return nil
  }
}
