import Language
import PBFT
import Scenarios
import Simulation
import Testing

/// `run` keeps no history of a page that never goes back; nobody can tell.
@Suite struct `A page that never goes back` {
  private static let pages = try? Stories.files() + House.ablations()

  @Test(arguments: try #require(pages), [false, true])
  func `tells the same without a history`(file: String, withRules: Bool) throws {
    var script = try Script(parsing: House.text(of: file))
    script.configuration.scheme = .ideal
    var told: [[Happening]] = []
    var players: [Player] = []
    for keepsPast in [true, false] {
      var player = Player(script, withRules: withRules, keepingPast: keepsPast)
      var happenings: [Happening] = []
      try player.play { happenings += $1 }
      told.append(happenings)
      players.append(player)
    }
    #expect(told[0] == told[1])
    #expect(players[0].outcomes == players[1].outcomes && players[0].skipped == players[1].skipped)
    #expect(players[0].history.step == players[1].history.step)
    #expect(players[1].history.keepsPast == script.needsPast)
  }
}
