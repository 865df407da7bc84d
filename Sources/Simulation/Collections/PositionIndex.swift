/// An index from keys to positions in a list, which avoids a linear search.
///
/// Copies share everything that has not changed. Positions are returned in the order in which they
/// were added.
struct PositionIndex: Sendable {
  /// A hash table with linear probing.
  ///
  /// Each bucket holds a position plus one, or zero if it is empty.
  private var spots = ChunkedList<UInt32>()
  private(set) var count = 0

  /// Adds the next position, `count`, to the index.
  ///
  /// `key` must return the key of any position, because all positions are rehashed when the table
  /// grows.
  mutating func append(_ key: (Int) -> UInt64) {
    if 2 * count >= spots.count {
      spots = ChunkedList(repeatElement(0, count: Swift.max(32, 4 * count)))
      for place in 0..<count { put(place, key(place)) }
    }
    put(count, key(count))
    count += 1
  }

  private mutating func put(_ place: Int, _ key: UInt64) {
    var spot = first(key)
    while spots[spot] != 0 { spot = next(spot) }
    spots[spot] = UInt32(place + 1)
  }

  /// Returns the bucket at which probing for a key starts.
  ///
  /// The bucket count is a power of two.
  private func first(_ key: UInt64) -> Int { Int(truncatingIfNeeded: key) & (spots.count - 1) }
  private func next(_ spot: Int) -> Int { (spot + 1) & (spots.count - 1) }

  /// Returns the first position under `key` that satisfies `isWanted`.
  ///
  /// After a collision, `isWanted` also receives positions with other keys.
  @inline(__always)
  func first(_ key: UInt64, where isWanted: (Int) -> Bool) -> Int? {
    guard count > 0 else { return nil }
    var spot = first(key)
    while spots[spot] != 0 {
      let place = Int(spots[spot]) - 1
      if isWanted(place) { return place }
      spot = next(spot)
    }
    return nil
  }
}
