package import PBFT

/// The ordinary commands that make every running replica leave the view with its log as it stands.
package struct EndViewPlan: Sendable {
  package let oldView: View
  package let lostMessages: [Message.Kind]
  package let replicas: [ReplicaID]
  package let commands: [Command]

  /// Ends the latest view in which a replica is active or, if none is, the earliest that is awaited.
  package init(_ world: World) throws(CommandError) {
    guard world.supports(.certificates) else {
      throw CommandError(
        "`end-view` works only in PBFT", help: "type `change view` to replace the leader")
    }
    guard !world.rulesOff.contains(.timeout) else {
      throw CommandError("no replica can time out", help: "type `rule timeout on` first")
    }
    let running: [Replica] = world.pbftReplicas.filter {
      !world.isCrashed($0.id) && $0.isMember && $0.view.epoch == world.members.epoch
    }
    guard let view = running.filter(\.isActive).map(\.view).max() ?? running.map(\.view).min()
    else {
      throw CommandError("no member of the cluster is running", help: "restart one first")
    }
    let leaving: [Replica] = running.filter { $0.view <= view }
    let lost: [MessageFilter] = world.inFlight.sorted { $0.id < $1.id }.compactMap { envelope in
      envelope.message.view.flatMap {
        (View(0)...view).contains($0) ? MessageFilter(envelope.message.kind, views: $0...$0) : nil
      }
    }
    (oldView, lostMessages, replicas) = (view, lost.compactMap(\.kind), leaving.map(\.id))
    // Each timeout moves a replica on by one view (§4.4).
    let timeouts: [Command] = leaving.flatMap {
      Array(repeating: .fire(.replica($0.id), .viewChange), count: view.number - $0.view.number + 1)
    }
    commands =
      lost.uniqued().map { .each(.drop, LinkPattern(from: nil, to: nil, only: $0)) } + timeouts
  }
}
