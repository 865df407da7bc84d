/// The facts that a ``SequenceTable`` keeps for one sequence number.
protocol SequenceRecord: Equatable, Sendable {
  /// Creates an empty record.
  init()
  /// Empties the record, keeping its allocated storage.
  mutating func clear()
}

/// A table with one record for each sequence number.
///
/// The records outlive the replicas' log entries, so that invariants and scenario conditions can
/// still be checked.
struct SequenceTable<Record: SequenceRecord>: Sendable {
  /// The storage position of a sequence number's record.
  struct Position: Sendable {
    fileprivate let index: Int
    /// Whether `index` refers to the `outliers` array.
    fileprivate var isOutlier = false
  }

  /// The record of a sequence number far above all others, as can occur when no watermarks limit
  /// sequence numbers.
  private struct Outlier: Equatable {
    let n: Int
    var record = Record()
  }

  /// The records from sequence number 1 onwards.
  ///
  /// A table that discards old records uses `ringBuffer` instead.
  private var records = ChunkedList<Record>()
  /// The records whose sequence numbers were far above all others when they were added, sorted by
  /// sequence number.
  ///
  /// They are kept here instead of in `records` or `ringBuffer`.
  private var outliers: [Outlier] = []
  /// The sequence number up to which records have been discarded.
  private(set) var discardedUpTo = 0
  /// The highest sequence number that has been stored in `records` or `ringBuffer`.
  private var highestSequence = 0
  /// Whether to save memory by discarding records that the invariant checks no longer need.
  ///
  /// Long runs that keep no history use this.
  private let isDiscardingOldRecords: Bool
  private var ringBuffer: [Record] = []

  init(discardsOldRecords: Bool = false) { isDiscardingOldRecords = discardsOldRecords }

  /// Returns the record for a sequence number, or nil if there is none.
  func record(of n: Int) -> Record? {
    if !outliers.isEmpty, let outlier = outliers.first(where: { $0.n == n }) {
      return outlier.record
    }
    guard n > discardedUpTo, n <= highestSequence else { return nil }
    return self[Position(index: index(of: n))]
  }

  /// Returns the sequence numbers above `n` that may have a record.
  ///
  /// They are in ascending order, except that those from the `outliers` array come last.
  func sequenceNumbers(above n: Int) -> [Int] {
    let lowerBound = min(max(n, discardedUpTo), highestSequence)
    return (lowerBound..<highestSequence).map { $0 + 1 } + outliers.map(\.n).filter { $0 > n }
  }

  private func index(of n: Int) -> Int { isDiscardingOldRecords ? n % ringBuffer.count : n - 1 }

  /// Returns the position of a sequence number's record, creating the record if needed.
  ///
  /// Returns nil if the record has been discarded.
  mutating func position(of n: Int) -> Position? {
    guard n > discardedUpTo else { return nil }
    if !outliers.isEmpty, let index = outliers.firstIndex(where: { $0.n >= n }),
      outliers[index].n == n
    {
      return Position(index: index, isOutlier: true)
    }
    if n - highestSequence > Self.maxSequenceGap {
      let index = outliers.firstIndex { $0.n > n } ?? outliers.count
      outliers.insert(Outlier(n: n), at: index)
      return Position(index: index, isOutlier: true)
    }
    if n > highestSequence {
      if isDiscardingOldRecords {
        if n - discardedUpTo > ringBuffer.count { grow(to: n - discardedUpTo) }
      } else {
        while records.count < n { records.append(Record()) }
      }
      highestSequence = n
    }
    return Position(index: index(of: n))
  }

  /// The largest gap in sequence numbers that is filled with empty records.
  ///
  /// A record that would leave a larger gap is stored in `outliers`. The limit equals the largest
  /// allowed distance between the watermarks.
  private static var maxSequenceGap: Int { 4_000 }

  subscript(position: Position) -> Record {
    // `_read` avoids copying the record, and so avoids reference counting on the record's arrays.
    @inline(__always) _read {
      if position.isOutlier {
        yield outliers[position.index].record
      } else if isDiscardingOldRecords {
        yield ringBuffer[position.index]
      } else {
        yield records[position.index]
      }
    }
    @inline(__always) _modify {
      if position.isOutlier {
        yield &outliers[position.index].record
      } else if isDiscardingOldRecords {
        yield &ringBuffer[position.index]
      } else {
        yield &records[position.index]
      }
    }
  }

  private mutating func grow(to count: Int) {
    let oldRing = ringBuffer
    ringBuffer = Array(repeating: Record(), count: max(64, 2 * count))
    guard !oldRing.isEmpty, highestSequence > discardedUpTo else { return }
    for n in discardedUpTo + 1...highestSequence {
      ringBuffer[n % ringBuffer.count] = oldRing[n % oldRing.count]
    }
  }

  /// Allows the table to discard the records up to sequence number `n`.
  ///
  /// Every correct replica's low watermark must have reached `n`.
  mutating func allowDiscarding(upTo n: Int) {
    guard isDiscardingOldRecords, n - discardedUpTo >= 64 else { return }
    outliers.removeAll { $0.n <= n }
    while discardedUpTo < min(n, highestSequence) {
      discardedUpTo += 1
      // Clear the record in place so that its storage is reused.
      ringBuffer[discardedUpTo % ringBuffer.count].clear()
    }
  }
}

extension SequenceTable: Equatable {
  /// Compares the contents of two tables, ignoring the capacity of their ring buffers.
  static func == (lhs: SequenceTable, rhs: SequenceTable) -> Bool {
    guard lhs.isDiscardingOldRecords == rhs.isDiscardingOldRecords,
      lhs.discardedUpTo == rhs.discardedUpTo,
      lhs.highestSequence == rhs.highestSequence, lhs.outliers == rhs.outliers
    else { return false }
    guard lhs.isDiscardingOldRecords else { return lhs.records == rhs.records }
    return (lhs.discardedUpTo..<max(lhs.discardedUpTo, lhs.highestSequence)).allSatisfy {
      lhs.record(of: $0 + 1) == rhs.record(of: $0 + 1)
    }
  }
}
