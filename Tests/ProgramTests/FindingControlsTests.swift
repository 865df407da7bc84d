import Cells
import Language
import PBFT
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `Finding the controls` {
  private func program(after keys: String) throws -> HeadlessProgram {
    var program = try HeadlessProgram()
    program.type(keys)
    return program
  }

  @Test func `the help's first match for save opens the prompt with a file name`() throws {
    let program = try program(after: "?save\n")
    #expect(program.model.isPromptOpen && program.model.prompt.text == "save \"session.pbft\"")
  }

  @Test func `the help gives a hint in an exercise`() throws {
    let program = try program(after: "E\n  ?hint\n")
    #expect(program.model.hintInPanel != nil)
  }

  @Test(arguments: ["undo", "undo that"])
  func `a typed undo does what the key does`(word: String) throws {
    var typed = try program(after: "c:\(word)\n")
    #expect(typed.model.history.position == (try program(after: "cU")).model.history.position)
    typed.type(" ")
    typed.tick(100)
    #expect(typed.model.history.step > 5 && !typed.model.world.isCrashed(ReplicaID(0)))
  }

  @Test(arguments: ["undo", "undo-last"]) func `in plain mode, undo takes the fault back`(
    word: String
  )
    throws
  {
    var program = try HeadlessProgram()
    _ = program.enter("crash R0", "run 1s", word, "run 1s")
    #expect(!program.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `redo only reverses an undo`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("run 1s", "back 3", "redo").contains("there is no undo to reverse"))
    _ = program.enter("crash R1", "undo", "redo")
    #expect(program.model.world.isCrashed(ReplicaID(1)))
    #expect(try self.program(after: "c:undo; redo\n").model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `undo with a distance is refused, and moves nothing`() throws {
    let program = try program(after: "c:undo 2\n")
    #expect(program.model.isPromptOpen && program.model.world.isCrashed(ReplicaID(0)))
  }

  @Test func `a key lists the other tabs`() throws {
    #expect(try program(after: "@↓\n").model.tab == .ladder)
    #expect(try program(after: "@@").model.tabTakesKeys)
  }

  @Test func `the Rules tab leads with titles`() throws {
    let text = try program(after: "R").screen.text
    #expect(text.contains(#/always +Known sender/#) && !text.contains("known-sender"))
  }

  @Test func `E shows exercises from the first row`() throws {
    let rows = try program(after: "E").screen.text.split(separator: "\n")
    #expect(rows[2].contains("Exercises") && rows[3].contains("►Exercise 1 "))
  }

  @Test func `the Start tab lists each demo once, and some only under an opened heading`() throws {
    var program = try program(after: "S")
    let demos = program.model.scenarioLibrary.demos
    var rows: [StartTabRow] { program.model.tabs[StartTab.self].rows(in: Scene(program.model)) }
    var listed: [Int] { rows.compactMap { if case .demo(let index) = $0 { index } else { nil } } }
    #expect(listed.prefix(33).map { demos[$0].kind }.uniqued() == [.lecture, .lesson, .exercise])
    #expect(!listed.contains { demos[$0].kind == .rule || demos[$0].name.hasPrefix("30-") })
    for folder in DemoFolder.allCases {
      let row = rows.firstIndex { if case .folder(folder, _) = $0 { true } else { false } }
      program.model.tabs[StartTab.self].selectedIndex = try #require(row)
      program.press(.enter)
    }
    #expect(listed.sorted() == Array(demos.indices))
  }

  @Test func `exercise 4 states its limits in plain words, and suggests a forged REPLY`() throws {
    var program = try program(after: "E↓↓↓\n  ")
    #expect(
      program.screen.text.contains("12 commands left (no rule changes or multi-step shortcuts)"))
    program.command("forge R3")
    #expect(
      program.model.prompt.error?.suggestions.first == "forge R3>alice REPLY v0 alice/1 bogus")
  }
}
