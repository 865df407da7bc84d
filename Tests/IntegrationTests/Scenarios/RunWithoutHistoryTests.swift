import Language
import PBFT
import Scenarios
import SeedSupport
import Simulation
import Testing

/// Tests that recording past steps does not affect a scenario's results.
///
/// `pbftscope run` skips the recording if the scenario does not need it.
@Suite struct `Running a scenario without a history` {
  private static let scenarioFiles =
    try? ScenarioCorpus.files() + RepositoryFiles.disabledRuleDemos()

  @Test(arguments: Sweep.sample(try #require(scenarioFiles)), [false, true])
  func `a scenario gives the same events and results whether or not past steps are stored`(
    file: String, enablesAllRules: Bool
  ) throws {
    var scenario = try Scenario(parsing: RepositoryFiles.text(of: file))
    scenario.configuration.scheme = .ideal
    var eventsPerRun: [[TraceEvent]] = []
    var players: [ScenarioPlayer] = []
    for keepsPast in [true, false] {
      var player = ScenarioPlayer(
        scenario, keepsRulesEnabled: enablesAllRules, keepingPast: keepsPast)
      var traceEvents: [TraceEvent] = []
      try player.play { traceEvents += $1 }
      eventsPerRun.append(traceEvents)
      players.append(player)
    }
    #expect(eventsPerRun[0] == eventsPerRun[1])
    #expect(
      players[0].outcomes == players[1].outcomes
        && players[0].skippedCommands == players[1].skippedCommands)
    #expect(players[0].history.step == players[1].history.step)
    #expect(players[1].history.keepsPast == scenario.needsHistory)
  }
}
