internal import PBFT

/// The priority queue of scheduled messages and timers, ordered by (instant, ticket).
///
/// Each pending event is stored in a slot (its `place`), and a heap holds keys to the slots.
/// Removing an event out of order empties its slot; the stale key stays in the heap and is skipped.
/// Each timer has a fixed slot and at most one valid key. A timer that is reset to a later time, as
/// most repeatedly are, keeps its key, which is reinserted when it reaches the top of the heap.
struct EventQueue: Sendable {
  private struct Timer: Sendable {
    /// Zero: it is not set.
    var ticket = 0
    /// nil: the next of the requests that come every so often.
    var pendingTimer: PendingTimer?
    var due = 0
    /// The key in the heap that stands for it; ticket zero: none does.
    var key = EventQueueKey(due: 0, ticket: 0, place: 0)

    var pending: PendingEvent? {
      if ticket == 0 { return nil }
      return pendingTimer.map { .alarm($0) } ?? .load(Instant(microseconds: due))
    }
  }

  private var heap = EventQueueHeap()
  /// The places 0 … timers.count − 1.
  private var timers: [Timer]
  /// The places from there on.
  private var messages = InFlight()
  private var lastTicket = 0
  private(set) var count = 0

  init(timers count: Int) { timers = Array(repeating: Timer(), count: count) }

  // MARK: Messages

  /// Adds a copy of a message.
  ///
  /// What has no due time is held. Inlined, so that a copy is written where it will lie, and not before.
  @inline(__always)
  mutating func add(_ envelope: consuming Envelope) {
    lastTicket += 1
    count += 1
    if let due = envelope.due {
      heap.insert(
        EventQueueKey(
          due: due.microseconds, ticket: lastTicket, place: timers.count + messages.nextPlace))
    }
    messages.add(consume envelope, ticket: lastTicket)
  }

  /// Takes out the copy of a message that lies at a place.
  @discardableResult
  mutating func removeMessage(at place: Int) -> Envelope {
    count -= 1
    return messages.remove(at: place - timers.count)
  }

  /// Puts another copy in the place of one; it arrives when that would have.
  mutating func replaceMessage(at place: Int, with envelope: Envelope) {
    messages.replace(at: place - timers.count, with: envelope)
  }

  /// Where the copy with this number lies, or nil.
  func place(of id: Int) -> Int? { messages.place(of: id).map { timers.count + $0 } }

  /// The contribution of all messages in flight to the search key.
  mutating func searchKeyBitsOfMessages() -> UInt64 { messages.searchKeyBits() }

  // MARK: Timers

  /// Sets a timer, whether or not it is already set; the load's timer has no `PendingTimer`.
  mutating func set(_ timer: Int, _ alarm: PendingTimer?, due: Instant) {
    cancel(timer)
    lastTicket += 1
    count += 1
    timers[timer].ticket = lastTicket
    timers[timer].pendingTimer = alarm
    timers[timer].due = due.microseconds
    // A key that comes up no later than this does for it.
    if timers[timer].key.ticket == 0 || timers[timer].key.due > due.microseconds {
      insertKey(of: timer)
    }
  }

  private mutating func insertKey(of timer: Int) {
    let key = EventQueueKey(due: timers[timer].due, ticket: timers[timer].ticket, place: timer)
    timers[timer].key = key
    heap.insert(key)
  }

  mutating func cancel(_ timer: Int) {
    guard timers[timer].ticket != 0 else { return }
    timers[timer].ticket = 0
    count -= 1
  }

  /// Takes out a timer that is set, or returns nil.
  mutating func removeTimer(_ timer: Int) -> PendingEvent? {
    let pending = timers[timer].pending
    cancel(timer)
    return pending
  }

  // MARK: What happens next

  /// When the next thing happens, and where it lies.
  mutating func next() -> (due: Instant, place: Int)? {
    while let key = heap.first {
      let place = key.place
      if place >= timers.count {
        if messages.ticket(at: place - timers.count) == key.ticket {
          return (Instant(microseconds: key.due), place)
        }
      } else if timers[place].key == key {
        if timers[place].ticket == key.ticket { return (Instant(microseconds: key.due), place) }
        heap.removeFirst()
        timers[place].key = EventQueueKey(due: 0, ticket: 0, place: 0)
        if timers[place].ticket != 0 { insertKey(of: place) }
        continue
      }
      heap.removeFirst()
    }
    return nil
  }

  /// Whether a message lies at this place, rather than a timer.
  func isMessage(_ place: Int) -> Bool { place >= timers.count }

  /// Whether a message arrives at or before an instant.
  func hasMessage(dueBy instant: Instant) -> Bool { messages.hasMessage(dueBy: instant) }

  /// Takes out the copy of a message that `next` has found at this place.
  mutating func takeNextMessage(at place: Int) -> Envelope {
    heap.removeFirst()
    return removeMessage(at: place)
  }

  /// Takes out the timer that `next` has found at this place.
  mutating func takeNextTimer(at place: Int) -> PendingEvent? {
    heap.removeFirst()
    timers[place].key = EventQueueKey(due: 0, ticket: 0, place: 0)
    return removeTimer(place)
  }

  // MARK: Everything

  /// The keys of everything pending, in the order in which it will happen; held messages last, in the order
  /// in which they were sent.
  private var keys: [EventQueueKey] { unorderedKeys.sorted() }

  private var timerKeys: [EventQueueKey] {
    timers.indices.filter { timers[$0].ticket != 0 }.map {
      EventQueueKey(due: timers[$0].due, ticket: timers[$0].ticket, place: $0)
    }
  }

  private var unorderedKeys: [EventQueueKey] {
    var keys: [EventQueueKey] = timerKeys
    keys.reserveCapacity(count)
    for place in messages.places {
      let due = messages[place]?.due?.microseconds ?? .max
      keys.append(
        EventQueueKey(due: due, ticket: messages.ticket(at: place), place: timers.count + place))
    }
    return keys
  }

  /// What lies at a place, or nil.
  func pending(at place: Int) -> PendingEvent? {
    isMessage(place)
      ? messages[place - timers.count].map { .delivery($0) } : timers[place].pending
  }

  /// Everything pending with its place, in the same order.
  var all: [(place: Int, pending: PendingEvent)] {
    keys.compactMap { key in pending(at: key.place).map { (key.place, $0) } }
  }

  /// The timers of the nodes that are set, in the same order.
  var pendingTimers: [PendingTimer] {
    timerKeys.sorted().compactMap { timers[$0.place].pendingTimer }
  }

  /// What happens next, without taking it out.
  var first: PendingEvent? {
    guard let key = unorderedKeys.min(), let event = pending(at: key.place), event.due != nil
    else { return nil }
    return event
  }
}

extension EventQueue: Equatable {
  /// The same things in the same order: which places they lie at, and which keys are left over in the heap,
  /// nobody can tell.
  static func == (one: EventQueue, other: EventQueue) -> Bool {
    guard one.count == other.count else { return false }
    return zip(one.keys, other.keys).allSatisfy {
      one.pending(at: $0.place) == other.pending(at: $1.place)
    }
  }
}

extension EventQueue: Fingerprintable {
  func combine(into fingerprint: inout Fingerprint) {
    fingerprint.combine(count)
    for key in keys {
      if isMessage(key.place) {
        fingerprint.combine(messages[key.place - timers.count])
      } else {
        fingerprint.combine(timers[key.place].pending)
      }
    }
  }
}
