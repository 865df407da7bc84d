/// A replica's message log, with one slot for each sequence number in use between the watermarks,
/// in order.
///
/// The log rarely has gaps, so a slot is usually found by its offset from the low watermark. If the
/// user disables the watermark check, sequence numbers outside the watermarks get slots too.
public struct Log: Hashable, Sendable {
  /// *h*, the low watermark: normally the last stable checkpoint.
  public private(set) var lowWatermark = SequenceNumber.zero
  /// The distance from the low watermark h to the high watermark H: `Settings.logWindow`.
  var windowSize: Int
  /// The slots, sorted by sequence number.
  public internal(set) var slots: [Slot] = []

  init(windowSize: Int) { self.windowSize = windowSize }

  /// The high watermark *H*: the low watermark plus the window size (§4.3).
  ///
  /// The window size is written *L*, or *k* in the 1999 paper.
  public var highWatermark: SequenceNumber { lowWatermark + windowSize }

  /// Whether n is between the watermarks, h < n ≤ H, even if it has no slot (§4.2).
  @inline(__always)
  public func contains(_ n: SequenceNumber) -> Bool { n > lowWatermark && n <= highWatermark }

  /// The slot for a sequence number, or nil if there is none.
  public subscript(n: SequenceNumber) -> Slot? { hasSlot(n) ? self[at: n] : nil }

  /// The slot for n, which must exist.
  subscript(at n: SequenceNumber) -> Slot {
    @inline(__always) _read { yield slots[index(of: n)] }
    @inline(__always) _modify { yield &slots[index(of: n)] }
  }

  @inline(__always)
  private func index(of n: SequenceNumber) -> Int {
    assert(hasSlot(n))
    return indexAssumingNoGaps(n) ?? insertionIndex(of: n)
  }

  @inline(__always)
  private func indexAssumingNoGaps(_ n: SequenceNumber) -> Int? {
    // A Byzantine sender may use any sequence number, so the subtraction may wrap.
    let offset: Int = n.number &- lowWatermark.number &- 1
    return slots.indices.contains(offset) && slots[offset].sequence == n ? offset : nil
  }

  @inline(__always)
  func hasSlot(_ n: SequenceNumber) -> Bool {
    indexAssumingNoGaps(n) != nil || hasSlotByLinearSearch(n)
  }

  private func hasSlotByLinearSearch(_ n: SequenceNumber) -> Bool {
    slots.last { $0.sequence <= n }?.sequence == n
  }

  @inline(__always)
  mutating func addSlotIfMissing(_ n: SequenceNumber) { if !hasSlot(n) { insert(n) } }

  private mutating func insert(_ n: SequenceNumber) {
    let position = insertionIndex(of: n)
    // Appending is cheaper than inserting at the end, and most sequence numbers arrive in order.
    if position == slots.count {
      slots.append(Slot(for: n))
    } else {
      slots.insert(Slot(for: n), at: position)
    }
  }

  /// Returns the index of the slot for n, or the index at which to insert it.
  ///
  /// The search starts at the end of the log.
  @inline(never)
  private func insertionIndex(of n: SequenceNumber) -> Int {
    slots.lastIndex { $0.sequence < n }.map { $0 + 1 } ?? 0
  }

  /// The sequence numbers that have a slot, in ascending order.
  var sequenceNumbers: [SequenceNumber] { slots.map(\.sequence) }

  /// Discards everything up to a stable checkpoint and moves the watermarks (§4.3).
  mutating func advanceWatermarks(to stableSequence: SequenceNumber) {
    guard stableSequence > lowWatermark else { return }
    slots.removeSubrange(..<(slots.firstIndex { $0.sequence > stableSequence } ?? slots.count))
    lowWatermark = stableSequence
  }

  /// Saves the certificate of each prepared slot, for later VIEW-CHANGEs (§4.4).
  mutating func savePreparedCertificates(in settings: Settings) {
    for index in slots.indices { slots[index].savePreparedCertificate(in: settings) }
  }

  /// Discards the PRE-PREPAREs and votes of the view that has ended; requests and certificates stay.
  mutating func discardVotes() {
    for index in slots.indices { slots[index].leaveView() }
  }
}
