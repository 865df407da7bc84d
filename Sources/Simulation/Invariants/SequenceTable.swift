/// The facts that a ``SequenceTable`` keeps for one sequence number.
protocol SequenceRecord: Equatable, Sendable {
  /// One that knows nothing.
  init()
  /// Knows nothing again, and keeps its memory.
  mutating func clear()
}

/// A table with one record for each sequence number.
///
/// It keeps the facts that invariants and conditions need, even after the replicas have discarded
/// them.
struct SequenceTable<Record: SequenceRecord>: Sendable {
  /// Where the record of a number is kept.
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

  /// The records from `forgotten` + 1 on; in a ring while it is forgetful.
  private var records = ChunkedList<Record>()
  /// In order; no number is both here and among those above.
  private var far: [Outlier] = []
  /// How many numbers have been forgotten, from 1 on.
  private(set) var forgotten = 0
  /// The highest number with a record, except those far above.
  private var last = 0
  /// Whether to keep only what the invariant checks need; for long runs without a history.
  private let isForgetful: Bool
  private var ring: [Record] = []

  init(forgetful: Bool = false) { isForgetful = forgetful }

  /// What is known about a number, or nil.
  func record(of n: Int) -> Record? {
    if !far.isEmpty, let distant = far.first(where: { $0.n == n }) { return distant.record }
    guard n > forgotten, n <= last else { return nil }
    return self[Place(index: index(of: n))]
  }

  /// The numbers above one that may have a record, in order.
  func numbers(above n: Int) -> [Int] {
    let known = min(max(n, forgotten), last)
    return (known..<last).map { $0 + 1 } + far.map(\.n).filter { $0 > n }
  }

  private func index(of n: Int) -> Int { isForgetful ? n % ring.count : n - 1 }

  /// The place of a number, made if need be; nil when it is forgotten.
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

  /// How far above the last number the next one may be for everything between to have a record too: as far as the
  /// largest window reaches.
  private static var reach: Int { 4_000 }

  subscript(place: Place) -> Record {
    // Read where it lies: a copy would hold on to its lists.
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

  /// May forget everything up to n: every correct replica's h has passed it.
  mutating func forget(upTo n: Int) {
    guard isForgetful, n - forgotten >= 64 else { return }
    far.removeAll { $0.n <= n }
    while forgotten < min(n, last) {
      forgotten += 1
      // The memory is used again.
      ring[forgotten % ring.count].clear()
    }
  }
}

extension SequenceTable: Equatable {
  /// What is known of each number is compared: how large the ring has grown, and what was forgotten and still
  /// lies in it, nobody can tell.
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
