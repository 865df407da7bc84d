public import PBFT

/// The combined effect of the faults on a one-way link.
public struct LinkState: Hashable, Sendable {
  /// A fixed delay added to the latency of each message.
  public var delay = Duration(microseconds: 0)
  /// The upper bound of a random delay drawn for each message.
  public var jitter = Duration(microseconds: 0)
  public var isCut = false
  /// Whether the link holds messages back instead of delivering them.
  public var isHeld = false
  /// The percentage of messages that are lost.
  public var lossPercent = 0
  /// The percentage of messages that are delivered twice.
  public var duplicatePercent = 0

  /// Creates the state of a link without faults.
  public init() {}

  public var isFaulty: Bool { self != LinkState() }
}

/// The effect of a link fault on the messages that it matches.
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

  /// A number that identifies the kind of effect, regardless of its magnitude.
  var kindID: Int {
    switch self {
    case .delay: 0
    case .jitter: 1
    case .hold: 2
    case .cut: 3
    case .lose: 4
    case .duplicate: 5
    }
  }

  /// Whether the effect stops every matching message.
  var blocksAllMessages: Bool {
    switch self {
    case .hold, .cut, .lose(percent: 100): true
    default: false
    }
  }

  /// The size of the effect, where zero means no effect.
  ///
  /// It is in microseconds for delay and jitter, and in percent for loss and duplication. It is
  /// always 1 for `hold` and `cut`.
  var magnitude: Int {
    switch self {
    case .delay(let duration), .jitter(let duration): duration.microseconds
    case .lose(let percent), .duplicate(let percent): percent
    case .hold, .cut: 1
    }
  }
}

/// An active fault on one or more links.
struct LinkFault: Hashable, Sendable {
  let command: Command
  let effect: LinkEffect
  let filter: MessageFilter
  /// One flag per link, which is true if the fault affects that link.
  var affectedLinks: [Bool]
}

