package import PBFT

extension World {
  /// The primary that the status line shows and that the word `primary` means in commands.
  ///
  /// During a view change, this is the old primary for as long as it acts as leader. After that it
  /// is the primary of the highest requested view. With a custom protocol, it is nil unless exactly
  /// one leader is running.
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
