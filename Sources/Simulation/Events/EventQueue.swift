internal import PBFT

/// The priority queue of scheduled messages and timers.
///
/// Events are ordered by due time. Events that are due at the same time keep the order in which
/// they were queued.
///
/// Each event is stored in a numbered slot. A heap holds the events' sort keys, each of which
/// refers to a slot. Removing an event early empties its slot. The stale key stays in the heap and
/// is skipped later.
///
/// Each timer has a fixed slot and at most one valid key. Timers are often postponed, so to save
/// time, postponing leaves the heap unchanged. When the old key reaches the top of the heap, it is
/// reinserted with the new due time.
struct EventQueue: Sendable {
  private struct Timer: Sendable {
    /// The serial number assigned when the timer was set; zero if it is not set.
    var serialNumber = 0
    /// The details of a timer that a replica or client has set.
    ///
    /// The value is nil for the simulator's own timer, which generates periodic client requests.
    var pendingTimer: PendingTimer?
    var dueMicroseconds = 0
    /// The timer's latest key in the heap; all its fields are zero once that key is removed.
    var key = EventQueueKey(dueTime: 0, serialNumber: 0, storageIndex: 0)

    var pendingEvent: PendingEvent? {
      if serialNumber == 0 { return nil }
      return pendingTimer.map { .alarm($0) } ?? .load(Instant(microseconds: dueMicroseconds))
    }
  }

  private var heap = EventQueueHeap()
  /// The timers, which occupy slots `0..<timers.count`.
  private var timers: [Timer]
  /// The in-flight messages.
  ///
  /// Their slot numbers start at `timers.count`, after those of the timers.
  private var messages = InFlightMessages()
  /// The serial number of the most recently queued event.
  private var lastSerialNumber = 0
  private(set) var count = 0

  init(timers count: Int) { timers = Array(repeating: Timer(), count: count) }

  // MARK: Messages

  /// Adds a message to the queue; a message without a due time is held back instead of scheduled.
  ///
  /// The function is inlined so that the envelope is written directly into its slot.
  @inline(__always)
  mutating func add(_ envelope: consuming Envelope) {
    lastSerialNumber += 1
    count += 1
    if let due = envelope.due {
      heap.insert(
        EventQueueKey(
          dueTime: due.microseconds, serialNumber: lastSerialNumber,
          storageIndex: timers.count + messages.nextSlot))
    }
    messages.add(consume envelope, serialNumber: lastSerialNumber)
  }

  /// Removes and returns the message in a slot.
  @discardableResult
  mutating func removeMessage(at slot: Int) -> Envelope {
    count -= 1
    return messages.remove(at: slot - timers.count)
  }

  /// Replaces the message in a slot without changing the delivery time.
  mutating func replaceMessage(at slot: Int, with envelope: Envelope) {
    messages.replace(at: slot - timers.count, with: envelope)
  }

  /// Returns the slot of the message with this ID, or nil if it is not in flight.
  func slot(of id: Int) -> Int? { messages.slot(of: id).map { timers.count + $0 } }

  /// Returns a hash of the in-flight messages, which a state-space search uses to recognise
  /// repeated states.
  mutating func inFlightMessagesHash() -> UInt64 { messages.orderIndependentHash() }

  // MARK: Timers

  /// Sets a timer, whether or not it is already set.
  ///
  /// `pendingTimer` is nil for the timer that generates periodic client requests.
  mutating func setTimer(_ timerSlot: Int, _ pendingTimer: PendingTimer?, due: Instant) {
    cancelTimer(timerSlot)
    lastSerialNumber += 1
    count += 1
    timers[timerSlot].serialNumber = lastSerialNumber
    timers[timerSlot].pendingTimer = pendingTimer
    timers[timerSlot].dueMicroseconds = due.microseconds
    // If the timer is only being postponed, keep its heap entry. `next()` corrects the entry's time
    // later.
    if timers[timerSlot].key.serialNumber == 0 || timers[timerSlot].key.dueTime > due.microseconds {
      insertKey(of: timerSlot)
    }
  }

  private mutating func insertKey(of timerSlot: Int) {
    let key = EventQueueKey(
      dueTime: timers[timerSlot].dueMicroseconds, serialNumber: timers[timerSlot].serialNumber,
      storageIndex: timerSlot)
    timers[timerSlot].key = key
    heap.insert(key)
  }

  mutating func cancelTimer(_ timerSlot: Int) {
    guard timers[timerSlot].serialNumber != 0 else { return }
    timers[timerSlot].serialNumber = 0
    count -= 1
  }

  /// Cancels a timer and returns its event, or nil if the timer was not set.
  mutating func removeTimer(_ timerSlot: Int) -> PendingEvent? {
    let event = timers[timerSlot].pendingEvent
    cancelTimer(timerSlot)
    return event
  }

  // MARK: The next event

