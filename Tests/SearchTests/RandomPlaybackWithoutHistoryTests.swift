import PBFT
import SeedSupport
import Simulation
import SoakTest
import Testing

@testable import Language
@testable import Scenarios
@testable import pbftscope

/// The result of playing a scenario must not depend on whether its history is kept.
@Suite struct `Playing scenarios without keeping history` {
  private struct PlaybackResult: Equatable {
    var traceEvents: [TraceEvent] = []
    var outcomes: [ScenarioPlayer.LineResult] = []
    var step = 0
    var time = Instant.start
    var violations: [Violation] = []
    var error: LanguageError?

    init(_ scenario: Scenario, keepingPast: Bool) {
      // With `keepsRulesEnabled`, the player disables no protocol rules. It also skips any command
      // that the simulation rejects.
      var player = ScenarioPlayer(scenario, keepsRulesEnabled: true, keepingPast: keepingPast)
      do throws(LanguageError) { try player.play { traceEvents += $1 } } catch {
        self.error = error
      }
      outcomes = player.outcomes + player.skippedCommands
      (step, time) = (player.history.step, player.history.world.now)
      violations = player.history.world.violations
    }
  }

  @Test
  func `random scenarios give the same result with and without a stored history`() {
    var runsWithoutHistory = 0
    for seed in Seeds.sweep(1...120) {
      var randomRun = RandomWalk(seed: seed)
      randomRun.runToCompletion()
      let scenario = randomRun.outcome.scenario
      var scenarioNeedingNoHistory = scenario
      scenarioNeedingNoHistory.lines.removeAll {
        Scenario(configuration: Configuration(), lines: [$0]).needsPastMessagesAndResults
      }
      for scenario in [scenario, scenarioNeedingNoHistory] {
        if !scenario.needsPastMessagesAndResults { runsWithoutHistory += 1 }
        if PlaybackResult(scenario, keepingPast: true)
          != PlaybackResult(scenario, keepingPast: false)
        {
          fail("another story without the past: \(scenario.text)", seed)
        }
      }
    }
    #expect(runsWithoutHistory > 0 || Seeds.fromEnvironment != nil)
  }
}
