internal import PBFT

/// The requests of one client, with the sequence number, batch index and result of each execution
/// at any replica.
struct ClientRequestLog: Sendable {
  /// A request and, once it is executed, its sequence number, batch index and result.
  ///
  /// Replicas that agree on those three values share one entry.
  struct Entry: Equatable, Sendable {
    let request: Request
    /// Whether the client really sent the request; false for a forged request.
    var wasSentByClient: Bool
    /// The sequence number at which the request was executed; zero if it has not been executed.
    var sequence = SequenceNumber.zero
    /// The request's position within its batch.
    var indexInBatch = 0
    var result = ""
    /// A bit mask of the replicas that executed the request at this sequence number and batch
    /// index, with this result.
    var executedByMask: UInt16 = 0
  }

  private(set) var entries = ChunkedList<Entry>()
  /// A hash table that maps a request's timestamp to its positions in `entries`.
  private var positionsByTimestamp = PositionIndex()
  /// Whether any request was executed at two different log positions, produced two different
  /// results, or was executed although the client never sent it.
  private(set) var hasInconsistentExecution = false
  /// The highest request timestamp among the entries discarded so far.
  private(set) var highestDiscardedTimestamp = Timestamp(0)
  /// If true, requests are compared by digest alone, so copies of a request match even if their
  /// MACs differ.
  private let comparesDigests: Bool

  init(comparesDigests: Bool = false) { self.comparesDigests = comparesDigests }

  /// Whether two requests are copies of the same client request.
  @inline(__always)
  func areSame(_ lhs: Request, _ rhs: Request) -> Bool {
    comparesDigests ? lhs.digest == rhs.digest : lhs == rhs
  }

  /// Records that the client has sent a request.
  mutating func recordRequest(_ request: Request) {
    append(Entry(request: request, wasSentByClient: true))
  }

  private mutating func append(_ entry: Entry) {
    entries.append(entry)
    positionsByTimestamp.append { Self.key(entries[$0].request.timestamp) }
  }

  /// Returns a timestamp's key in the hash table `positionsByTimestamp`.
  ///
  /// The table uses linear probing. Doubling the timestamp leaves a free bucket after each key, in
  /// case a second entry has the same timestamp.
  private static func key(_ timestamp: Timestamp) -> UInt64 {
    UInt64(truncatingIfNeeded: timestamp.number) << 1
  }

  /// Returns the positions of the entries with this timestamp, in order.
  func positions(of timestamp: Timestamp) -> [Int] {
    var matchingPositions: [Int] = []
    _ = positionsByTimestamp.firstPosition(Self.key(timestamp)) { position in
      if entries[position].request.timestamp == timestamp { matchingPositions.append(position) }
      return false
    }
    return matchingPositions
  }

  /// Records that a replica executed a request.
  ///
  /// Returns the position of the execution's entry in `entries`. Returns nil if no entry matches
  /// and the request is so old that its entry may have been discarded.
  mutating func recordExecution(
    _ request: Request, _ sequence: SequenceNumber, _ index: Int, _ result: String,
    _ replicaBit: UInt16
  ) -> Int? {
    var pendingEntryPosition: Int?
    var wasSentByClient = false
    let matchingPosition = positionsByTimestamp.firstPosition(Self.key(request.timestamp)) {
      position in
      guard areSame(entries[position].request, request) else { return false }
      wasSentByClient = wasSentByClient || entries[position].wasSentByClient
      if pendingEntryPosition == nil, entries[position].sequence == .zero {
        pendingEntryPosition = position
      }
      return entries[position].sequence == sequence && entries[position].indexInBatch == index
        && entries[position].result == result
    }
    if let matchingPosition {
      entries[matchingPosition].executedByMask |= replicaBit
      return matchingPosition
    }
    guard request.timestamp > highestDiscardedTimestamp else { return nil }
    if pendingEntryPosition == nil {
      append(Entry(request: request, wasSentByClient: wasSentByClient))
      hasInconsistentExecution = true
    }
    let entryPosition = pendingEntryPosition ?? entries.count - 1
    entries[entryPosition].sequence = sequence
    entries[entryPosition].indexInBatch = index
    entries[entryPosition].result = result
    entries[entryPosition].executedByMask = replicaBit
    return entryPosition
  }

  /// Discards the oldest entries, up to sequence number `n`.
  ///
  /// The last entry executed at or below `n` is discarded, along with all entries before it.
  /// Nothing happens unless more than 32 entries can be discarded.
  mutating func discardEntries(upTo n: Int) {
    guard
      let lastDiscardedIndex = entries.lastIndex(where: {
        $0.sequence > .zero && $0.sequence.number <= n
      }),
      lastDiscardedIndex >= 32
    else { return }
    for entry in entries[...lastDiscardedIndex] {
      highestDiscardedTimestamp = max(highestDiscardedTimestamp, entry.request.timestamp)
    }
    let remainingEntries = entries[(lastDiscardedIndex + 1)...]
    (entries, positionsByTimestamp) = (ChunkedList(), PositionIndex())
    for entry in remainingEntries { append(entry) }
  }
}

extension ClientRequestLog: Equatable {
  /// Compares the contents of two logs, ignoring `comparesDigests` and the derived
  /// `positionsByTimestamp`.
  static func == (lhs: ClientRequestLog, rhs: ClientRequestLog) -> Bool {
    lhs.entries == rhs.entries && lhs.hasInconsistentExecution == rhs.hasInconsistentExecution
      && lhs.highestDiscardedTimestamp == rhs.highestDiscardedTimestamp
  }
}
