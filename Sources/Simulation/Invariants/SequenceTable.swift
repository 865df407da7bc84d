/// The facts that a ``SequenceTable`` keeps for one sequence number.
protocol SequenceRecord: Equatable, Sendable {
  /// Creates an empty record.
  init()
  /// Empties the record, keeping its allocated storage.
  mutating func clear()
}

/// A table with one record for each sequence number.
///
/// It keeps the facts that invariants and conditions need, even after the replicas have discarded
/// them.
struct SequenceTable<Record: SequenceRecord>: Sendable {
  /// The storage position of a sequence number's record.
  struct Place: Sendable {
    fileprivate let index: Int
    fileprivate var isFar = false
  }

  /// The record of a sequence number far above all others, which occurs only when the watermarks
  /// are disabled.
  private struct Outlier: Equatable {
    let n: Int
    var record = Record()
  }

  /// The records from sequence number 1 onwards.
  ///
  /// A table that discards old records uses `ring` instead.
  private var records = ChunkedList<Record>()
  /// The outlier records, sorted by sequence number.
  ///
  /// Their sequence numbers are not used in the main storage.
  private var far: [Outlier] = []
  /// The sequence number up to which records have been discarded.
  private(set) var forgotten = 0
  /// The highest sequence number with a record, not counting outliers.
  private var last = 0
  /// Whether to discard the records that the invariant checks no longer need, as in long runs
  /// without a history.
  private let isForgetful: Bool
  private var ring: [Record] = []

  init(forgetful: Bool = false) { isForgetful = forgetful }

  /// Returns the record for a sequence number, or nil if there is none.
  func record(of n: Int) -> Record? {
    if !far.isEmpty, let distant = far.first(where: { $0.n == n }) { return distant.record }
    guard n > forgotten, n <= last else { return nil }
    return self[Place(index: index(of: n))]
  }

  /// Returns the sequence numbers above n that may have a record, in order.
  func numbers(above n: Int) -> [Int] {
    let known = min(max(n, forgotten), last)
    return (known..<last).map { $0 + 1 } + far.map(\.n).filter { $0 > n }
  }

  private func index(of n: Int) -> Int { isForgetful ? n % ring.count : n - 1 }

  /// Returns the position of a sequence number's record, creating the record if needed; nil if it
  /// has been discarded.
  mutating func place(of n: Int) -> Place? {
    guard n > forgotten else { return nil }
    if !far.isEmpty, let index = far.firstIndex(where: { $0.n >= n }), far[index].n == n {
      return Place(index: index, isFar: true)
    }
    if n - last > Self.reach {
      let index = far.firstIndex { $0.n > n } ?? far.count
      far.insert(Outlier(n: n), at: index)
      return Place(index: index, isFar: true)
    }
    if n > last {
      if isForgetful {
        if n - forgotten > ring.count { grow(to: n - forgotten) }
      } else {
        while records.count < n { records.append(Record()) }
      }
      last = n
    }
    return Place(index: index(of: n))
  }

  /// The largest gap in sequence numbers that is filled with empty records, which equals the
  /// largest watermark window.
  ///
  /// A record further ahead becomes an outlier.
  private static var reach: Int { 4_000 }

  subscript(place: Place) -> Record {
    // Yield the record in place, because a copy would retain its arrays.
    @inline(__always) _read {
      if place.isFar {
        yield far[place.index].record
      } else if isForgetful {
        yield ring[place.index]
      } else {
        yield records[place.index]
      }
    }
    @inline(__always) _modify {
      if place.isFar {
        yield &far[place.index].record
      } else if isForgetful {
        yield &ring[place.index]
      } else {
        yield &records[place.index]
      }
    }
  }

  private mutating func grow(to count: Int) {
    let old = ring
    ring = Array(repeating: Record(), count: max(64, 2 * count))
    guard !old.isEmpty, last > forgotten else { return }
    for n in forgotten + 1...last { ring[n % ring.count] = old[n % old.count] }
  }

  /// Allows the table to discard the records up to n, which every correct replica's low watermark
  /// has passed.
  mutating func forget(upTo n: Int) {
    guard isForgetful, n - forgotten >= 64 else { return }
    far.removeAll { $0.n <= n }
    while forgotten < min(n, last) {
      forgotten += 1
      // Clear the record in place so that its storage is reused.
      ring[forgotten % ring.count].clear()
    }
  }
}

extension SequenceTable: Equatable {
  /// Compares the live records only, ignoring the ring's capacity and any discarded records still
  /// in it.
  static func == (one: SequenceTable, other: SequenceTable) -> Bool {
    guard one.isForgetful == other.isForgetful, one.forgotten == other.forgotten,
      one.last == other.last, one.far == other.far
    else { return false }
    guard one.isForgetful else { return one.records == other.records }
    return (one.forgotten..<max(one.forgotten, one.last)).allSatisfy {
      one.record(of: $0 + 1) == other.record(of: $0 + 1)
    }
  }
}
