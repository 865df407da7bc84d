internal import PBFT

/// The messages on their way, each at a place of its own.
///
/// They lie in small groups: when one comes or goes in a copy of a world, the copy shares all groups but its own.
struct InFlight: Sendable {
  /// A copy of a message and its ticket.
  private struct Entry: Sendable {
    /// Not above zero: the place is free, and this is the next free one, inverted.
    var ticket: Int
    var envelope: Envelope?
    /// Its contribution to the search key; zero until it is first requested.
    var searchKeyBits = UInt64(0)
  }

  private var groups: [[Entry]] = []
  private static var groupSize: Int { 4 }
  private static func group(of place: Int) -> Int { place >> 2 }
  private static func index(of place: Int) -> Int { place & 3 }
  /// The place that became free last; −1: none is free.
  private var firstFree = -1
  /// How many places there are, free ones among them.
  private(set) var count = 0

  /// The place where the next message will lie.
  @inline(__always)
  var nextPlace: Int { firstFree < 0 ? count : firstFree }

  /// Puts a message at the next place.
  @inline(__always)
  mutating func add(_ envelope: consuming Envelope, ticket: Int) {
    let place = nextPlace
    let (group, index) = (Self.group(of: place), Self.index(of: place))
    if place == count {
      if index == 0 {
        groups.append([])
        groups[group].reserveCapacity(Self.groupSize)
      }
      groups[group].append(Entry(ticket: ticket, envelope: consume envelope))
      count += 1
    } else {
      firstFree = Self.put(consume envelope, ticket: ticket, in: &groups[group][index])
    }
  }

  /// Fills a free entry, and returns the next free place.
  @inline(__always)
  private static func put(_ envelope: consuming Envelope, ticket: Int, in entry: inout Entry) -> Int
  {
    let nextFree: Int = ~entry.ticket
    entry.ticket = ticket
    entry.envelope = consume envelope
    entry.searchKeyBits = 0
    return nextFree
  }

  /// Takes out what lies at a place.
  mutating func remove(at place: Int) -> Envelope {
    let envelope = Self.take(
      &groups[Self.group(of: place)][Self.index(of: place)], nextFree: firstFree)
    firstFree = place
    return envelope
  }

  @inline(__always)
  private static func take(_ entry: inout Entry, nextFree: Int) -> Envelope {
    entry.ticket = ~nextFree
    guard let envelope = entry.envelope.take() else {
      preconditionFailure("nothing lies at this place")
    }
    return envelope
  }

  /// Puts another copy in the place of one.
  mutating func replace(at place: Int, with envelope: Envelope) {
    let ticket = ticket(at: place)
    groups[Self.group(of: place)][Self.index(of: place)] = Entry(
      ticket: ticket, envelope: envelope)
  }

  /// The ticket of what lies at a place; not above zero where nothing does.
  @inline(__always)
  func ticket(at place: Int) -> Int {
    groups[Self.group(of: place)][Self.index(of: place)].ticket
  }

  /// What lies at a place, or nil.
  subscript(place: Int) -> Envelope? {
    groups[Self.group(of: place)][Self.index(of: place)].envelope
  }

  /// The places where something lies.
  var places: some Sequence<Int> { (0..<count).lazy.filter { ticket(at: $0) > 0 } }

  /// Whether a message arrives at or before an instant.
  func hasMessage(dueBy instant: Instant) -> Bool {
    groups.contains { entries in
      entries.contains { $0.envelope?.due.map { $0 <= instant } ?? false }
    }
  }

  /// Where the copy with this number lies, or nil.
  func place(of id: Int) -> Int? {
    for (group, entries) in groups.enumerated() {
      for index in entries.indices where entries[index].envelope?.id == id {
        return group * Self.groupSize + index
      }
    }
    return nil
  }

  /// The contribution of all the messages to the search key, independent of delivery order.
  mutating func searchKeyBits() -> UInt64 {
    var sum = UInt64(0)
    for group in groups.indices {
      for index in groups[group].indices where groups[group][index].ticket > 0 {
        var situation = groups[group][index].searchKeyBits
        if situation == 0, let envelope = groups[group][index].envelope {
          situation = envelope.searchKeyBits
          groups[group][index].searchKeyBits = situation
        }
        sum &+= situation
      }
    }
    return sum
  }
}
