internal import PBFT

/// The in-flight messages, each in its own slot.
///
/// The slots are stored in small groups. When a message is added or removed, copy-on-write then
/// duplicates only one group.
struct InFlightMessages: Sendable {
  /// The contents of one slot: a message and its serial number in the event queue.
  private struct Entry: Sendable {
    /// The message's serial number in the event queue, starting at 1.
    ///
    /// A free slot reuses this field to link the free list: it stores `~next`, where `next` is the
    /// next free slot.
    var serialNumber: Int
    var envelope: Envelope?
    /// The message's hash, cached for `orderIndependentHash()`; zero until first computed.
    var cachedMessageHash = UInt64(0)
  }

  private var slotGroups: [[Entry]] = []
  private static var groupSize: Int { 4 }
  private static func group(of slot: Int) -> Int { slot >> 2 }
  private static func index(of slot: Int) -> Int { slot & 3 }
  /// The most recently freed slot, which heads the free list; −1 if no slot is free.
  private var firstFreeSlot = -1
  /// The number of slots, including free ones.
  private(set) var slotCount = 0

  /// The slot that the next added message will occupy.
  @inline(__always)
  var nextSlot: Int { firstFreeSlot < 0 ? slotCount : firstFreeSlot }

  /// Stores a message in `nextSlot`.
  @inline(__always)
  mutating func add(_ envelope: consuming Envelope, serialNumber: Int) {
    let slot = nextSlot
    let (group, index) = (Self.group(of: slot), Self.index(of: slot))
    if slot == slotCount {
      if index == 0 {
        slotGroups.append([])
        slotGroups[group].reserveCapacity(Self.groupSize)
      }
      slotGroups[group].append(Entry(serialNumber: serialNumber, envelope: consume envelope))
      slotCount += 1
    } else {
      firstFreeSlot = Self.store(
        consume envelope, serialNumber: serialNumber, in: &slotGroups[group][index])
    }
  }

  /// Stores a message in a free slot's `entry`, and returns the next slot in the free list.
  @inline(__always)
  private static func store(
    _ envelope: consuming Envelope, serialNumber: Int, in entry: inout Entry
  ) -> Int {
    let nextFreeSlot: Int = ~entry.serialNumber
    entry.serialNumber = serialNumber
    entry.envelope = consume envelope
    entry.cachedMessageHash = 0
    return nextFreeSlot
  }

  /// Removes and returns the message in a slot.
  mutating func remove(at slot: Int) -> Envelope {
    let envelope = Self.vacate(
      &slotGroups[Self.group(of: slot)][Self.index(of: slot)], nextFree: firstFreeSlot)
    firstFreeSlot = slot
    return envelope
  }

  @inline(__always)
  private static func vacate(_ entry: inout Entry, nextFree: Int) -> Envelope {
    entry.serialNumber = ~nextFree
    guard let envelope = entry.envelope.take() else {
      preconditionFailure("no message is stored at this index")
    }
    return envelope
  }

  /// Replaces the message in a slot, keeping its position in the delivery order.
  mutating func replace(at slot: Int, with envelope: Envelope) {
    let serialNumber = serialNumber(at: slot)
    slotGroups[Self.group(of: slot)][Self.index(of: slot)] = Entry(
      serialNumber: serialNumber, envelope: envelope)
  }

  /// Returns the serial number of the message in a slot, or a non-positive value if the slot is
  /// free.
  @inline(__always)
  func serialNumber(at slot: Int) -> Int {
    slotGroups[Self.group(of: slot)][Self.index(of: slot)].serialNumber
  }

  /// The message in a slot, or nil if the slot is free.
  subscript(slot: Int) -> Envelope? {
    slotGroups[Self.group(of: slot)][Self.index(of: slot)].envelope
  }

  /// The slots that hold a message.
  var occupiedSlots: some Sequence<Int> { (0..<slotCount).lazy.filter { serialNumber(at: $0) > 0 } }

  /// Whether any in-flight message is due to arrive at or before the instant.
  func hasMessage(dueBy instant: Instant) -> Bool {
    slotGroups.contains { entries in
      entries.contains { $0.envelope?.due.map { $0 <= instant } ?? false }
    }
  }

  /// Returns the slot of the message with this ID, or nil if it is not in flight.
  func slot(of id: Int) -> Int? {
    for (group, entries) in slotGroups.enumerated() {
      for index in entries.indices where entries[index].envelope?.id == id {
        return group * Self.groupSize + index
      }
    }
    return nil
  }

  /// Returns a hash of the in-flight messages that ignores their order and arrival times.
  ///
  /// A search uses this hash to recognise states that it has already visited.
  mutating func orderIndependentHash() -> UInt64 {
    var sum = UInt64(0)
    for group in slotGroups.indices {
      for index in slotGroups[group].indices where slotGroups[group][index].serialNumber > 0 {
        var messageHash = slotGroups[group][index].cachedMessageHash
        if messageHash == 0, let envelope = slotGroups[group][index].envelope {
          messageHash = envelope.hashForSearch
          slotGroups[group][index].cachedMessageHash = messageHash
        }
        sum &+= messageHash
      }
    }
    return sum
  }
}
