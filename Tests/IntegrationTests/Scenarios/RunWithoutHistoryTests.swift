import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// `run` keeps no history for a scenario that never goes back in time, which must not change the
/// results.
@Suite struct `Running a scenario without a history` {
  private static let pages = try? ScenarioCorpus.files() + RepositoryFiles.ablations()

  @Test(arguments: try #require(pages), [false, true])
  func `a scenario gives the same events and results with or without a history`(file: String, withRules: Bool) throws {
    var scenario = try Scenario(parsing: RepositoryFiles.text(of: file))
    scenario.configuration.scheme = .ideal
    var told: [[TraceEvent]] = []
    var players: [ScenarioPlayer] = []
    for keepsPast in [true, false] {
      var player = ScenarioPlayer(scenario, withRules: withRules, keepingPast: keepsPast)
      var traceEvents: [TraceEvent] = []
      try player.play { traceEvents += $1 }
      told.append(traceEvents)
      players.append(player)
    }
    #expect(told[0] == told[1])
    #expect(players[0].outcomes == players[1].outcomes && players[0].skipped == players[1].skipped)
    #expect(players[0].history.step == players[1].history.step)
    #expect(players[1].history.keepsPast == scenario.needsHistory)
  }
}
