public import PBFT

/// How one direction of one link treats what is sent over it.
public struct LinkState: Hashable, Sendable {
  /// Added to the latency.
  public var delay = Duration(microseconds: 0)
  /// A random delay up to this, drawn for each message.
  public var jitter = Duration(microseconds: 0)
  public var isCut = false
  public var isHeld = false
  /// How many of a hundred messages are lost.
  public var lossPercent = 0
  /// How many of a hundred messages arrive twice.
  public var duplicatePercent = 0

  /// As it should be.
  public init() {}

  public var isFaulty: Bool { self != LinkState() }
}

/// What a fault does to the messages that it concerns.
enum LinkEffect: Hashable, Sendable {
  case delay(Duration), jitter(Duration), hold, cut, lose(percent: Int), duplicate(percent: Int)

  func apply(to state: inout LinkState) {
    switch self {
    case .delay(let duration): state.delay = duration
    case .jitter(let duration): state.jitter = duration
    case .hold: state.isHeld = true
    case .cut: state.isCut = true
    case .lose(let percent): state.lossPercent = percent
    case .duplicate(let percent): state.duplicatePercent = percent
    }
  }

  /// Which of the effects it is, whatever its amount.
  var number: Int {
    switch self {
    case .delay: 0
    case .jitter: 1
    case .hold: 2
    case .cut: 3
    case .lose: 4
    case .duplicate: 5
    }
  }

  /// Whether none of the messages that it concerns gets through.
  var isTotal: Bool {
    switch self {
    case .hold, .cut, .lose(percent: 100): true
    default: false
    }
  }

  /// Its amount: a time in microseconds, or a share in percent.
  var amount: Int {
    switch self {
    case .delay(let duration), .jitter(let duration): duration.microseconds
    case .lose(let percent), .duplicate(let percent): percent
    case .hold, .cut: 1
    }
  }
}

/// A fault of links, while it is in force.
struct LinkFault: Hashable, Sendable {
  let command: Command
  let effect: LinkEffect
  let only: MessageFilter
  /// The links that it concerns, by their places.
  var places: [Bool]
}

