import PBFT
import Search
import Simulation

/// The kinds of cluster into which tests inject random faults: reconfigurable PBFT, Viewstamped
/// Replication and Multi-Paxos.
enum FaultyCluster: CaseIterable {
  case reconfigured, vr, paxos

  func world(seed: UInt64) -> World {
    guard self == .reconfigured else {
      var walk = CrashTolerantWalk(seed: seed, of: self == .vr ? .vr : .paxos)
      walk.injectFaults()
      return walk.world
    }
    var walk = RandomWalk(seed: seed, mixed: true)
    walk.injectTargetedFaults()
    return walk.world
  }
}
