internal import PBFT
package import Simulation

extension RandomSource {
  /// The kinds of message that may be kept back or lost: EPOCH is left out, so that seeds keep the stories that they had
  /// before the members could change.
  static let kinds = Message.Kind.all(in: .pbft).filter { $0 != .epoch }

  /// Any misbehaviour of the catalogue, with whatever it needs to know, directed at whomever.
  package mutating func faultSpecification(in world: World) -> FaultSpecification {
    let replicas = world.machines
    let kind = one(of: FaultKind.all(under: world.settings))
    let optional: [Message.Kind] = Message.Kind.all(under: world.settings).filter(
      Message.Kind.optional.contains)
    let parameter: FaultSpecification.Parameter? =
      switch kind.form {
      case .none: nil
      case .message: .message(one(of: Self.kinds + optional))
      case .client: .client(one(of: world.clients).id)
      case .time: .time(.milliseconds(number(0...4_000)))
      case .count: .count(number(2...4))
      case .view: .view(View(number(1...9)))
      case .replica: .replica(one(of: replicas))
      case .words(let words): .word(one(of: words))
      }
    let recipients = replicas.filter { _ in chance(50) }.map { Principal.replica($0) }
    let n = number(1...12)
    let v = number(0...5)
    return FaultSpecification(
      kind, parameter,
      target: FaultTarget(
        to: chance(40) && !recipients.isEmpty ? recipients : nil,
        numbers: chance(15) ? SequenceNumber(n)...SequenceNumber(n + 4) : nil,
        views: chance(15) ? View(v)...View(v + 3) : nil))
  }
}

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
