import Cells
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `A user's command from any source` {
  private static func inputs(_ commands: [Command]) -> [UserCommand] {
    [
      .chosen(commands), .typed(commands), .question(PlannedQuestion(commands: commands)),
      .setUp(LogSetUp(commands: commands, sentences: ["Done."])),
    ]
  }

  @Test(arguments: inputs([.crash(ReplicaID(1)), .crash(ReplicaID(1))]))
  func `a refusal is thrown, and nothing is applied`(input: UserCommand) throws {
    var model = try ScreenDriver("").model
    let refusal = #expect(throws: InputRefusal.self) { try model.give(input) }
    #expect(try #require(refusal).reason.hasPrefix("R1 has already crashed"))
    #expect(model.history.end == 1 && model.history.latestQuestion == nil)
    #expect(model.notice == nil && !model.playback.hasOwnWork)
  }

  @Test(arguments: inputs([.crash(ReplicaID(1)), .silence(ReplicaID(2))]))
  func `it ends the tour, and is undone as a whole`(input: UserCommand) throws {
    var driver = try ScreenDriver("", "tour")
    try #require(driver.model.teachingAids.tour != nil)
    try driver.model.change { try $0.give(input) }
    #expect(driver.commands == ["crash R1", "silence R2"])
    #expect(driver.model.teachingAids.tour == nil)
    driver.type("U")
    #expect(driver.commands.isEmpty)
  }
}
