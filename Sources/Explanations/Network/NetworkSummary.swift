internal import PBFT
package import Simulation

/// A summary of the network faults in force at one moment, including any partition that they form.
package struct NetworkSummary: Equatable, Sendable {
  package let faults: [ActiveLinkFault]
  /// The sides of the partition that the cut links form; empty if they do not partition the
  /// replicas.
  ///
  /// A client belongs to a side if it is connected to all of that side's replicas and cut off from
  /// the rest.
  package private(set) var partitionSides: [[LinkEndpoint]] = []
  /// The faults that are not part of the partition.
  package private(set) var otherFaults: [ActiveLinkFault] = []
  /// All link endpoints: the replicas, then the clients.
  ///
  /// If the `twin` command has cloned a replica, the clone comes directly after the original.
  package let endpoints: [LinkEndpoint]
  package let timeoutOverrides: [TimeoutOverride]
  /// The link faults grouped by the command that caused them, the most severe first.
  let faultsByCommand: [LinkCondition]

  package init(_ world: World) {
    faults = world.activeLinkFaults
    otherFaults = faults
    faultsByCommand = world.linkConditions
    timeoutOverrides = world.timeoutOverrides
    let replicas = world.machines.flatMap { id in
      [LinkEndpoint(principal: .replica(id))]
        + (world.twin(of: id) == nil ? [] : [LinkEndpoint(principal: .replica(id), isTwin: true)])
    }
    let clients = world.clients.map { LinkEndpoint(principal: .client($0.id)) }
    endpoints = replicas + clients
    findPartitionSides(replicas, clients)
  }

  /// Returns whether a summary would have nothing to report, without making one.
  package static func isEmpty(for world: World) -> Bool {
    world.activeLinkFaults.isEmpty && world.timeoutOverrides.isEmpty
  }

  private mutating func findPartitionSides(_ replicas: [LinkEndpoint], _ clients: [LinkEndpoint]) {
    var unreachableNodesBySender: [LinkEndpoint: Set<LinkEndpoint>] = [:]
    for fault in faults where fault.isCut {
      unreachableNodesBySender[fault.from, default: []].insert(fault.to)
    }
    guard !unreachableNodesBySender.isEmpty else { return }
    func isCut(_ from: LinkEndpoint, _ to: LinkEndpoint) -> Bool {
      unreachableNodesBySender[from]?.contains(to) == true
    }
    func areConnected(_ first: LinkEndpoint, _ second: LinkEndpoint) -> Bool {
      !isCut(first, second) && !isCut(second, first)
    }
    // The `twin` command runs one replica as two copies. No link joins those copies, so they count
    // as disconnected.
    func areDisconnected(_ first: LinkEndpoint, _ second: LinkEndpoint) -> Bool {
      first.principal == second.principal || (isCut(first, second) && isCut(second, first))
    }
    var groups: [[LinkEndpoint]] = []
    for replica in replicas {
      if let index = groups.firstIndex(where: { $0.allSatisfy { areConnected($0, replica) } }) {
        groups[index].append(replica)
      } else {
        groups.append([replica])
      }
    }
    let isPartition = groups.indices.allSatisfy { index in
      groups[..<index].joined().allSatisfy { earlier in
        groups[index].allSatisfy { areDisconnected($0, earlier) }
      }
    }
    guard groups.count > 1, isPartition else { return }
    let replicaGroups = groups
    for client in clients {
      let reachableGroups = replicaGroups.indices.filter {
        replicaGroups[$0].allSatisfy { areConnected(client, $0) }
      }
      let unreachableGroups = replicaGroups.indices.filter {
        replicaGroups[$0].allSatisfy { areDisconnected(client, $0) }
      }
      if reachableGroups.count == 1, unreachableGroups.count == replicaGroups.count - 1 {
        groups[reachableGroups[0]].append(client)
      }
    }
    self.partitionSides = groups
    func group(of end: LinkEndpoint) -> Int? { groups.firstIndex { $0.contains(end) } }
    otherFaults = faults.filter { fault in
      guard fault.isCut, let senderSide = group(of: fault.from),
        let recipientSide = group(of: fault.to)
      else {
        return true
      }
      return senderSide == recipientSide
    }
  }
}
