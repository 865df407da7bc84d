/// An index from keys to positions in a list, which avoids a linear search.
///
/// Copies share everything that has not changed. Positions are returned in the order in which they
/// were added.
struct PositionIndex: Sendable {
  /// Each place plus one, at the spot that its key asks for or the next free one; zero is free.
  private var spots = ChunkedList<UInt32>()
  private(set) var count = 0

  /// Adds the place that follows all others.
  ///
  /// `key` tells the key of any place, which is asked for when the table grows.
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

  /// The number of spots is a power of two.
  private func first(_ key: UInt64) -> Int { Int(truncatingIfNeeded: key) & (spots.count - 1) }
  private func next(_ spot: Int) -> Int { (spot + 1) & (spots.count - 1) }

  /// The first place with this key for which something is true; others may be asked about, too.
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
