import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

/// Tests random runs in which replicas join and leave while faults are injected.
@Suite struct `Random runs with reconfiguration` {
  static let partCount = 4
  static let seedCount = 400

  @Test(arguments: 0..<partCount)
  func `random runs with reconfiguration stay safe and complete all requests`(part: Int) {
    var reconfigurationCount = 0
    for seed in Seeds.part(part, of: Self.partCount, outOf: Self.seedCount) {
      var walk = RandomWalk(seed: seed, changingMembers: true)
      walk.finish()
      for problem in walk.outcome.problemDescriptions { fail(problem, seed) }
      if walk.outcome.statistics.abandonedRunCount > 0 { fail("given up", seed) }
      reconfigurationCount += walk.world.members.epoch
    }
    // Require enough reconfigurations, or this test would only repeat the ordinary random runs.
    guard Seeds.fromEnvironment == nil else { return }
    #expect(
      reconfigurationCount > Self.seedCount / Self.partCount / 2,
      "only \(reconfigurationCount) changes")
  }
}
