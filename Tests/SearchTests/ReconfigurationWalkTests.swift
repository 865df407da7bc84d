import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

/// Replicas join and leave while other faults are being injected.
@Suite struct `Random runs with reconfiguration` {
  static let parts = 4
  static let count = 400

  @Test(arguments: 0..<parts)
  func `random runs with reconfiguration stay safe and complete all requests`(part: Int) {
    var epochs = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.count) {
      var walk = RandomWalk(seed: seed, changingMembers: true)
      walk.finish()
      for complaint in walk.outcome.complaints { fail(complaint, seed) }
      if walk.outcome.tally.givenUp > 0 { fail("given up", seed) }
      epochs += walk.world.members.epoch
    }
    // Require enough reconfigurations, or this test would only repeat the ordinary random runs.
    guard Seeds.chosen == nil else { return }
    #expect(epochs > Self.count / Self.parts / 2, "only \(epochs) changes")
  }
}
