internal import PBFT
internal import Simulation

extension RandomSource {
  /// A change that grows, shrinks or replaces the cluster; nil if it would leave more than f Byzantine members.
  mutating func reconfiguration(of world: World, around target: ReplicaID) -> MembershipChange? {
    let members: [ReplicaID] = world.members.leaders
    let leaving: [ReplicaID] =
      switch below(10) {
      case 0..<4: Array(members.prefix { $0 != target })
      case 4..<6: members.filter { world.isFaulty($0) }
      case 6: members
      default: members.filter { _ in chance(30) }
      }
    var next: [ReplicaID] = members.filter { !leaving.contains($0) }
    var joining: [ReplicaID] = []
    for machine in world.machines
    where !members.contains(machine) && (next.count < 4 || machine == target || chance(30)) {
      next.append(machine)
      joining.append(machine)
    }
    guard next != members, let cluster = Cluster(replicaCount: next.count),
      next.count(where: { world.isFaulty($0) }) <= cluster.faultsTolerated
    else { return nil }
    return MembershipChange(for: world.members.epoch, joining: joining, leaving: leaving)
  }
}
