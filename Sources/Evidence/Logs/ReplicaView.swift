internal import CrashTolerant
package import PBFT
package import Simulation

/// The view of one replica, compared with that of the cluster.
package struct ReplicaView: Hashable, Sendable {
  /// The view that the replica is in, or is changing to.
  package let view: View
  package let isChanging: Bool
  /// The view that a changing replica was last active in; nil if the protocol does not record it.
  package let previous: View?
  /// Whether the replica is a member, and a correct replica has entered a later view.
  package let isOld: Bool

  package init(of id: ReplicaID, in world: World, clusterView: ClusterView) {
    let summary: ReplicaSummary = world.summary(of: id)
    let isMember: Bool = world.members.contains(id)
    view = summary.view
    isChanging = !summary.isActive && !summary.isRecovering
    previous =
      isChanging
      ? world.pbftReplica(id)?.enteredView ?? world.viewstampedReplica(id)?.lastNormalView : nil
    isOld = isMember && summary.view < clusterView.enteredView ?? summary.view
  }
}
