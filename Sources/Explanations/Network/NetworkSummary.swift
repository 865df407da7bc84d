internal import PBFT
package import Simulation

/// A summary of the network faults in force at one moment, including any partition that they form.
package struct NetworkSummary: Equatable, Sendable {
  package let faults: [ActiveLinkFault]
  /// The sides of the partition that the cut links form; empty if they do not partition the
  /// replicas.
  ///
  /// A client belongs to a side if it reaches only that side.
  package private(set) var groups: [[LinkEndpoint]] = []
  /// The faults that are not part of the partition.
  package private(set) var rest: [ActiveLinkFault] = []
  /// Every replica, followed by its second copy while there is one, and then the clients.
  package let ends: [LinkEndpoint]
  package let timeouts: [TimeoutOverride]
  /// The link faults grouped by the command that caused them, the most severe first.
  let conditions: [LinkCondition]

  package init(_ world: World) {
    faults = world.activeLinkFaults
    rest = faults
    conditions = world.linkConditions
    timeouts = world.timeoutOverrides
    let replicas = world.machines.flatMap { id in
      [LinkEndpoint(name: .replica(id))]
        + (world.twin(of: id) == nil ? [] : [LinkEndpoint(name: .replica(id), isTwin: true)])
    }
    let clients = world.clients.map { LinkEndpoint(name: .client($0.id)) }
    ends = replicas + clients
    findGroups(replicas, clients)
  }

  private mutating func findGroups(_ replicas: [LinkEndpoint], _ clients: [LinkEndpoint]) {
    var cut: [LinkEndpoint: Set<LinkEndpoint>] = [:]
    for fault in faults where fault.isCut { cut[fault.from, default: []].insert(fault.to) }
    guard !cut.isEmpty else { return }
    func isCut(_ from: LinkEndpoint, _ to: LinkEndpoint) -> Bool { cut[from]?.contains(to) == true }
    func isWhole(_ one: LinkEndpoint, _ other: LinkEndpoint) -> Bool {
      !isCut(one, other) && !isCut(other, one)
    }
    // Two instances of one replica never exchange messages, so they may be on the same side or on
    // different sides.
    func areApart(_ one: LinkEndpoint, _ other: LinkEndpoint) -> Bool {
      one.name == other.name || (isCut(one, other) && isCut(other, one))
    }
    var groups: [[LinkEndpoint]] = []
    for replica in replicas {
      if let place = groups.firstIndex(where: { $0.allSatisfy { isWhole($0, replica) } }) {
        groups[place].append(replica)
      } else {
        groups.append([replica])
      }
    }
    let isPartition = groups.indices.allSatisfy { place in
      groups[..<place].joined().allSatisfy { other in
        groups[place].allSatisfy { areApart($0, other) }
      }
    }
    guard groups.count > 1, isPartition else { return }
    let parts = groups
    for client in clients {
      let reached = parts.indices.filter { parts[$0].allSatisfy { isWhole(client, $0) } }
      let lost = parts.indices.filter { parts[$0].allSatisfy { areApart(client, $0) } }
      if reached.count == 1, lost.count == parts.count - 1 { groups[reached[0]].append(client) }
    }
    self.groups = groups
    func group(of end: LinkEndpoint) -> Int? { groups.firstIndex { $0.contains(end) } }
    rest = faults.filter { fault in
      guard fault.isCut, let from = group(of: fault.from), let to = group(of: fault.to) else {
        return true
      }
      return from == to
    }
  }
}
