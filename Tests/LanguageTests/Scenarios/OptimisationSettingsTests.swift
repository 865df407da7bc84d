import Language
import PBFT
import Scenarios
import Simulation
import Testing

@Suite struct `The settings for MACs and the optimisations` {
  private static let allOptimisations =
    "auth=macs requests=signed key-refresh=3s tentative=on reads=fast replies=quorum digest-replies=on"

  private func parseConfiguration(_ lines: String...) throws -> Configuration {
    try lines.reduce(Configuration()) { try Configuration(parsing: $1, base: $0) }
  }

  @Test(arguments: [
    allOptimisations, "auth=macs", "auth=macs key-refresh=off", "reads=fast", "replies=quorum",
  ])
  func `parsing and then printing optimisation settings gives the original text`(line: String)
    throws
  {
    let configuration = try parseConfiguration(line)
    #expect(configuration.text == Configuration().text + " " + line)
    #expect(try parseConfiguration(configuration.text) == configuration)
    #expect(
      try parseConfiguration(line.split(separator: " ").reversed().joined(separator: " "))
        == configuration)
  }

  @Test func `turning all optimisations on and then off restores the default configuration`() throws
  {
    let defaults = "auth=signatures tentative=off reads=ordered replies=weak digest-replies=off"
    #expect(try parseConfiguration(Self.allOptimisations, defaults) == Configuration())
    #expect(
      try parseConfiguration("auth=macs requests=macs key-refresh=10s")
        == parseConfiguration("auth=macs"))
  }

  @Test func `switching from PBFT to another protocol resets the optimisation settings`() throws {
    #expect(
      try parseConfiguration(Self.allOptimisations, "protocol=vr")
        == parseConfiguration("protocol=vr"))
    #expect(
      try parseConfiguration(Self.allOptimisations).adapted(to: .paxos)
        == Configuration().adapted(to: .paxos))
  }

  @Test(arguments: [
    ("seed=2 requests=signed", 14, "(add auth=macs)"),
    ("key-refresh=off", 7, "(add auth=macs)"),
    ("reads=fast replies=weak", 18, "a fast read could miss a write"),
    ("auth=macs protocol=vr", 7, "MACs are implemented only for PBFT"),
    ("protocol=paxos reads=fast", 22, "implemented only for PBFT"),
    ("outstanding=2 reads=fast", 21, "outstanding"),
    ("auth=macs key-refresh=100ms", 17, "latency"),
    ("compat=07f9d94 tentative=on", 22, "compat=off"),
    ("auth=mac", 12, "did you mean \"macs\""),
  ])
  func `an invalid combination of optimisation settings is rejected with the reason`(
    line: String, column: Int, reason: String
  ) throws {
    let error = try #require(throws: LanguageError.self) { try Scenario(parsing: "world \(line)") }
    #expect(error.column == column && error.message.contains(reason), "\(error)")
  }

  @Test func `a session that uses all optimisations can be saved and loaded`() throws {
    let scenario = try Scenario(
      parsing: """
        world \(Self.allOptimisations) scheme=ideal
        delay VIEW-CHANGE-ACK *>R1 10ms
        cut DECIDED R1>R2
        request alice put x 1
        run until alice/1 accepted
        request alice get x
        fire R1 key-refresh
        run 1s
        expect sent READ alice>* = 4 and R1 sent NEW-KEY and alice/2 accepted 1
        """)
    var player = ScenarioPlayer(scenario)
    try player.play()
    #expect(player.passed)
    let text = SessionWriter.fileContents(scenario, player.history, reached: [], program: "0.1")
    let loadedSession = try SessionReader.read(text)
    #expect(loadedSession.report.lines == [] && loadedSession.history.world == player.history.world)
  }
}
