package import PBFT

extension World {
  /// The primary as shown in the status line, and as meant by the word `primary` in commands.
  ///
  /// During a view change, the old primary normally keeps this title until it crashes or leaves its
  /// view. The title then passes to the primary of the view that the cluster is changing to.
  ///
  /// With a user-defined protocol, the value is nil unless exactly one running replica considers
  /// itself the leader.
  package var currentPrimary: ReplicaID? {
    guard `protocol` != nil else { return runningLeaders.count == 1 ? runningLeaders[0] : nil }
    let clusterView: ClusterView = clusterView
    if let enteredView = clusterView.enteredView,
      isRunningLeader(settings.primary(of: enteredView), of: enteredView)
    {
      return settings.primary(of: enteredView)
    }
    return settings.primary(of: clusterView.view)
  }

  /// The replica that is to lead after the view change that is under way, or else after the next.
  package var nextPrimary: ReplicaID {
    guard settings.protocol.hasBallots else {
      return settings.primary(of: clusterView.isChanging ? clusterView.view : clusterView.view.next)
    }
    let primary: ReplicaID = currentPrimary ?? ReplicaID(0)
    return correctReplicas.first { $0 != primary } ?? primary
  }

  /// The replicas that consider themselves the leader and have not crashed.
  package var runningLeaders: [ReplicaID] {
    machines.filter { summary(of: $0).isLeader && !isCrashed($0) }
  }

  /// Whether a replica is running and considers itself the leader of this view.
  package func isRunningLeader(_ replica: ReplicaID, of view: View) -> Bool {
    summary(of: replica).isLeader && !isCrashed(replica) && viewStatus(of: replica)?.view == view
  }
}
