extension Array {
  /// The first index at which a condition holds, or `count`; it must also hold for all later elements.
  func partitionPoint(where holds: (Element) -> Bool) -> Int {
    var (low, high): (Int, Int) = (0, count)
    while low < high {
      let middle: Int = (low + high) / 2
      if holds(self[middle]) { high = middle } else { low = middle + 1 }
    }
    return low
  }
}
