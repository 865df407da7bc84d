internal import PBFT
package import Simulation

extension Diagnosis {
  /// Diagnoses what the replica waits for whose view-change timer is the next event.
  ///
  /// A client's wait has the same cause only until its request executes somewhere: a backup's timer
  /// stops when the backup executes the request, whatever becomes of the replies (§4.4).
  package init(ofTimeoutIn world: World) {
    let clientGoals: [WaitGoal] = Diagnosis(of: world).waits.compactMap {
      switch ($0.goal, $0.reason.fact) {
      case (_, .replies), (_, .fullResult): nil
      case (.result, _): $0.goal
      default: nil
      }
    }
    let goal: WaitGoal? =
      clientGoals.first ?? world.goalOfExpiringTimer ?? world.replicaGoal(in: world.clusterView)
    self.init(.goals([goal].compactMap(\.self)), of: world)
  }
}

extension World {
  /// The view or the execution that would have stopped the timer that is about to expire.
  fileprivate var goalOfExpiringTimer: WaitGoal? {
    guard case .alarm(let timer) = nextEvent, case .replica(let id) = timer.owner else {
      return nil
    }
    let replica: ReplicaSummary = summary(of: id)
    guard replica.isActive else { return .view(replica.view, at: id) }
    return machines.contains { lastExecuted(of: $0) > replica.lastExecuted }
      ? .phase(.executed, replica.lastExecuted.next, at: id) : nil
  }
}