/// The state of all one-way links in the network.
///
/// Links connect every pair of nodes: replicas, clients and twins (second copies of replicas). A
/// twin's links behave like those of the original replica, unless a fault applies to only one of
/// the two copies.
package struct Links: Hashable, Sendable {
  let replicaCount: Int
  let clientCount: Int
  /// Whether the last client is the administrator, which may request membership changes.
  let hasAdministrator: Bool
  /// The active faults, in the order in which they were added.
  private(set) var faults: [LinkFault] = []
  /// For each link, the combined effect of the faults that apply to all messages.
  private(set) var states: [LinkState]
  /// Whether any fault applies only to certain messages.
  private var hasMessageSpecificFaults = false

  init(replicaCount: Int, clientCount: Int, hasAdministrator: Bool = false) {
    self.replicaCount = replicaCount
    self.hasAdministrator = hasAdministrator
    self.clientCount = clientCount
    let totalEndpointCount = 2 * replicaCount + clientCount
    states = Array(repeating: LinkState(), count: totalEndpointCount * totalEndpointCount)
  }

  package var hasFaults: Bool { !faults.isEmpty }

  /// The number of replicas and clients.
  ///
  /// Second copies of replicas (twins) are not counted, and their endpoint indices start at this
  /// value.
  var endpointCount: Int { replicaCount + clientCount }
  /// The number of endpoints, counting each replica twice because a Byzantine replica can run as
  /// two copies.
  private var endpointCapacity: Int { endpointCount + replicaCount }

  @inline(__always)
  func index(of principal: Principal) -> Int {
    switch principal {
    case .replica(let replica): replica.index
    case .client(let client): replicaCount + client.index
    }
  }

  private func linkIndex(of link: Link) -> Int {
    let senderIndex = index(of: link.from) + (link.fromTwin ? endpointCount : 0)
    let recipientIndex = index(of: link.to) + (link.toTwin ? endpointCount : 0)
    return senderIndex * endpointCapacity + recipientIndex
  }

  /// Returns the link with this index, or nil if both its ends are the same replica or client.
  func link(at linkIndex: Int) -> Link? {
    let (from, fromTwin) = endpoint(linkIndex / endpointCapacity)
    let (to, toTwin) = endpoint(linkIndex % endpointCapacity)
    return from == to ? nil : Link(from, to, fromTwin: fromTwin, toTwin: toTwin)
  }

  private func endpoint(_ index: Int) -> (Principal, isTwin: Bool) {
    if index < replicaCount { return (.replica(ReplicaID(index)), false) }
    if hasAdministrator, index == endpointCount - 1 {
      return (.client(.administrator(after: clientCount - 1)), false)
    }
    if index < endpointCount { return (.client(ClientID(index - replicaCount)), false) }
    return (.replica(ReplicaID(index - endpointCount)), true)
  }

  /// Returns the combined effect of the faults that apply to all messages on a link.
  package func state(of link: Link) -> LinkState { states[linkIndex(of: link)] }

  /// Returns the combined effect of the faults that apply to this message on a link.
  package func faultEffects(for message: Message, on link: Link) -> LinkState {
    state(of: link) { $0.matches(message) }
  }

  /// Returns the combined effect of a link's faults on messages of the given kind.
  ///
  /// A fault that is limited to certain views or sequence numbers counts only if those are given.
  package func faultEffects(
    for kind: Message.Kind, _ view: View? = nil, _ n: SequenceNumber? = nil, on link: Link
  ) -> LinkState {
    state(of: link) { $0.matches(kind, view, n) }
  }

  /// Returns the combined effect of a link's faults.
  ///
  /// A fault that applies only to certain messages is included only if its filter satisfies
  /// `isSelected`.
  private func state(of link: Link, with isSelected: (MessageFilter) -> Bool) -> LinkState {
    let linkIndex = linkIndex(of: link)
    var state = states[linkIndex]
    guard hasMessageSpecificFaults else { return state }
    for fault in faults
    where fault.filter != .everything && fault.affectedLinks[linkIndex] && isSelected(fault.filter)
    {
      fault.effect.apply(to: &state)
    }
    return state
  }

  /// Whether the link is cut, holds messages back or has 100% loss.
  ///
  /// A fault counts even if it applies only to certain messages.
  func isDown(_ link: Link) -> Bool {
    let linkIndex = linkIndex(of: link)
    return faults.contains { $0.affectedLinks[linkIndex] && $0.effect.blocksAllMessages }
  }

  /// Adds a fault to the selected links.
  ///
  /// On those links, the new fault replaces any older fault of the same kind that it fully covers.
  /// For example, a delay of all messages replaces a delay of COMMITs.
  mutating func add(
    _ effect: LinkEffect, only: MessageFilter = .everything, by command: Command,
    where isSelected: (Link) -> Bool
  ) {
    let affectedLinks = states.indices.map { link(at: $0).map(isSelected) ?? false }
    for index in faults.indices
    where faults[index].effect.kindID == effect.kindID && only.covers(faults[index].filter) {
      for linkIndex in affectedLinks.indices where affectedLinks[linkIndex] {
        faults[index].affectedLinks[linkIndex] = false
      }
    }
    // A fault such as 0% loss is worth keeping only if it overrides another fault. For example, 0%
    // loss of COMMITs exempts them from a 50% loss of all messages.
    let overridesAnotherFault = faults.contains { fault in
      fault.effect.kindID == effect.kindID && fault.filter.overlaps(only)
        && affectedLinks.indices.contains { affectedLinks[$0] && fault.affectedLinks[$0] }
    }
    if effect.magnitude > 0 || overridesAnotherFault {
      faults.append(
        LinkFault(command: command, effect: effect, filter: only, affectedLinks: affectedLinks))
    }
    recomputeStates()
  }

  /// Removes faults from the links that match the pattern.
  ///
  /// A fault stays if it also affects messages that the pattern does not match.
  mutating func heal(_ pattern: LinkPattern) {
    for linkIndex in states.indices {
      guard let link = link(at: linkIndex), pattern.matches(link) else { continue }
      for index in faults.indices where pattern.filter.covers(faults[index].filter) {
        faults[index].affectedLinks[linkIndex] = false
      }
    }
    recomputeStates()
  }

  /// Removes the fault that a command has created.
  mutating func removeFault(_ command: Command) {
    faults.removeAll { $0.command == command }
    recomputeStates()
  }

  /// Resets the links of a replica's second copy (its twin) to match those of the original.
  mutating func resetLinksOfSecondCopy(of replica: ReplicaID) {
    for linkIndex in states.indices {
      guard let link = link(at: linkIndex) else { continue }
      let isFromSecondCopy = link.fromTwin && link.from == .replica(replica)
      let isToSecondCopy = link.toTwin && link.to == .replica(replica)
      guard isFromSecondCopy || isToSecondCopy else { continue }
      let originalIndex = self.linkIndex(
        of: Link(
          link.from, link.to, fromTwin: link.fromTwin && !isFromSecondCopy,
          toTwin: link.toTwin && !isToSecondCopy))
      for index in faults.indices {
        faults[index].affectedLinks[linkIndex] = faults[index].affectedLinks[originalIndex]
      }
    }
    recomputeStates()
  }

  private mutating func recomputeStates() {
    faults.removeAll { !$0.affectedLinks.contains(true) }
    hasMessageSpecificFaults = faults.contains { $0.filter != .everything }
    for linkIndex in states.indices { states[linkIndex] = LinkState() }
    for fault in faults where fault.filter == .everything {
      for linkIndex in states.indices where fault.affectedLinks[linkIndex] {
        fault.effect.apply(to: &states[linkIndex])
      }
    }
  }

  /// The states of all links that do not involve a twin (the second copy of a replica).
  var statesExcludingSecondCopies: [LinkState] {
    (0..<endpointCount).flatMap {
      states[($0 * endpointCapacity)..<($0 * endpointCapacity + endpointCount)]
    }
  }

  /// The links on which a replica's second copy (its twin) has different faults from the original.
  ///
  /// Faults that are limited to certain messages are ignored.
  var secondCopyLinkOverrides: [(linkIndex: Int, state: LinkState)] {
    states.indices.compactMap { linkIndex in
      guard let link = link(at: linkIndex), link.fromTwin || link.toTwin else { return nil }
      let originalIndex = self.linkIndex(of: Link(link.from, link.to))
      return states[linkIndex] == states[originalIndex] ? nil : (linkIndex, states[linkIndex])
    }
  }

  /// The faulty links, ignoring faults that are limited to certain messages.
  ///
  /// The links of twins (second copies of replicas) are excluded.
  var faultyLinks: [(from: Principal, to: Principal, state: LinkState)] {
    guard hasFaults else { return [] }
    return states.indices.compactMap { linkIndex in
      guard states[linkIndex].isFaulty, let link = link(at: linkIndex), !link.fromTwin, !link.toTwin
      else {
        return nil
      }
      return (link.from, link.to, states[linkIndex])
    }
  }
}
