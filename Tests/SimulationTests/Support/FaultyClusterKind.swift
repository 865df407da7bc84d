import PBFT
import Simulation
import SoakTest

/// The kinds of cluster into which tests inject random faults: reconfigurable PBFT, Viewstamped
/// Replication and Multi-Paxos.
enum FaultyClusterKind: CaseIterable {
  case reconfigurablePBFT, vr, paxos

  func world(seed: UInt64) -> World {
    guard self == .reconfigurablePBFT else {
      var randomWalk = CrashTolerantWalk(seed: seed, of: self == .vr ? .vr : .paxos)
      randomWalk.injectFaults()
      return randomWalk.world
    }
    var randomWalk = RandomWalk(seed: seed, mixed: true)
    randomWalk.injectTargetedFaults()
    return randomWalk.world
  }
}
