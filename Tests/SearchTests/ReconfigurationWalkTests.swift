import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import pbftscope

/// Tests random runs in which replicas join and leave while faults are injected.
@Suite struct `Random runs with reconfiguration` {
  @Test
  func `random runs with reconfiguration stay safe and complete all requests`() {
    var reconfigurationCount = 0
    // Seed 9,766 has found a stall: the replicas that had vouched for a state had left.
    for seed in Seeds.sweep(1...400, keeping: [9_766]) {
      var randomWalk = RandomWalk(seed: seed, changingMembers: true)
      randomWalk.runToCompletion()
      for problem in randomWalk.outcome.problemDescriptions { fail(problem, seed) }
      if randomWalk.outcome.statistics.abandonedRunCount > 0 { fail("given up", seed) }
      reconfigurationCount += randomWalk.world.members.epoch
    }
    guard Seeds.fromEnvironment == nil else { return }
    // Require enough reconfigurations, or this test would only repeat the ordinary random runs.
    #expect(
      reconfigurationCount > Sweep.threshold(200),
      "only \(reconfigurationCount) changes")
  }
}
