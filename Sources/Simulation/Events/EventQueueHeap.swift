/// The 16-byte heap key of a scheduled event.
///
/// It holds the event's due time, a serial number that breaks ties, and the index at which the
/// event is stored.
struct EventQueueKey: Comparable, Sendable {
  /// The due time, in microseconds.
  let dueTime: Int
  /// `serialNumber` in the upper 40 bits, and `storageIndex` in the lower 24 bits.
  private let serialNumberAndIndex: UInt64

  init(dueTime: Int, serialNumber: Int, storageIndex: Int) {
    precondition(storageIndex < 1 << 24, "more than 16 million things are pending")
    self.dueTime = dueTime
    serialNumberAndIndex =
      UInt64(truncatingIfNeeded: serialNumber) << 24 | UInt64(truncatingIfNeeded: storageIndex)
  }

  /// The serial number that the event was given when it was scheduled.
  var serialNumber: Int { Int(truncatingIfNeeded: serialNumberAndIndex >> 24) }
  var storageIndex: Int { Int(truncatingIfNeeded: serialNumberAndIndex & 0xFF_FFFF) }

  /// Orders events by due time; in a tie, the event that was scheduled earlier comes first.
  @inline(__always)
  static func < (lhs: EventQueueKey, rhs: EventQueueKey) -> Bool {
    lhs.dueTime != rhs.dueTime
      ? lhs.dueTime < rhs.dueTime : lhs.serialNumberAndIndex < rhs.serialNumberAndIndex
  }

  /// Returns 1 if this key precedes `other`, and 0 otherwise.
  ///
  /// The result is the sign bit of the difference of the keys as 128-bit numbers.
  @inline(__always)
  func isLessAsInt(_ other: EventQueueKey) -> Int {
    let borrow =
      serialNumberAndIndex.subtractingReportingOverflow(other.serialNumberAndIndex).overflow ? 1 : 0
    return Int(bitPattern: UInt(bitPattern: dueTime &- other.dueTime &- borrow) >> 63)
  }
}

/// A four-ary min-heap of the keys of scheduled events.
///
/// It is half as deep as a binary heap, and four keys fit in one cache line. The `Heap` of
/// swift-collections, a min-max heap, is twice as slow, and only the minimum is needed here.
///
/// Bounds checks are skipped, because they took a third of the running time. The conditions around
/// each access keep the index in range.
struct EventQueueHeap: Sendable {
  private var keys: [EventQueueKey] = []

  var first: EventQueueKey? { keys.first }

  mutating func insert(_ key: EventQueueKey) {
    let vacantIndex = keys.count
    keys.append(key)
    keys.withUnsafeMutableBufferPointer { Self.siftUp(key, from: vacantIndex, $0) }
  }

  mutating func removeFirst() {
    guard let lastKey = keys.popLast(), !keys.isEmpty else { return }
    keys.withUnsafeMutableBufferPointer { Self.replaceRoot(with: lastKey, $0) }
  }

  @inline(__always)
  private static func replaceRoot(
    with lastKey: EventQueueKey, _ keys: UnsafeMutableBufferPointer<EventQueueKey>
  ) {
    let count = keys.count
    // Move the vacant position down to a leaf, always following the smallest child, then sift the
    // last key up from there. The CPU cannot predict which child is smallest, so its index is
    // computed without branches.
    var vacantIndex = 0
    var child = 1
    while child &+ 3 < count {
      let smallerOfFirstPair =
        child &+ keys[child &+ 1].isLessAsInt(keys[child])
      let smallerOfSecondPair =
        child &+ 2 &+ keys[child &+ 3].isLessAsInt(keys[child &+ 2])
      let smallestChild =
        smallerOfFirstPair &+ (smallerOfSecondPair &- smallerOfFirstPair)
        &* keys[smallerOfSecondPair].isLessAsInt(keys[smallerOfFirstPair])
      keys[vacantIndex] = keys[smallestChild]
      vacantIndex = smallestChild
      child = 4 &* vacantIndex &+ 1
    }
    if child < count {
      var smallestChild = child
      for sibling in child &+ 1..<count
      where keys[sibling] < keys[smallestChild] {
        smallestChild = sibling
      }
      keys[vacantIndex] = keys[smallestChild]
      vacantIndex = smallestChild
    }
    siftUp(lastKey, from: vacantIndex, keys)
  }

  /// Moves the vacant index `hole` towards the root until `key` can be stored there in heap order.
  @inline(__always)
  private static func siftUp(
    _ key: EventQueueKey, from hole: Int, _ keys: UnsafeMutableBufferPointer<EventQueueKey>
  ) {
    var hole = hole
    while hole > 0 {
      let parent = (hole - 1) >> 2
      let parentKey = keys[parent]
      guard key < parentKey else { break }
      keys[hole] = parentKey
      hole = parent
    }
    keys[hole] = key
  }
}
