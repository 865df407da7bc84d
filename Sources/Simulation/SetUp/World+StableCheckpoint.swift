package import PBFT

extension World {
  /// Whether a running replica has taken a checkpoint at `n`, and has no proof for it yet.
  package func hasUnstableCheckpoint(_ n: SequenceNumber, at id: ReplicaID) -> Bool {
    guard let replica = pbftReplica(id), !isCrashed(id), n > replica.lastStableCheckpoint else {
      return false
    }
    return replica.ownCheckpoints.contains { $0.sequence == n }
  }

  /// Returns the deliveries that make such checkpoints stable, each with 2f + 1 CHECKPOINTs (§4.3).
  package func commandsToStabilise(_ n: SequenceNumber, at ids: [ReplicaID]) throws(CommandError)
    -> [Command]
  {
    let planner: AdvancePlanner = AdvancePlanner(self)
    for id in ids {
      let votes: [Envelope] = planner.messages(.checkpoint, to: .replica(id)).filter {
        $0.message.sequence == n
      }
      guard planner.deliver(votes, until: { planner[id].lastStableCheckpoint >= n }) else {
        throw CommandError(
          "\(id) needs CHECKPOINTs from \(settings.voteThresholds.quorum) replicas that have executed seq \(n.number), and too few are in flight"
        )
      }
    }
    return planner.plan.commands
  }
}
