extension RandomAccessCollection {
  /// Returns the first index whose element satisfies `predicate`, or `endIndex` if there is none.
  ///
  /// The search is binary, so every element after that index must satisfy `predicate` too.
  @inlinable package func partitionPoint(where predicate: (Element) -> Bool) -> Index {
    var (low, high): (Index, Index) = (startIndex, endIndex)
    while low < high {
      let middle: Index = index(low, offsetBy: distance(from: low, to: high) / 2)
      if predicate(self[middle]) { high = middle } else { low = index(after: middle) }
    }
    return low
  }
}

extension Sequence where Element: Equatable {
  /// The first occurrence of each element, in order.
  ///
  /// Takes quadratic time, so it is for short sequences.
  @inlinable package func uniqued() -> [Element] {
    reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
  }
}
