import Language
import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import pbftscope

/// Performs the same random runs as `pbftscope soak --mixed`, for a limited number of seeds.
///
/// Each run enables a random combination of optional protocol features.
@Suite struct `Random runs that combine optional protocol features` {
  @Test
  func `random runs that combine optional protocol features stay safe and live`() {
    var reconfiguredClusters: [(settings: Settings, size: Int)] = []
    // Regression seeds in which a replica falls behind while it holds a conflicting proposal
    // (22_038) or a conflicting vote (5_021_215).
    let laggingReplicaSeeds: [UInt64] = [22_038, 5_021_215]
    // Two more regression seeds:
    // - 44_464: a proposal arrives so late that the receiver considers its timestamp too old.
    // - 41_439: a batch is executed by only one correct replica.
    let otherRegressionSeeds: [UInt64] = [44_464, 41_439]
    for seed in Seeds.sweep(
      1...300, atLeast: 60, keeping: laggingReplicaSeeds + otherRegressionSeeds)
    {
      var walk = RandomWalk(
        seed: seed, mixed: true, optimised: !laggingReplicaSeeds.contains(seed),
        rotating: !(laggingReplicaSeeds + otherRegressionSeeds).contains(seed))
      walk.runToCompletion()
      for problem in walk.outcome.problemDescriptions { fail(problem, seed) }
      if walk.outcome.statistics.abandonedRunCount > 0 { fail("given up", seed) }
      if walk.world.members.epoch > 0 {
        reconfiguredClusters.append((walk.world.settings, walk.world.cluster.replicaCount))
      }
    }
    guard Seeds.fromEnvironment == nil else { return }
    #expect(reconfiguredClusters.count { $1 < $0.cluster.replicaCount } > Sweep.threshold(20))
    #expect(reconfiguredClusters.count { $1 > $0.cluster.replicaCount } > Sweep.threshold(20))
    #expect(
      reconfiguredClusters.map(\.settings).contains {
        $0.maxClockDifference != nil && $0.maxOutstanding > 1 && $0.batchSize > 1
      })
    #expect(
      reconfiguredClusters.map(\.settings).contains {
        $0.usesMACs && $0.executesTentatively && $0.hasFastReads && $0.usesDigestReplies
      })
    #expect(
      reconfiguredClusters.map(\.settings).contains { $0.usesMACs && $0.rotationInterval != nil })
  }

  @Test
  func `random testing detects a stuck view change when the bugs of release 0.3 are emulated`()
    throws
  {
    var oldReleaseRun = RandomWalk(seed: 13, mixed: true, like: .third)
    oldReleaseRun.runToCompletion()
    #expect(oldReleaseRun.outcome.livenessFailure?.contains("from view 2.0 to view 2.3") == true)
    // A failing run is saved as a scenario, so each of its commands must survive printing and
    // parsing.
    let lines =
      ["world " + oldReleaseRun.world.configuration.text]
      + oldReleaseRun.soakRun.commands.map(\.text)
    let savedScenario = try Scenario(parsing: lines.joined(separator: "\n"))
    #expect(
      savedScenario.lines.map(\.statement) == oldReleaseRun.soakRun.commands.map { .command($0) })
  }
}
