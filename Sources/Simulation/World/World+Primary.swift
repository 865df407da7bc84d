package import PBFT

extension World {
  /// The current primary, as shown in the status line and as meant by the word `primary` in
  /// commands.
  ///
  /// During a view change this is the old primary until it stops leading, and then the primary of
  /// the highest requested view.
  package var currentPrimary: ReplicaID? {
    guard `protocol` != nil else { return runningLeaders.count == 1 ? runningLeaders[0] : nil }
    let (requestedView, enteredView): (View, View?) = highestViews
    if let enteredView, leads(settings.primary(of: enteredView), enteredView) {
      return settings.primary(of: enteredView)
    }
    return settings.primary(of: requestedView)
  }

  /// The replicas that act as leader and have not crashed.
  package var runningLeaders: [ReplicaID] {
    machines.filter { summary(of: $0).isLeader && !isCrashed($0) }
  }

  /// Whether a replica is running and acts as the leader of this view.
  package func leads(_ replica: ReplicaID, _ view: View) -> Bool {
    summary(of: replica).isLeader && !isCrashed(replica) && viewStatus(of: replica)?.view == view
  }
}
