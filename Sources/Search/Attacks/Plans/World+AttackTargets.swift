internal import PBFT
internal import Simulation

/// The views, sequence numbers and machines at which moves aim.
extension World {
  /// Returns the view that the cluster would reach after `count` more view changes.
  func view(afterViewChanges count: Int) -> View {
    let views: (requested: View, entered: View?) = highestViews
    return settings.view(count, after: views.entered ?? views.requested)
  }

  /// The lowest sequence number above all that a correct replica has logged or executed.
  var nextFreeSequence: SequenceNumber {
    (correctReplicas.map(summary).map { max($0.lastLoggedSequence, $0.lastExecuted) }.max() ?? .zero)
      .next
  }

  /// Orders replicas by what they have executed, and then by whether the next request has prepared.
  func progressRank(of replica: ReplicaID) -> Int {
    let n: SequenceNumber = lastExecuted(of: replica)
    return 2 * n.number + (holds(.phase(.prepared, n.next, nil, .replica(replica))) ? 1 : 0)
  }

  /// The correct machines that could join the cluster.
  var spareMachines: [ReplicaID] {
    machines.filter { !members.replicas.contains($0) && !isFaulty($0) && !isCrashed($0) }
  }

  /// Returns the administrator's request for a membership change, if it has anything to change.
  func membershipCommands(joining: [ReplicaID], leaving: [ReplicaID]) -> [Command] {
    guard !(joining + leaving).isEmpty else { return [] }
    let change: MembershipChange = MembershipChange(
      for: members.epoch, joining: joining, leaving: leaving)
    return clients.filter(\.id.isAdministrator).map { .request($0.id, .members(change)) }
  }
}

extension Settings {
  /// Returns the view that is `count` view changes after `view`.
  func view(_ count: Int, after view: View) -> View {
    guard `protocol`.hasBallots else { return View(view.numberInEpoch + count, in: view.epoch) }
    // A Multi-Paxos ballot consists of a round and a leader. Each leader change moves to the next
    // round and the next replica.
    return View((view.numberInEpoch + count) % cluster.replicaCount, in: view.epoch + count)
  }
}
