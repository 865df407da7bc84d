package import PBFT
package import Simulation

extension RandomSource {
  /// The basic PBFT message kinds that a random fault may withhold or drop.
  ///
  /// The reconfiguration message EPOCH is excluded, because adding it would change the runs that
  /// existing seeds produce.
  package static let droppableKinds = Message.Kind.all(in: .pbft).filter { $0 != .epoch }

  /// Returns a Byzantine fault of a random kind, with random details.
  package mutating func faultSpecification(in world: World) -> FaultSpecification {
    faultSpecification(randomElement(of: FaultKind.all(under: world.settings)), in: world)
  }

  /// Returns a Byzantine fault of the given kind, with a random parameter if it takes one.
  ///
  /// The fault is sometimes limited to random receivers, sequence numbers or views.
  package mutating func faultSpecification(_ kind: FaultKind, in world: World) -> FaultSpecification
  {
    let replicas = world.machines
    let optimisationMessageKinds: [Message.Kind] = Message.Kind.all(under: world.settings).filter(
      Message.Kind.optionalPBFTKinds.contains)
    let parameter: FaultSpecification.Parameter? =
      switch kind.parameterForm {
      case .none: nil
      case .message: .message(randomElement(of: Self.droppableKinds + optimisationMessageKinds))
      case .client: .client(randomElement(of: world.clients).id)
      case .time: .time(.milliseconds(integer(in: 0...4_000)))
      case .count: .count(integer(in: 2...4))
      case .view: .view(View(integer(in: 1...9)))
      case .replica: .replica(randomElement(of: replicas))
      case .words(let words): .word(randomElement(of: words))
      }
    let recipients = replicas.filter { _ in chance(percent: 50) }.map { Principal.replica($0) }
    let firstSequence = integer(in: 1...12)
    let firstView = integer(in: 0...5)
    return FaultSpecification(
      kind, parameter,
      target: FaultTarget(
        to: chance(percent: 40) && !recipients.isEmpty ? recipients : nil,
        numbers: chance(percent: 15)
          ? SequenceNumber(firstSequence)...SequenceNumber(firstSequence + 4) : nil,
        views: chance(percent: 15) ? View(firstView)...View(firstView + 3) : nil))
  }

  /// Returns a partition command that randomly assigns each principal to one of two groups.
  package mutating func partition(of principals: [Principal]) -> Command {
    var sides: [[Principal]] = [[], []]
    for principal in principals { sides[chance(percent: 50) ? 0 : 1].append(principal) }
    return .partition(sides)
  }

  /// Returns a random client fault that the settings allow.
  package mutating func clientFault(in world: World) -> ClientFault {
    let replicas: [ReplicaID] = world.machines
    if world.settings.requestsUseMACs, chance(percent: 40) {
      let receivers: [ReplicaID] = replicas.filter { _ in chance(percent: 50) }
      return receivers.isEmpty || chance(percent: 30) ? .badMACToBackups : .badMAC(receivers)
    }
    if world.settings.hasFastReads, chance(percent: 15) { return .writeAsRead }
    return switch integerBelow(8) {
    case 0: .onlyTo(randomElement(of: replicas))
    case 1: .mute
    case 2: .slow(.milliseconds(integer(in: 1...4_000)))
    case 3: .oldTimestamps
    case 4: .twoOperations
    case 5: .hugeTimestamp
    case 6: .impatient
    default: .unsigned
    }
  }
}

extension RandomSource {
  /// Returns a random membership change that adds replicas, removes replicas or does both.
  ///
  /// If the replica `target` is not a member yet, the change adds it. The result is nil if nothing
  /// would change, or if the new cluster would have an invalid size or more than f Byzantine
  /// members.
  package mutating func reconfiguration(of world: World, around target: ReplicaID)
    -> MembershipChange?
  {
    let members: [ReplicaID] = world.members.primaryOrder
    let leavingReplicas: [ReplicaID] =
      switch integerBelow(10) {
      case 0..<4: Array(members.prefix { $0 != target })
      case 4..<6: members.filter { world.isFaulty($0) }
      case 6: members
      default: members.filter { _ in chance(percent: 30) }
      }
    var nextMembers: [ReplicaID] = members.filter { !leavingReplicas.contains($0) }
    var joiningReplicas: [ReplicaID] = []
    for machine in world.machines
    where !members.contains(machine)
      && (nextMembers.count < 4 || machine == target || chance(percent: 30))
    {
      nextMembers.append(machine)
      joiningReplicas.append(machine)
    }
    guard nextMembers != members, let cluster = Cluster(replicaCount: nextMembers.count),
      nextMembers.count(where: { world.isFaulty($0) }) <= cluster.faultsTolerated
    else { return nil }
    return MembershipChange(
      for: world.members.epoch, joining: joiningReplicas, leaving: leavingReplicas)
  }
}
