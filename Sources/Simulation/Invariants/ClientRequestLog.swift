internal import PBFT

/// The requests of one client, with the position and result of each execution at any replica.
struct ClientRequestLog: Sendable {
  /// One execution of one request: equal at all replicas, as long as all goes well.
  struct Entry: Equatable, Sendable {
    let request: Request
    /// Whether the client has sent it, rather than somebody in its name.
    var isAsked: Bool
    /// Where it was executed: the batch, and its place in it; number zero: nowhere yet.
    var sequence = SequenceNumber.zero
    var index = 0
    var result = ""
    /// Bit i: replica i executed it there, with this result.
    var replicas: UInt16 = 0
  }

  private(set) var entries = ChunkedList<Entry>()
  /// Where the entries of a timestamp stand.
  private var places = PositionIndex()
  /// Some request has been executed at two places, with two results, or without having been asked for.
  private(set) var isIrregular = false
  /// Requests up to this timestamp may have been forgotten.
  private(set) var forgotten = Timestamp(0)
  /// Whether requests with equal digests are the same, whatever their authenticators.
  private let comparesDigests: Bool

  init(comparesDigests: Bool = false) { self.comparesDigests = comparesDigests }

  /// Whether these are copies of one request.
  @inline(__always)
  func areSame(_ one: Request, _ other: Request) -> Bool {
    comparesDigests ? one.digest == other.digest : one == other
  }

  /// The client sends a request.
  mutating func asked(_ request: Request) {
    append(Entry(request: request, isAsked: true))
  }

  private mutating func append(_ entry: Entry) {
    entries.append(entry)
    places.append { Self.key(entries[$0].request.timestamp) }
  }

  /// Timestamps follow one another: there is room between them for a second entry.
  private static func key(_ timestamp: Timestamp) -> UInt64 {
    UInt64(truncatingIfNeeded: timestamp.number) << 1
  }

  /// The entries for a timestamp, in order.
  func places(of timestamp: Timestamp) -> [Int] {
    var found: [Int] = []
    _ = places.first(Self.key(timestamp)) { place in
      if entries[place].request.timestamp == timestamp { found.append(place) }
      return false
    }
    return found
  }

  /// A replica executed a request; returns which entry tells so, or nil where it has been forgotten.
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

  /// Forgets what was executed up to n, and what was asked for before that, once it is worth the trouble.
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
  /// Where the entries are found follows from them.
  static func == (one: ClientRequestLog, other: ClientRequestLog) -> Bool {
    one.entries == other.entries && one.isIrregular == other.isIrregular
      && one.forgotten == other.forgotten
  }
}
