package import PBFT
internal import Simulation

/// Why no quorum can avoid the replicas whose votes are slow or lost.
package struct QuorumNeed: Sendable {
  package enum Needed: Sendable {
    /// Every replica that still votes; the hindered ones are listed, unless all are.
    case all(hindered: [ReplicaID])
    case oneOf([ReplicaID])
  }

  /// The replicas that cast no vote that counts.
  package let absent: [ReplicaID]
  package let areAbsentDown: Bool
  package let quorum: Int
  package let needed: Needed

  /// Fails if a quorum can do without the votes that the faults hinder.
  init?(_ faults: [RunFault], in world: World) {
    let absent: [ReplicaID] = faults.compactMap { $0.absentReplica(in: world) }.uniqued()
    let voters: [ReplicaID] = world.members.replicas.filter { !absent.contains($0) }
    let hindering: [RunFault] = faults.filter {
      $0.absentReplica(in: world) == nil && $0.hindersVotes(in: world.settings.protocol)
    }
    let hindered: [ReplicaID] = voters.filter(hindering.flatMap(\.replicas).contains)
    self.absent = absent
    areAbsentDown = absent.allSatisfy(world.isCrashed)
    quorum = world.settings.voteThresholds.quorum
    guard !hindering.isEmpty else { return nil }
    let areSlowReplicas: Bool = hindering.allSatisfy {
      $0.replicas.count == 1 && $0[.delayed] != nil
    }
    // A spare replica would not help against a fault that meets every message.
    let wouldSpareHelp: Bool = !hindered.isEmpty || hindering.contains(where: \.losesAtRandom)
    if voters.count == quorum, !absent.isEmpty, wouldSpareHelp {
      needed = .all(hindered: hindered == voters ? [] : hindered)
    } else if voters.count > quorum, areSlowReplicas,
      (1..<quorum).contains(voters.count - hindered.count)
    {
      needed = .oneOf(hindered)
    } else {
      return nil
    }
  }
}

extension RunFault {
  /// Returns the replica that casts no valid vote up to `world`, the end of the run.
  func absentReplica(in world: World) -> ReplicaID? {
    if case .fire(.replica(let id), .viewChange) = command {
      return world.clusterView.replicasAhead.contains(id) ? id : nil
    }
    guard isInForce else { return nil }
    switch command {
    case .crash(let id), .silence(let id): return id
    case .misbehave(let id, let fault):
      return fault.kind == .wrongVotes && fault.target == FaultSpecification(.wrongVotes).target
        ? id : nil
    case .cut(let links)
    where links.filter == .everything && replicas.count == 1 && links.to == nil: return replicas[0]
    case .partition(let sides) where sides.count == 2:
      let groups: [[ReplicaID]] = world.members.replicas.grouped { sides[1].contains(.replica($0)) }
      let isStrict: Bool = !sides[0].contains(where: sides[1].contains)
      return isStrict ? groups.first { $0.count == 1 }?.first : nil
    default: return nil
    }
  }

  /// The replicas that its command names.
  fileprivate var replicas: [ReplicaID] {
    [node, command.linkPattern?.from, command.linkPattern?.to].compactMap {
      if case .replica(let id)? = $0 { id } else { nil }
    }
  }

  fileprivate func hindersVotes(in name: ReplicationProtocol) -> Bool {
    let kinds: [Message.Kind] = affectedKinds(by: [.lost, .held, .delayed, .withheld, .missed])
    return kinds.contains { $0.role(in: name) == .vote || $0 == name.viewChangeVoteKind }
  }
}
