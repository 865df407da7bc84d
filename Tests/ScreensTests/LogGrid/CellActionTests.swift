import Cells
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Setting up the logs` {
  private func commands(_ driver: ScreenDriver) -> [String] {
    driver.model.history.recordedCommands(upTo: driver.model.history.step).dropFirst().map(
      \.command.text)
  }

  @Test func `g records ordinary commands, and says who else had to move`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(#"\ 2 g g"#)
    #expect(
      commands(driver) == [
        "deliver REQUEST alice>R0", "deliver PRE-PREPARE R0>R2 v0 n1",
        "deliver PRE-PREPARE R0>R1 v0 n1", "deliver PREPARE R1>R2 v0 n1",
      ])
    driver.expect(
      "R1 had to pre-prepare it, because preparing takes 2 PREPAREs.", "g advance", "% change view")
    #expect(commands(try ScreenDriver("", "advance R2 prepared 1")) == commands(driver))
    driver.type("g")
    driver.expect("R0 and R1 had to prepare it, because committing takes 3 COMMITs.")
    driver.type("g")
    driver.expect("R2 has already executed seq 1")
  }

  @Test func `executing advances the earlier numbers`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(#"\ \ 3 g g g"#)
    driver.expect("R3 v0 [ missing B committed")
    driver.type("g")
    driver.expect(
      "R3 v0 [ A executed B executed",
      "Requests are executed in order, so seq 1 had to advance at R0, R1 and R3.")
  }

  @Test(arguments: [
    (#"\ G \ G \"#, "Every client is waiting for a result"),
    (#"\ 1 x"#, "R1 needs R0's PRE-PREPARE for seq 1, which is held back"),
    (
      #"\ 1 c 2 x 3 g"#,
      "it needs PREPAREs from 2 backups, and can get only 1 (R1: crashed; R2: held back)"
    ),
    (#"e \ 3 g"#, "(R1, R2: another request)"),
    (#"\ G % C"#, "R0 has left view 0, and needs a NEW-VIEW with 3 VIEW-CHANGEs from R1"),
  ])
  func `an impossible move changes nothing`(keys: String, reason: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    let steps = driver.model.history.stepCount
    driver.type("g")
    driver.expect(reason)
    #expect(driver.model.history.stepCount == steps)
  }

  @Test func `x holds a cell back, also while time passes, until it is pressed again`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(#"\ g 3 x"#)
    driver.command("run 1500ms")
    driver.expect("R2 v0 [ A executed", "R3 v0 [ missing■", "■ = held")
    driver.pressKeys("x g g g")
    driver.expect("R3 v0 [ A executed")
    #expect(driver.model.world.networkFaults.isEmpty)
    #expect(!driver.model.world.inFlight.contains { $0.isHeld })
  }

  @Test func `after execution, g and G make a checkpoint stable`() throws {
    var driver = try ScreenDriver("K=2 L=4")
    driver.pressKeys(#"\ G G G \ 2 g g g g"#)
    driver.expect("R2 needs CHECKPOINTs from 3 replicas that have executed seq 2")
    driver.pressKeys("G G G g % g g")
    #expect(driver.model.world.pbftReplica(ReplicaID(0))?.lowWatermark == .zero)
    driver.expect("the view starts from checkpoint 2.", "B stays at seq 2")
    driver.pressKeys("U U U G")
    driver.expect("Checkpoint 2 is stable at R0, R1 and R3.")
  }

  @Test func `G goes on without a replica that cannot follow`() throws {
    var driver = try ScreenDriver("", "cut R0>R3")
    driver.pressKeys(#"\ G G G"#)
    driver.expect("R0, R1 and R2 have committed and executed A at seq 1; R3 cannot.")
  }

  @Test(arguments: ["", "g g U U", "g g O", "Z", "Z g O", "O space space"])
  func `U returns to the situation, and then takes back one move`(choice: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(#"\ 2 g g"#)
    let situation = commands(driver)
    driver.type("%")
    driver.expect("1 PRE-PREPARE, 5 PREPAREs and 3 COMMITs in flight are lost.")
    driver.pressKeys(choice + " U")
    #expect(commands(driver) == situation)
    driver.pressKeys("% g down g")
    driver.expect("A is left out")
    driver.pressKeys("U U U U")
    #expect(commands(driver) == Array(situation.prefix(2)))
  }

  @Test func `the mouse and the What if menu offer the same`() throws {
    var driver = try ScreenDriver("")
    driver.sendMouseEvent(.press, 12, 5)
    for phase in ["pre-prepared", "prepared"] {
      driver.sendMouseEvent(.press, 12, 5)
      #expect(driver.model.offeredActions.prefix(2).map(\.action) == [.explainProgress, .deliver])
      try driver.click(on: "Advance seq 1 to \(phase)")
    }
    var byMenu = driver
    try byMenu.ask("bview now\n")
    try driver.click(on: "% change view")
    for screen in [driver, byMenu] { screen.expect("R2 timed out A prepared in view 0") }
  }

  @Test(arguments: [("n=7", "g down g g g"), ("auth=macs", "g g down g g")])
  func `the VIEW-CHANGEs can be chosen in other clusters`(settings: String, withoutR2: String)
    throws
  {
    var driver = try ScreenDriver(settings)
    driver.pressKeys(#"\ 2 g g % g g g g"#)
    driver.resize(120, 36)
    driver.expect("A keeps seq 1", "those with R2", "from R1")
    driver.pressKeys("O U % " + withoutR2)
    driver.expect("A is left out", "again at seq 1.")
  }

  @Test func `plain mode has the sentences and the fates`() throws {
    var driver = try ScreenDriver("")
    driver.model.display.isPlainMode = true
    #expect(driver.plainAnswer("advance R2 prepared 1").contains("R1 had to pre-prepare it"))
    #expect(driver.plainAnswer("crash R0", "end-view").contains("in flight are lost"))
    let details = driver.plainAnswer("outcome", "view-change")
    #expect(
      details.contains("old log of R2: seq 1 A prepared") && details.contains("A keeps seq 1"))
  }

  @Test(arguments: [
    ("advance", "step 1"), ("advance 2s", "run 2s"), ("advance 3", "step 3"),
    ("change view", "force view change"),
  ])
  func `earlier wordings keep their meanings`(typed: String, meant: String) throws {
    #expect(try ScreenDriver("", typed).model.world == ScreenDriver("", meant).model.world)
  }

  @Test(arguments: ["vr", "paxos"])
  func `other protocols refuse`(name: String) throws {
    var driver = try ScreenDriver("protocol=\(name)")
    driver.pressKeys(#"\ g"#)
    driver.expect("cells can be set up only in PBFT")
    driver.type("%")
    driver.expect("`end-view` works only in PBFT; type `change view`")
    driver.command("advance R1 prepared 1")
    driver.expect("`advance` knows only the phases of PBFT")
    #expect(commands(driver).isEmpty)
  }

  @Test func `a lesson can use the commands, and its task refuses them`() throws {
    let text =
      "advance R2 prepared 1\ntask \"Change the view.\"\ngoal 1 R1 view 1\nlimit 2 commands"
    var driver = try ScreenDriver(lesson: Lesson(try Scenario(parsing: text)))
    driver.resize(80, 24)
    driver.pressKeys("space")
    driver.expect("R2 A prepared")
    let step = driver.model.history.step
    for key in [#"\ g"#, "G", "x"] {
      driver.pressKeys(key)
      driver.expect("cells cannot be set up in this task")
    }
    driver.type("%")
    driver.expect("`end-view` is not allowed here")
    driver.command("in pbft advance R1 prepared 1")
    driver.expect("`advance` is not allowed here")
    #expect(driver.model.history.step == step)
  }
}
