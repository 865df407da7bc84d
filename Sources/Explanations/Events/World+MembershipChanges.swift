package import PBFT
package import Simulation

/// Suggests membership changes and describes their effects (reconfiguration is not in the paper).
extension World {
  /// Describes the effect of a change, as in `replicas 4 -> 5, f 1 -> 1, quorum 3 -> 4`.
  ///
  /// The text warns if another change is pending, if the new size is unsupported, or if too many
  /// members would be faulty.
  package func describeEffect(of change: MembershipChange) -> String {
    if let pendingMembership = pendingMembers {
      return
        "not allowed: epoch \(pendingMembership.epoch) is pending until \(pendingMembership.since.label) is executed"
    }
    let remainingMembers = members.replicas.filter { !change.leaving.contains($0) }
    let nextMembers = remainingMembers + change.joining.filter { !remainingMembers.contains($0) }
    guard nextMembers.count <= 16 else { return "not allowed: the maximum is 16 members" }
    guard !nextMembers.isEmpty else { return "not allowed: no member would remain" }
    guard nextMembers.count >= 4 || rulesOff.contains(.leastMembers) else {
      return "not allowed: the minimum is 4 members, and \(nextMembers.count) would remain"
    }
    let nextCluster = Cluster(memberCount: nextMembers.count)
    let currentCluster = members.cluster
    let (byzantineCount, faultyCount) = (
      nextMembers.count(where: isFaulty), nextMembers.count { isFaulty($0) || isCrashed($0) }
    )
    let sizeChanges =
      "replicas \(currentCluster.replicaCount) -> \(nextCluster.replicaCount), f \(currentCluster.faultsTolerated) -> "
      + "\(nextCluster.faultsTolerated), quorum \(currentCluster.quorum) -> \(nextCluster.quorum)"
    guard faultyCount > nextCluster.toleratedFaults(byzantineCount: byzantineCount) else {
      return sizeChanges
    }
    let riskText: String =
      byzantineCount > nextCluster.byzantineFaultsTolerated ? "no guarantee" : "may stall"
    return "\(sizeChanges); \(riskText) with \(faultyCount) faulty"
  }

  /// Returns a membership change that swaps `replica` into or out of the cluster.
  ///
  /// A member is swapped with a running non-member; the result is nil if there is none. A
  /// non-member is swapped with the first member in `primaryOrder`.
  package func membershipSwap(involving replica: ReplicaID) -> MembershipChange? {
    let isMember = members.contains(replica)
    guard
      let otherReplica = isMember
        ? machines.first(where: { !members.contains($0) && !isCrashed($0) })
        : members.primaryOrder.first
    else { return nil }
    return MembershipChange(
      for: members.epoch, joining: [isMember ? otherReplica : replica],
      leaving: [isMember ? replica : otherReplica])
  }

  /// Returns the membership change to suggest for a replica: add a non-member, or remove a member.
  ///
  /// If a removal would leave fewer than four members, the change also adds a spare replica, if one
  /// is running.
  package func suggestedChange(of replica: ReplicaID) -> MembershipChange {
    let change = membershipChange(toggling: replica)
    let wouldLeaveTooFewMembers = !change.leaving.isEmpty && members.cluster.replicaCount <= 4
    return wouldLeaveTooFewMembers ? membershipSwap(involving: replica) ?? change : change
  }
}
