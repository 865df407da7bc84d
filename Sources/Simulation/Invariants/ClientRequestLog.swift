internal import PBFT

/// The requests of one client, with the position and result of each execution at any replica.
struct ClientRequestLog: Sendable {
  /// One execution of a request, shared by all replicas that agree on its position and result.
  struct Entry: Equatable, Sendable {
    let request: Request
    /// Whether the client really sent the request; false for a forged request.
    var isAsked: Bool
    /// The sequence number at which the request was executed; zero if it has not been executed.
    var sequence = SequenceNumber.zero
    /// The request's position within its batch.
    var index = 0
    var result = ""
    /// A bit mask of the replicas that executed the request at this position with this result.
    var replicas: UInt16 = 0
  }

  private(set) var entries = ChunkedList<Entry>()
  /// The positions in `entries`, indexed by request timestamp.
  private var places = PositionIndex()
  /// Whether a request was executed at two positions, with two results, or without the client
  /// having sent it.
  private(set) var isIrregular = false
  /// The highest timestamp whose entries may have been discarded.
  private(set) var forgotten = Timestamp(0)
  /// Whether requests with equal digests are the same, whatever their authenticators.
  private let comparesDigests: Bool

  init(comparesDigests: Bool = false) { self.comparesDigests = comparesDigests }

  /// Whether two requests are copies of the same client request.
  @inline(__always)
  func areSame(_ one: Request, _ other: Request) -> Bool {
    comparesDigests ? one.digest == other.digest : one == other
  }

  /// Records that the client has sent a request.
  mutating func asked(_ request: Request) {
    append(Entry(request: request, isAsked: true))
  }

  private mutating func append(_ entry: Entry) {
    entries.append(entry)
    places.append { Self.key(entries[$0].request.timestamp) }
  }

  /// Returns a timestamp's hash key.
  ///
  /// Doubling leaves a free bucket between consecutive timestamps, for a second entry.
  private static func key(_ timestamp: Timestamp) -> UInt64 {
    UInt64(truncatingIfNeeded: timestamp.number) << 1
  }

  /// Returns the positions of the entries with this timestamp, in order.
  func places(of timestamp: Timestamp) -> [Int] {
    var found: [Int] = []
    _ = places.first(Self.key(timestamp)) { place in
      if entries[place].request.timestamp == timestamp { found.append(place) }
      return false
    }
    return found
  }

  /// Records that a replica executed a request, and returns the entry's position; nil if the
  /// request's entries have been discarded.
  mutating func executed(
    _ request: Request, _ sequence: SequenceNumber, _ index: Int, _ result: String, _ bit: UInt16
  ) -> Int? {
    var free: Int?
    var isAsked = false
    let known = places.first(Self.key(request.timestamp)) { place in
      guard areSame(entries[place].request, request) else { return false }
      isAsked = isAsked || entries[place].isAsked
      if free == nil, entries[place].sequence == .zero { free = place }
      return entries[place].sequence == sequence && entries[place].index == index
        && entries[place].result == result
    }
    if let known {
      entries[known].replicas |= bit
      return known
    }
    guard request.timestamp > forgotten else { return nil }
    if free == nil {
      append(Entry(request: request, isAsked: isAsked))
      isIrregular = true
    }
    let found = free ?? entries.count - 1
    entries[found].sequence = sequence
    entries[found].index = index
    entries[found].result = result
    entries[found].replicas = bit
    return found
  }

  /// Discards the entries up to the last one executed at or below sequence number n, provided that
  /// there are more than 32.
  mutating func forget(upTo n: Int) {
    guard
      let last = entries.lastIndex(where: { $0.sequence > .zero && $0.sequence.number <= n }),
      last >= 32
    else { return }
    for entry in entries[...last] { forgotten = max(forgotten, entry.request.timestamp) }
    let kept = entries[(last + 1)...]
    (entries, places) = (ChunkedList(), PositionIndex())
    for entry in kept { append(entry) }
  }
}

extension ClientRequestLog: Equatable {
  /// Compares two logs, ignoring the position index, which is derived from the entries.
  static func == (one: ClientRequestLog, other: ClientRequestLog) -> Bool {
    one.entries == other.entries && one.isIrregular == other.isIrregular
      && one.forgotten == other.forgotten
  }
}
