import Cells
import Testing

@testable import Screens

@Suite struct `Items that have nothing to draw` {
  @Test func `selecting a spare on the View change tab adds a line for it`() throws {
    var program = try HeadlessProgram(world: "spare=1")
    program.type("V4")
    #expect(program.screen.text.contains("R4 is not a member in view 1"))
  }

  @Test(arguments: ["spare=1", "auth=macs", "protocol=vr", "protocol=paxos"], ["", "cO"])
  func `selecting a member does not`(settings: String, keys: String) throws {
    var program = try HeadlessProgram(world: settings)
    program.type(keys + "V")
    for digit in ["1", "2", "0"] {
      program.type(digit)
      #expect(!program.screen.text.contains("not a member"))
    }
  }

  @Test func `the Jump window names a stop without text, and marks a shortened one`() throws {
    var program = try HeadlessProgram()
    program.type(":open 6\np")
    #expect(program.screen.text.contains("2  (the answer)"))
    #expect(program.screen.text.contains("may fail in any…"))
  }
}
