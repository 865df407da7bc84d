package import PBFT
package import Simulation

/// The event that ends a wait.
package enum WaitGoal: Hashable, Sendable {
  /// The client accepts a result.
  case result(RequestName)
  /// The sequence number reaches the phase, or the replica gets past it by state transfer.
  case phase(Milestone, SequenceNumber, at: ReplicaID)
  /// The replica, or any correct one if none is given, enters this view or a later one.
  case view(View, at: ReplicaID?)
  case stableCheckpoint(SequenceNumber, at: ReplicaID)

  /// Returns whether a PBFT replica has accepted, for `n`, the proposal that this goal concerns.
  func agrees(with id: ReplicaID, on n: SequenceNumber, in world: World) -> Bool {
    guard let slot = world.pbftReplica(id)?.log[n], let proposal = slot.prePrepare else {
      return false
    }
    return switch self {
    case .result(let name): slot.batch?.requests.contains { RequestName($0) == name } == true
    case .phase(_, _, let replica):
      world.pbftReplica(replica)?.log[n]?.prePrepare?.digest == proposal.digest
    case .view, .stableCheckpoint: false
    }
  }

  func isMet(in world: World) -> Bool {
    switch self {
    case .result(let name):
      world.clients[name.client.index].waiting(for: name.timestamp) == nil
    case .phase(let milestone, let n, let id):
      world.lastExecuted(of: id) >= n
        || milestone != .executed && world.hasReached(milestone, n, at: id)
    case .view(let view, let id): world.holds(.view(view, id.map(Scope.replica) ?? .anyCorrect))
    case .stableCheckpoint(let n, let id): world.pbftReplica(id)?.lastStableCheckpoint ?? n >= n
    }
  }

  /// The node whose events can meet the goal; nil if there are several.
  var node: Principal? {
    switch self {
    case .result(let name): .client(name.client)
    case .phase(_, _, let id), .stableCheckpoint(_, let id): .replica(id)
    case .view(_, let id): id.map(Principal.replica)
    }
  }
}

extension World {
  /// The most important unfinished work of the correct replicas.
  func replicaGoal(in clusterView: ClusterView) -> WaitGoal? {
    let replicas: [ReplicaID] = correctReplicas
    if clusterView.isChanging, !replicas.isEmpty { return .view(clusterView.view, at: nil) }
    let changing: [ReplicaSummary] = replicas.map(summary).filter { !$0.isActive }
    if let replica = changing.min(by: { $0.view < $1.view }) {
      return .view(max(replica.view, clusterView.view), at: replica.id)
    }
    let highestExecuted: SequenceNumber = replicas.map(lastExecuted).max() ?? .zero
    if let id = replicas.first(where: { lastExecuted(of: $0) < highestExecuted }) {
      return .phase(.executed, lastExecuted(of: id).next, at: id)
    }
    for replica in replicas.compactMap(pbftReplica) {
      if let n = replica.ownCheckpoints.last?.sequence,
        n > max(replica.lowWatermark, replica.lastStableCheckpoint)
      {
        return .stableCheckpoint(n, at: replica.id)
      }
    }
    return nil
  }

  /// Explains why a goal is not met; nil if it is.
  func whyNot(_ goal: WaitGoal) -> Reason? {
    guard !goal.isMet(in: self) else { return nil }
    var analyser: WaitAnalyser = WaitAnalyser(self)
    switch goal {
    case .result(let name):
      // A request that is still queued waits for the oldest one.
      let client: Client = clients[name.client.index]
      return analyser.waitingRequest(of: client.waiting(for: name.timestamp) ?? client)?.reason
    case .phase(let milestone, let n, let id): return whyNot(milestone, n, at: id)
    case .stableCheckpoint(_, let id): return analyser.whyNotStable(analyser.pbftReplica(id)).first
    case .view(let view, let id):
      guard supports(.certificates) else { return analyser.whyNotFollowing(id) }
      guard let id else { return analyser.whyNoActiveView() }
      return analyser.whyInOtherView(analyser.pbftReplica(id), from: view)
    }
  }
}
