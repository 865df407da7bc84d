import Cells
import Evidence
import Explanations
import Language
import PBFT
import PromptLanguage
import Scenarios
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `The user chooses who is told what` {
  /// Returns the letter of the request that each backup has pre-prepared first.
  private func proposals(in world: World) -> [String] {
    world.machines.dropFirst().compactMap {
      world.progress(of: SequenceNumber(1), at: $0).digest.map(world.formatter.name)
    }
  }

  @Test(arguments: [":equivocate R0 against R1\nn", "bequivocate R0 against R1\n"])
  func `"against R1" deceives R1`(keys: String) throws {
    var driver = try ScreenDriver("")
    try driver.ask(keys + ":run 250ms\n")
    #expect(driver.commands.first == "equivocate R0 alice/1>R2,R3 bob/1>R1")
    #expect(proposals(in: driver.model.world) == ["B", "A", "A"])
  }

  @Test(arguments: [
    ("equivocate R0 against R1", "equivocate R0 alice/1>R2,R3 bob/1>R1"),
    ("silence R3; equivocate R0 against R2", "equivocate R0 alice/1>R1,R3 bob/1>R2"),
    ("equivocate R2 against R1", "equivocate R2 against R1"),
  ])
  func `a pipe reads it in the same way, but not for a backup`(line: String, command: String) throws
  {
    var driver = try ScreenDriver("")
    _ = driver.plainAnswer(line)
    #expect(driver.commands.last == command)
  }

  @Test func `in a file, it keeps its meaning`() throws {
    let text =
      "equivocate R0 against R1\nrequest alice put x 1\nrequest bob put x 2\nrun 250ms\nstop"
    var driver = try ScreenDriver(lesson: Lesson(Scenario(reading: text)))
    #expect(driver.model.playLesson(to: 1) == nil)
    let letters = proposals(in: driver.model.world)
    #expect(letters[0] == letters[1] && letters[1] != letters[2])
  }

  @Test func `a digit moves a backup to the other group`() throws {
    var driver = try ScreenDriver("")
    driver.press(.character("b"), .down)
    try driver.focus(on: .field(.audience(1)))
    try driver.ask("1")
    #expect(driver.sentence == "the primary R0 proposes A to R2 and B to R1 R3")
    try driver.ask("2")
    #expect(driver.shows("R2 is the only replica on its side"))
    try driver.ask("\n:run 250ms\n")
    #expect(proposals(in: driver.model.world) == ["B", "A", "B"])
  }

  @Test func `the groups of a later request name requests that are yet to be proposed`() throws {
    var driver = try ScreenDriver("", "run until R1 pre-prepared 1")
    try driver.ask("bequivocate R0 against R1")
    #expect(driver.plannedLines?.hasPrefix("equivocate R0 alice/2>R2,R3 bob/1>R1") == true)
  }

  @Test func `a link's entry has a field for its direction`() throws {
    var driver = try ScreenDriver("")
    driver.press(.character("b"), .down, .down)
    try driver.choose("from", in: .field(.direction))
    #expect(driver.plannedLines == "delay R0>R3 500ms")
    try driver.choose("to", in: .field(.direction))
    #expect(driver.sentence == "the link to R0 from R3 is 500 ms slower")
    #expect(driver.plannedLines == "delay R3>R0 500ms")
  }

  @Test func `the Network tab offers each direction of a link`() throws {
    var driver = try ScreenDriver("")
    try driver.ask("N//\n")
    driver.expectPhrases(["Delay only from R0 to R2", "Cut only from R2 to R0"])
    try driver.click(on: "Delay only from R2 to R0")
    #expect(driver.commands == ["delay R2>R0 500ms"])
    try driver.ask("d")
    #expect(driver.model.world.networkFaults.isEmpty)
  }
}
