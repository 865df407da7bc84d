/// One of several nearly equal parts of a search, for running on separate machines.
///
/// The units of work are numbered from 0 and assigned round-robin, so the parts are disjoint and
/// together cover the whole search.
package struct Shard: Hashable, Sendable, CustomStringConvertible {
  /// The number of this shard, from 1 to ``count``.
  package let number: Int
  package let count: Int

  package static let wholeSearch: Shard = Shard(number: 1, count: 1)
  package static let maxCount: Int = 1_000_000

  private init(number: Int, count: Int) { (self.number, self.count) = (number, count) }

  /// Parses text such as `2/4`, which means the second of four shards.
  package init?(_ text: String) {
    let parts: [Int?] = text.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 2, let number = parts[0], let count = parts[1], 1 <= number,
      number <= count, count <= Self.maxCount
    else { return nil }
    self.init(number: number, count: count)
  }

  package var description: String { "\(number)/\(count)" }

  /// Returns the indices in `0..<total` of the work units that belong to this shard.
  package func workUnitIndices(below total: Int) -> StrideTo<Int> {
    stride(from: number - 1, to: total, by: count)
  }
}