  /// Returns the due time and slot of the next event, discarding stale heap keys on the way.
  mutating func next() -> (due: Instant, slot: Int)? {
    while let key = heap.first {
      let slot = key.storageIndex
      if slot >= timers.count {
        if messages.serialNumber(at: slot - timers.count) == key.serialNumber {
          return (Instant(microseconds: key.dueTime), slot)
        }
      } else if timers[slot].key == key {
        if timers[slot].serialNumber == key.serialNumber {
          return (Instant(microseconds: key.dueTime), slot)
        }
        heap.removeFirst()
        timers[slot].key = EventQueueKey(dueTime: 0, serialNumber: 0, storageIndex: 0)
        if timers[slot].serialNumber != 0 { insertKey(of: slot) }
        continue
      }
      heap.removeFirst()
    }
    return nil
  }

  /// Whether the slot is for a message rather than a timer.
  func isMessageSlot(_ slot: Int) -> Bool { slot >= timers.count }

  /// Whether any in-flight message is due to arrive at or before the instant.
  func hasMessage(dueBy instant: Instant) -> Bool { messages.hasMessage(dueBy: instant) }

  /// Removes and returns the message in the slot that `next()` has just returned.
  mutating func takeNextMessage(at slot: Int) -> Envelope {
    heap.removeFirst()
    return removeMessage(at: slot)
  }

  /// Removes and returns the timer in the slot that `next()` has just returned.
  mutating func takeNextTimer(at slot: Int) -> PendingEvent? {
    heap.removeFirst()
    timers[slot].key = EventQueueKey(dueTime: 0, serialNumber: 0, storageIndex: 0)
    return removeTimer(slot)
  }

  // MARK: All pending events

  /// The sort keys of all pending events, in processing order.
  ///
  /// Messages that are held back come last, in the order in which they were queued.
  private var keys: [EventQueueKey] { unorderedKeys.sorted() }

  private var timerKeys: [EventQueueKey] {
    timers.indices.filter { timers[$0].serialNumber != 0 }.map {
      EventQueueKey(
        dueTime: timers[$0].dueMicroseconds, serialNumber: timers[$0].serialNumber, storageIndex: $0
      )
    }
  }

  private var unorderedKeys: [EventQueueKey] {
    var keys: [EventQueueKey] = timerKeys
    keys.reserveCapacity(count)
    for slot in messages.occupiedSlots {
      let due = messages[slot]?.due?.microseconds ?? .max
      keys.append(
        EventQueueKey(
          dueTime: due, serialNumber: messages.serialNumber(at: slot),
          storageIndex: timers.count + slot))
    }
    return keys
  }

  /// Returns the event in a slot, or nil if the slot is empty.
  func pendingEvent(at slot: Int) -> PendingEvent? {
    isMessageSlot(slot)
      ? messages[slot - timers.count].map { .delivery($0) } : timers[slot].pendingEvent
  }

  /// All pending events with their slots, in processing order.
  var allEvents: [(slot: Int, pending: PendingEvent)] {
    keys.compactMap { key in pendingEvent(at: key.storageIndex).map { (key.storageIndex, $0) } }
  }

  /// Returns the matching messages, oldest first, without sorting the whole queue.
  func deliveries(where isMatch: (Envelope) -> Bool) -> [(slot: Int, envelope: Envelope)] {
    var found: [(slot: Int, envelope: Envelope)] = []
    for key in unorderedKeys {
      if case .delivery(let envelope)? = pendingEvent(at: key.storageIndex), isMatch(envelope) {
        found.append((key.storageIndex, envelope))
      }
    }
    return found.sorted { $0.envelope.id < $1.envelope.id }
  }

  /// The running timers of replicas and clients, in order of expiry.
  var pendingTimers: [PendingTimer] {
    timerKeys.sorted().compactMap { timers[$0.storageIndex].pendingTimer }
  }

  /// The next scheduled event, which stays in the queue.
  var first: PendingEvent? {
    guard let key = unorderedKeys.min(), let event = pendingEvent(at: key.storageIndex),
      event.due != nil
    else { return nil }
    return event
  }
}

extension EventQueue: Equatable {
  /// Two queues are equal if they hold the same events in the same order, however they are stored.
  static func == (lhs: EventQueue, rhs: EventQueue) -> Bool {
    guard lhs.count == rhs.count else { return false }
    return zip(lhs.keys, rhs.keys).allSatisfy {
      lhs.pendingEvent(at: $0.storageIndex) == rhs.pendingEvent(at: $1.storageIndex)
    }
  }
}

extension EventQueue: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for key in keys {
      if isMessageSlot(key.storageIndex) {
        fingerprint.combine(messages[key.storageIndex - timers.count])
      } else {
        fingerprint.combine(timers[key.storageIndex].pendingEvent)
      }
    }
  }
}
