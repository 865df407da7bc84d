import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The undo key` {
  @Test(arguments: [
    ("c U", "\"the primary R0 crashes\"", []),
    ("c right right 2 N U", "\"the primary R0 crashes\"", []),
    ("2 c 3 c U", "\"R3 crashes\"", ["crash R2"]), ("2 c 3 c U U", "\"R2 crashes\"", []),
    ("2 c 3 c O U", "\"R2 crashes, and R3 crashes\"", []),
    ("c O esc r U", "\"R0 restarts\"", ["crash R0"]),
    ("e U", "\"the primary R0 equivocates\"", []),
    ("a c U", "\"the primary R0 crashes\"", ["load 300ms"]),
    ("c O space space space U", "\"the primary R0 crashes\"", []),
    ("c y U", "\"the primary R0 crashes\"", []),
    ("b l o s e space n e w enter U", "\"we lose NEW-VIEWs in view 1\" and its set-up", []),
    ("c l l bksp enter U", "the removal of \"R0 crashes\"", ["crash R0"]),
  ])
  func `it takes back the last command or question at once`(
    keys: String, name: String, remaining: [String]
  ) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    #expect(driver.commands == remaining && !driver.model.isRunning)
    #expect(driver.model.notice?.text == "undid \(name); type :redo to bring it back")
  }

  @Test func `the requests that Space has sent do not count`() throws {
    var driver = try ScreenDriver("", "run 2s")
    for keys in ["c space", "space"] {
      driver.pressKeys(keys)
      driver.runToEnd()
    }
    driver.pressKeys("U")
    #expect(driver.commands.isEmpty && driver.shows("undid \"the primary R0 crashes\""))
  }

  @Test func `a repair is undone as a repair, and is not listed as a fault`() throws {
    var driver = try ScreenDriver("", "lose R1>R2 50%")
    driver.pressKeys("1 d right right d right bksp")
    #expect(driver.shows("R1 are delayed by 500 ms") && !driver.windowWords.contains("work again"))
    driver.pressKeys("esc U")
    #expect(driver.commands == ["lose R1>R2 50%", "delay R1>* 500ms"])
    driver.expect("undid \"the links work again\"")
  }

  @Test(arguments: ["c O esc U", "c l l l U", "2 c 3 c U U", "c l l h h h U"])
  func `redo brings back what it has undone`(keys: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys.replacing(" U", with: ""))
    let before = driver.model
    let count = keys.count { $0 == "U" }
    driver.press(.character("U"), times: count)
    #expect(!driver.model.history.recordedCommands(upTo: .max).contains { $0.command.isFault })
    for _ in 0..<count { driver.command("redo") }
    #expect(driver.model.world == before.world && driver.model.history.branches.count == 1)
    #expect(driver.model.history.end == before.history.end)
  }

  @Test func `at any other time, redo does nothing`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("c U right")
    let step = driver.model.history.step
    driver.command("redo")
    #expect(driver.model.history.step == step && driver.shows("there is no undo to reverse"))
  }

  @Test func `take-back keeps its meaning in plain mode, and redo reverses it`() throws {
    var driver = try ScreenDriver("")
    #expect(driver.plainAnswer("crash R0", "run 1s", "take-back").contains("type `redo`"))
    #expect(driver.commands.isEmpty && driver.model.world.now == .start + .seconds(1))
    _ = driver.plainAnswer("redo")
    #expect(driver.commands == ["crash R0"])
  }

  @Test(arguments: [("2 c U", 2), ("2 c O U", 0), ("2 c O esc 3 c O U", 2)])
  func `a question with an outcome leaves no selection behind`(keys: String, replica: Int) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    #expect(driver.model.selection == .replica(ReplicaID(replica)))
  }

  @Test func `it returns from a view change to the logs`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("O % O U")
    driver.press(.home, .character("\\"))
    #expect(driver.model.tab == .cluster && driver.model.selectedCell != nil)
  }

  @Test func `a lesson's own commands do not count`() throws {
    var driver = try ScreenDriver.demo("demos/2-primary-crash.pbft")
    #expect(driver.model.playLesson(to: 6) == nil)
    let commands = driver.commands
    driver.pressKeys("2 d U")
    #expect(driver.commands == commands && commands.contains("crash R0"))
    driver.pressKeys("U")
    #expect(driver.commands == commands && driver.shows("there is nothing to undo"))
  }

  @Test func `events of the same instant stay pending`() throws {
    var driver = try ScreenDriver("latency=50ms", "step 2")
    let world = driver.model.world
    try #require(world.nextEvent?.due == world.now)
    driver.pressKeys("c U")
    #expect(driver.model.world == world)
  }

  @Test(arguments: [
    ("crash R0", Command.Role.fault), ("restart R0 amnesia", .fault), ("delay R1>* 1s", .fault),
    ("restart R0", .repair), ("delay R1>* 0s", .repair), ("in pbft lose R1>R2 0%", .repair),
    ("rule join on", .repair), ("load 300ms", .neither), ("run 1s", .neither),
  ])
  func `a command is a fault, a repair or neither`(line: String, role: Command.Role) throws {
    #expect(try Command(parsing: line, in: Vocabulary()).role == role)
  }
}