/// All links, by direction.
///
/// Every principal has one to every other, and so has the second copy of every replica: as long as nobody makes a
/// difference, each is as that of the first.
package struct Links: Hashable, Sendable {
  let replicaCount: Int
  let clientCount: Int
  /// Whether the last client is the administrator.
  let hasAdministrator: Bool
  /// In order of the commands that made them.
  private(set) var faults: [LinkFault] = []
  /// What those faults come to that concern all messages, link by link.
  private(set) var states: [LinkState]
  /// Whether some fault concerns some messages only.
  private var isSelective = false

  init(replicaCount: Int, clientCount: Int, hasAdministrator: Bool = false) {
    self.replicaCount = replicaCount
    self.hasAdministrator = hasAdministrator
    self.clientCount = clientCount
    let width = 2 * replicaCount + clientCount
    states = Array(repeating: LinkState(), count: width * width)
  }

  package var areFaulty: Bool { !faults.isEmpty }

  /// How many ends there are without second copies, which come after them.
  var endCount: Int { replicaCount + clientCount }
  private var width: Int { endCount + replicaCount }

  @inline(__always)
  func index(of principal: Principal) -> Int {
    switch principal {
    case .replica(let replica): replica.index
    case .client(let client): replicaCount + client.index
    }
  }

  private func place(of link: Link) -> Int {
    let from = index(of: link.from) + (link.fromTwin ? endCount : 0)
    let to = index(of: link.to) + (link.toTwin ? endCount : 0)
    return from * width + to
  }

  /// The link at a place; nil where both its ends are the same replica or client.
  func link(at place: Int) -> Link? {
    let (from, fromTwin) = end(place / width)
    let (to, toTwin) = end(place % width)
    return from == to ? nil : Link(from, to, fromTwin: fromTwin, toTwin: toTwin)
  }

  private func end(_ index: Int) -> (Principal, isTwin: Bool) {
    if index < replicaCount { return (.replica(ReplicaID(index)), false) }
    if hasAdministrator, index == endCount - 1 {
      return (.client(.administrator(after: clientCount - 1)), false)
    }
    if index < endCount { return (.client(ClientID(index - replicaCount)), false) }
    return (.replica(ReplicaID(index - endCount)), true)
  }

  /// How everything that is sent over a link is treated.
  package func state(of link: Link) -> LinkState { states[place(of: link)] }

  /// How a message is treated on a link.
  package func treatment(of message: Message, on link: Link) -> LinkState {
    state(of: link) { $0.matches(message) }
  }

  /// How every message of a kind is treated on a link, whatever view and number it names.
  package func treatment(of kind: Message.Kind, on link: Link) -> LinkState {
    state(of: link) { $0.covers(MessageFilter(kind)) }
  }

  /// What all faults of a link come to that concern all messages, and then some of the others.
  private func state(of link: Link, with isMeant: (MessageFilter) -> Bool) -> LinkState {
    let place = place(of: link)
    var state = states[place]
    guard isSelective else { return state }
    for fault in faults
    where fault.only != .everything && fault.places[place] && isMeant(fault.only) {
      fault.effect.apply(to: &state)
    }
    return state
  }

  /// Whether nothing gets through, or nothing of some kind.
  func isDown(_ link: Link) -> Bool {
    let place = place(of: link)
    return faults.contains { $0.places[place] && $0.effect.isTotal }
  }

  /// Adds a fault from now on; where a link already has a fault of this kind, the new one replaces it.
  mutating func add(
    _ effect: LinkEffect, only: MessageFilter = .everything, by command: Command,
    where isMeant: (Link) -> Bool
  ) {
    let places = states.indices.map { link(at: $0).map(isMeant) ?? false }
    for index in faults.indices
    where faults[index].effect.number == effect.number && only.covers(faults[index].only) {
      for place in places.indices where places[place] { faults[index].places[place] = false }
    }
    // `lose R1>R2 0%` is no fault, unless it is an exception to one.
    let isException = faults.contains { fault in
      fault.effect.number == effect.number && fault.only.overlaps(only)
        && places.indices.contains { places[$0] && fault.places[$0] }
    }
    if effect.amount > 0 || isException {
      faults.append(LinkFault(command: command, effect: effect, only: only, places: places))
    }
    count()
  }

  /// Takes back what concerns these messages and no others.
  mutating func heal(_ pattern: LinkPattern) {
    for place in states.indices {
      guard let link = link(at: place), pattern.matches(link) else { continue }
      for index in faults.indices where pattern.only.covers(faults[index].only) {
        faults[index].places[place] = false
      }
    }
    count()
  }

  /// The links of a replica's second copy are again as those of the first.
  mutating func endTwin(of replica: ReplicaID) {
    for place in states.indices {
      guard let link = link(at: place) else { continue }
      let isFromHere = link.fromTwin && link.from == .replica(replica)
      let isToHere = link.toTwin && link.to == .replica(replica)
      guard isFromHere || isToHere else { continue }
      let first = self.place(
        of: Link(
          link.from, link.to, fromTwin: link.fromTwin && !isFromHere,
          toTwin: link.toTwin && !isToHere))
      for index in faults.indices { faults[index].places[place] = faults[index].places[first] }
    }
    count()
  }

  private mutating func count() {
    faults.removeAll { !$0.places.contains(true) }
    isSelective = faults.contains { $0.only != .everything }
    for place in states.indices { states[place] = LinkState() }
    for fault in faults where fault.only == .everything {
      for place in states.indices where fault.places[place] {
        fault.effect.apply(to: &states[place])
      }
    }
  }

  /// Link by link, second copies left out.
  var statesOfFirstCopies: [LinkState] {
    (0..<endCount).flatMap { states[($0 * width)..<($0 * width + endCount)] }
  }

  /// The links of second copies that are treated otherwise than those of the first, with their places.
  var statesOfSecondCopies: [(place: Int, state: LinkState)] {
    states.indices.compactMap { place in
      guard let link = link(at: place), link.fromTwin || link.toTwin else { return nil }
      let first = self.place(of: Link(link.from, link.to))
      return states[place] == states[first] ? nil : (place, states[place])
    }
  }

  /// The links, second copies left out, that treat no message as they should, in order.
  var faulty: [(from: Principal, to: Principal, state: LinkState)] {
    guard areFaulty else { return [] }
    return states.indices.compactMap { place in
      guard states[place].isFaulty, let link = link(at: place), !link.fromTwin, !link.toTwin else {
        return nil
      }
      return (link.from, link.to, states[place])
    }
  }
}
