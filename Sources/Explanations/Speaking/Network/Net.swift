internal import PBFT
package import Simulation

/// What the faults of the network come to at one moment.
package struct Net: Equatable, Sendable {
  package let faults: [NetFault]
  /// Who can still talk to whom, where the cuts are a partition of the replicas; empty where they are not.
  ///
  /// A client is in a group where it reaches that one alone.
  package private(set) var groups: [[NetEnd]] = []
  /// What the partition does not tell of.
  package private(set) var rest: [NetFault] = []
  /// Every replica, followed by its second copy while there is one, and then the clients.
  package let ends: [NetEnd]
  package let timeouts: [OwnTimeout]

  package init(_ world: World) {
    faults = world.netFaults
    rest = faults
    timeouts = world.ownTimeouts
    let replicas = world.machines.flatMap { id in
      [NetEnd(name: .replica(id))]
        + (world.twin(of: id) == nil ? [] : [NetEnd(name: .replica(id), isTwin: true)])
    }
    let clients = world.clients.map { NetEnd(name: .client($0.id)) }
    ends = replicas + clients
    findGroups(replicas, clients)
  }

  private mutating func findGroups(_ replicas: [NetEnd], _ clients: [NetEnd]) {
    let cut = Set(faults.filter(\.isCut).map { [$0.from, $0.to] })
    guard !cut.isEmpty else { return }
    func isWhole(_ one: NetEnd, _ other: NetEnd) -> Bool {
      !cut.contains([one, other]) && !cut.contains([other, one])
    }
    // Two copies of one replica never talk to each other: they fit into one group and into two.
    func areApart(_ one: NetEnd, _ other: NetEnd) -> Bool {
      one.name == other.name || (cut.contains([one, other]) && cut.contains([other, one]))
    }
    var groups: [[NetEnd]] = []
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
    func group(of end: NetEnd) -> Int? { groups.firstIndex { $0.contains(end) } }
    rest = faults.filter { fault in
      guard fault.isCut, let from = group(of: fault.from), let to = group(of: fault.to) else {
        return true
      }
      return from == to
    }
  }
}
