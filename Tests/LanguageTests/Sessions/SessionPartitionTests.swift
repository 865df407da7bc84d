import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `Partitions in sessions` {
  private let header = "world seed=3 clients=3 scheme=ideal\n"

  @Test func `in a version 1 session, clients omitted from "partition A | B" are put in group A`()
    throws
  {
    let version1Text = header + "session 1 \"0.1\"\npartition R2 R3 | R0 R1 bob\n"
    let loadedSession = try SessionReader.read(version1Text)
    var world = World(loadedSession.history.world.configuration)
    _ = try world.perform(
      Command(parsing: "partition R2 R3 alice carol | R0 R1 bob", in: Vocabulary(clientCount: 3)))
    #expect(loadedSession.history.world.stateHash == world.stateHash)
    // A headless replay reaches the same state.
    var player = ScenarioPlayer(try Scenario(parsing: version1Text))
    try player.play()
    #expect(player.history.world.stateHash == world.stateHash)
  }

  @Test(arguments: [
    "partition R0 R1 | R2 R3", "partition R0 alice | R1 R2 R3", "partition R0 bob | R1 bob | R2",
    "partition alice | R0", "partition bob | alice | carol",
  ])
  func `a partition is unchanged by repeated saving and loading`(line: String) throws {
    let scenario = try Scenario(parsing: header + line)
    var history = History(scenario.configuration)
    try history.perform(try #require(scenario.commands.first))
    var sessionText = SessionWriter.fileContents(scenario, history, program: "0.1")
    for _ in 0..<2 {
      let loadedSession = try SessionReader.read(sessionText)
      #expect(loadedSession.history.world == history.world)
      #expect(loadedSession.scenario.session?.lines.count == 4)
      // Rewinding and repeating the same command must reuse the recorded history, not fork it.
      var replayedHistory = loadedSession.history
      replayedHistory.seek(0)
      try replayedHistory.perform(try #require(scenario.commands.first))
      #expect(replayedHistory.branches.count == 1)
      sessionText = loadedSession.scenario.text
    }
  }
}
