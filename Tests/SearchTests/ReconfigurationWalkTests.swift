import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

/// Tests random runs in which replicas join and leave while faults are injected.
@Suite struct `Random runs with reconfiguration` {
  static let seedGroupCount = 4
  static let seedCount = 400

  @Test(arguments: 0..<seedGroupCount)
  func `random runs with reconfiguration stay safe and complete all requests`(part: Int) {
    var reconfigurationCount = 0
    for seed in Seeds.shard(part, of: Self.seedGroupCount, seedCount: Self.seedCount) {
      var randomWalk = RandomWalk(seed: seed, changingMembers: true)
      randomWalk.runToCompletion()
      for problem in randomWalk.outcome.problemDescriptions { fail(problem, seed) }
      if randomWalk.outcome.statistics.abandonedRunCount > 0 { fail("given up", seed) }
      reconfigurationCount += randomWalk.world.members.epoch
    }
    guard Seeds.fromEnvironment == nil else { return }
    // Require enough reconfigurations, or this test would only repeat the ordinary random runs.
    #expect(
      reconfigurationCount > Self.seedCount / Self.seedGroupCount / 2,
      "only \(reconfigurationCount) changes")
  }
}
