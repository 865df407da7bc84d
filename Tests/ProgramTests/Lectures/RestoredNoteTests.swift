import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens
@testable import pbftscope

@Suite(.serialized) struct `Undo restores a note` {
  private func notes(_ model: Model?) -> [String] {
    model?.history.branches.flatMap(\.notes).map(\.text) ?? []
  }

  @Test(arguments: ["\"Second\n", ":note \"\"\n", "\"Second\nlll", "\"Second\n2cU"])
  func `that was replaced or removed, also in its part`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type("cO\"First\n" + keys + "U")
    #expect(notes(program.model) == ["First"])
    #expect(program.model.parts.entries[0].part.scenario.text.contains("stop \"First\""))
  }

  @Test func `and redo returns to the later words`() throws {
    var program = try HeadlessProgram()
    program.type("c\"First\n:note \"Second\"\n:note \"Third\"\nUU:redo\n")
    #expect(notes(program.model) == ["Second"])
    program.type("UU")
    #expect(notes(program.model) == ["First"] && !program.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `in plain mode`() throws {
    var program = try HeadlessProgram()
    program.model.display.isPlainMode = true
    #expect(
      program.enter("note \"First\"", "note \"Second\"").contains("`undo` brings it back"))
    #expect(program.enter("undo-last").contains("restored the note \"First\""))
  }

  /// Branch `a` has a note and a child with a note.
  private static let branches =
    "llll:goto 2\n2c:name a\nll\"On a\nh3c:name b\nl\"On b\n:goto main\n:forget a\n"

  @Test(arguments: ["", "lll", ":goto 2\n2cU"])
  func `with its forgotten branch, also in the journal`(keys: String) throws {
    let program = try JournalledProgram()
    program.type(Self.branches)
    #expect(notes(program.loop?.model) == [])
    program.type(keys + "U")
    #expect(notes(program.loop?.model) == ["On a", "On b"])
    try program.stopAndResume()
    #expect(notes(program.loop?.model) == ["On a", "On b"])
    #expect(program.loop?.model.history.index(named: "b") != nil)
  }

  @Test func `that was replaced before its branch was forgotten`() throws {
    var program = try HeadlessProgram()
    program.type("llll:goto 2\n2c:name a\n\"First\n\"Second\n:goto main\n:forget a\nUU")
    #expect(notes(program.model) == ["First"] && program.model.history.branches.count == 2)
  }
}
