internal import PBFT
internal import Simulation

/// The replicas that crash or fall silent for good at a crash point.
struct LastingFaults: Hashable {
  private(set) var crashed: ReplicaSet = ReplicaSet()
  private(set) var silent: ReplicaSet = ReplicaSet()

  /// Injects the faults, and restarts every other replica that is down.
  func inject(into soakRun: inout SoakRun) {
    for replica in soakRun.world.machines {
      if crashed.contains(replica) != soakRun.world.isCrashed(replica) {
        soakRun.attempt(crashed.contains(replica) ? .crash(replica) : .restart(replica))
      }
      if silent.contains(replica) { soakRun.attempt(.silence(replica)) }
    }
  }

  /// Chooses sets of faults that the cluster tolerates, but would not with one replica more.
  struct Choice {
    let soakRun: SoakRun
    /// A future membership, which must tolerate the faults too.
    let requestedMembers: Membership?

    func largestSets() -> [LastingFaults] {
      let machines: [ReplicaID] = soakRun.world.machines
      var sets: [LastingFaults] = [LastingFaults()]
      for replica in machines { sets += sets.flatMap { extensions(of: $0, by: replica) } }
      return sets.filter { faults in machines.allSatisfy { extensions(of: faults, by: $0).isEmpty }
      }
    }

    func randomLargestSet(_ random: inout RandomSource) -> LastingFaults {
      let world: World = soakRun.world
      var order: [ReplicaID] = []
      for replica in world.machines {
        order.insert(replica, at: random.integer(in: 0...order.count))
      }
      // The others are most likely to depend on a primary, or on the replicas that are ahead.
      switch random.integerBelow(3) {
      case 0: order.sort { world.lastExecuted(of: $0) > world.lastExecuted(of: $1) }
      case 1: order = order.filter { world.summary(of: $0).isLeader } + order
      default: break
      }
      return order.reduce(LastingFaults()) { faults, replica in
        let larger: [LastingFaults] = extensions(of: faults, by: replica)
        return larger.isEmpty ? faults : random.randomElement(of: larger)
      }
    }

    /// Returns the tolerated ways to add `replica` to the faults; only a member is silenced.
    private func extensions(of faults: LastingFaults, by replica: ReplicaID) -> [LastingFaults] {
      if faults.crashed.contains(replica) || faults.silent.contains(replica) { return [] }
      var (withCrash, withSilence): (LastingFaults, LastingFaults) = (faults, faults)
      withCrash.crashed.insert(replica)
      withSilence.silent.insert(replica)
      return (soakRun.world.members.contains(replica) ? [withCrash, withSilence] : [withCrash])
        .filter(areTolerated)
    }

    private func areTolerated(_ faults: LastingFaults) -> Bool {
      var copy: SoakRun = soakRun
      faults.inject(into: &copy)
      return copy.world.toleratesFaults
        && requestedMembers.map(copy.world.toleratesFaults(among:)) != false
    }
  }
}
