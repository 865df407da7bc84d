internal import PBFT
internal import Simulation

/// Other members: never so few that more than f of them would be faulty.
extension RandomWalk {
  mutating func changeMembers() {
    guard let administrator = world.clients.last, administrator.id.isAdministrator,
      administrator.queue.isEmpty
    else { return }
    let members = world.members
    let joining = some(of: replicas.filter { !members.contains($0) })
    let leaving = some(of: members.replicas)
    let next = members.replicas.filter { !leaving.contains($0) } + joining
    guard !(joining + leaving).isEmpty, let cluster = Cluster(replicaCount: next.count),
      next.count(where: faulty.contains) <= cluster.faultsTolerated
    else { return }
    // Now and then it comes too late, or too early.
    let epoch = randomSource.chance(90) ? members.epoch : members.epoch + 1
    attempt(
      .request(
        administrator.id, .members(MembershipChange(for: epoch, joining: joining, leaving: leaving))
      ))
  }

  /// None, one or two of them.
  private mutating func some(of machines: [ReplicaID]) -> [ReplicaID] {
    var (left, chosen) = (machines, [ReplicaID]())
    for _ in 0..<randomSource.below(3) where !left.isEmpty {
      chosen.append(left.remove(at: randomSource.below(left.count)))
    }
    return chosen
  }
}
