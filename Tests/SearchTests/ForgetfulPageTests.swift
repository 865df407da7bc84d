import PBFT
import Search
import SeedSupport
import Simulation
import Testing

@testable import Language
@testable import Scenarios
@testable import pbftscope

/// A page tells the same whether its past is kept or not.
@Suite struct `Pages played without their past` {
  private struct Told: Equatable {
    var happenings: [Happening] = []
    var outcomes: [Player.Outcome] = []
    var step = 0
    var time = Instant.start
    var violations: [Violation] = []
    var error: LanguageError?

    init(_ script: Script, keepingPast: Bool) {
      // In the control what makes no sense any more is left out.
      var player = Player(script, withRules: true, keepingPast: keepingPast)
      do throws(LanguageError) { try player.play { happenings += $1 } } catch { self.error = error }
      outcomes = player.outcomes + player.skipped
      (step, time) = (player.history.step, player.history.world.now)
      violations = player.history.world.violations
    }
  }

  @Test(arguments: 0..<4)
  func `random walks, with their lies and without`(part: Int) {
    var forgetful = 0
    for seed in Seeds.part(part, of: 4, outOf: 120) {
      var walk = Walk(seed: seed)
      walk.finish()
      let page = walk.outcome.script
      var honest = page
      honest.lines.removeAll {
        Script(configuration: Configuration(), lines: [$0]).needsMemory
      }
      for page in [page, honest] {
        if !page.needsMemory { forgetful += 1 }
        if Told(page, keepingPast: true) != Told(page, keepingPast: false) {
          fail("another story without the past: \(page.text)", seed)
        }
      }
    }
    #expect(forgetful > 0 || Seeds.chosen != nil)
  }
}
