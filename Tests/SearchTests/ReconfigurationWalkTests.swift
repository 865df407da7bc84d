import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import pbftscope

/// Replicas join and leave while everything else goes wrong too.
@Suite struct `Random runs with other members` {
  static let parts = 4
  static let count = 400

  @Test(arguments: 0..<parts)
  func `nothing goes wrong, and everything is done after it`(part: Int) {
    var epochs = 0
    for seed in Seeds.part(part, of: Self.parts, outOf: Self.count) {
      var walk = RandomWalk(seed: seed, changingMembers: true)
      walk.finish()
      for complaint in walk.outcome.complaints { fail(complaint, seed) }
      if walk.outcome.tally.givenUp > 0 { fail("given up", seed) }
      epochs += walk.world.members.epoch
    }
    // Without changes all of this would be nothing new.
    guard Seeds.chosen == nil else { return }
    #expect(epochs > Self.count / Self.parts / 2, "only \(epochs) changes")
  }
}
