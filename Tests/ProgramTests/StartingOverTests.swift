import Cells
import PBFT
import Simulation
import Testing
import TmuxSupport

@testable import Screens

@Suite(.serialized) struct `Starting over` {
  @Test(arguments: ["®", ":new-session\n", "bstart over\n", "b®", ":cra®", "?®", "O®"])
  func `it leaves a lesson and its settings behind`(keys: String) throws {
    let first = try HeadlessProgram(world: "n=7")
    var program = first
    program.type(":open 9\n   #")
    let lessonWorld = program.model.world
    try #require(lessonWorld.settings.logSize != first.model.world.settings.logSize)
    program.type(keys)
    #expect(program.screenOfNewSession == first.screen)
    program.type("U")
    #expect(program.model.lesson != nil && program.model.world.settings == lessonWorld.settings)
    program.type(":redo\n")
    #expect(program.screenOfNewSession == first.screen)
  }

  @Test func `the theme, big mode and speed stay, and the tour ends`() throws {
    var program = try HeadlessProgram()
    program.type("t+*I ")
    let preferences = program.model.preferences
    program.type("®")
    #expect(program.model.preferences.theme.name == preferences.theme.name)
    #expect(program.model.preferences.speed == .fast && program.model.display.wantsBigMode)
    #expect(program.model.teachingAids.tour == nil && !program.model.isRunning)
  }

  @Test func `one U returns to the work after Ctrl-R was pressed twice`() throws {
    var program = try HeadlessProgram()
    program.type("2c®®U")
    #expect(program.commands.last == "crash R2")
  }

  @Test func `it interrupts long work`() throws {
    var program = try HeadlessProgram()
    program.model.workQueue.runsWorkInSlices = true
    program.type("a:run 9999s\n")
    try #require(program.model.isWorking)
    program.type("®")
    #expect(!program.model.isWorking && program.model.history.end == 1)
  }

  @Test func `start-over still opens the file again, and new-session does not`() throws {
    var program = try HeadlessProgram()
    _ = program.enter("open 2", "", "", "start-over")
    #expect(program.model.lesson != nil && program.model.history.end == 0)
    #expect(program.enter("new-session") == "started over; type `take-back` to return")
    #expect(program.model.lesson == nil)
    _ = program.enter("take-back")
    #expect(program.model.lesson != nil)
    _ = program.enter("redo")
    #expect(program.model.lesson == nil)
  }

  @Test func `a third request by hand is offered in a cluster with three clients`() throws {
    var program = try HeadlessProgram()
    program.type(#"\2gg\1g\3"#)
    let before = program
    program.type("g")
    #expect(program.screen.text.contains("Go on with 3 clients, and set the logs up again"))
    program.type("\n")
    let world = program.model.world
    #expect(world.configuration.clientCount == 3 && program.model.selectedCell == SequenceNumber(3))
    #expect(program.commands.starts(with: before.commands))
    #expect(world.hasReached(.prepared, SequenceNumber(1), at: ReplicaID(2)))
    #expect(world.hasReached(.prePrepared, SequenceNumber(3), at: ReplicaID(3)))
    program.type("%U")
    #expect(program.model.world.configuration.clientCount == 3)
    program.type("U")
    #expect(program.model.world == before.model.world)
  }
}

extension ProgramInTerminal {
  @Test func `run, break, undo and start over, with the work kept in the journal`() async throws {
    let terminal = try Tmux()
    try terminal.runProgram("--world n=7")
    try await terminal.waitForText("space run")
    try terminal.type("a")
    try await terminal.waitForText("space pause")
    try terminal.type("c")
    #expect(try await terminal.waitForText("c restart R0").contains("running"))
    try terminal.type("U")
    try await terminal.waitForText("undid \"the primary R0 crashes\"")
    try terminal.type("3c")
    try await terminal.waitForText("faulty 1/2")
    try terminal.press("C-r")
    #expect(try await terminal.waitForText("started over").contains("faulty 0/2"))
    try terminal.type("U")
    try await terminal.waitForText("faulty 1/2")
    try terminal.press("q")
    try await terminal.expectExit(status: 0)
    try terminal.runProgram("resume")
    try await terminal.waitForText("faulty 1/2")
    try terminal.type("U")
    try await terminal.waitForText("undid \"R3 crashes\"")
    try terminal.press("q")
    try await terminal.expectExit(status: 0)
  }
}
