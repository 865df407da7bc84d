import Cells
import PBFT
import Search
import Simulation
import Testing

@testable import Screens

@Suite struct `Removing an earlier fault` {
  @Test func `after a rewind, pressing Delete continues the run without the upcoming crash`()
    throws
  {
    var driver = try ScreenDriver(
      "", "step 4", "crash R0", "run 1s", "request bob append x b", "run 5s", "goto 4")
    driver.pressKeys("right")
    driver.expect("Next: the primary R0 crashes, as before. → repeats it, U goes on without it.")
    var driverKeepingCrash = driver
    driverKeepingCrash.pressKeys("right")
    #expect(
      driverKeepingCrash.model.world.isCrashed(ReplicaID(0))
        && driverKeepingCrash.model.history.branches.count == 1)
    driver.pressKeys("del")
    #expect(driver.model.history.branches.map(\.name) == ["main", "no-crash-R0"])
    #expect(driver.model.history.step == 6 && driver.model.history.branches[1].forkStep == 5)
    driver.press(.end)
    #expect(
      driver.commands == ["request bob append x b"]
        && driver.model.world.now == driver.model.history.summary(of: 0).time)
    #expect(driver.model.world.replicas.map(\.lastExecuted.number) == [2, 2, 2, 2])
  }

  @Test(arguments: ["", "auth=macs", "protocol=vr", "protocol=paxos", "n=16", "spare=1"])
  func `undoing a crash also removes the restart, but keeps an unrelated later fault`(
    _ settings: String
  )
    throws
  {
    var driver = try ScreenDriver(
      settings, "crash R2", "run 300ms", "delay R1>* 20ms", "run 300ms", "restart R2", "run 300ms")
    driver.pressKeys("bksp")
    driver.expect("Remove a fault", "step 2 R2 crashes", "messages from R1 are delayed by 20 ms")
    #expect(!driver.windowWords.contains("restart"))
    driver.pressKeys("c r enter")
    driver.expect("took back \"R2 crashes\"; no longer applicable: R2 restarts")
    #expect(
      driver.commands == ["delay R1>* 20ms"]
        && driver.model.world.now == Instant(microseconds: 900_000))
    driver.pressKeys("o")
    #expect(driver.commands == ["crash R2", "delay R1>* 20ms", "restart R2"])
  }

  @Test(arguments: ["l l down ^x", "l l l down ^x", "l 1 b l o space p r e - p enter"])
  func `a fault that consists of several commands is undone as a whole`(
    _ keys: String
  ) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("3 d 0 " + keys)
    let commands = driver.commands
    #expect(
      commands[1].hasPrefix("cut ") && commands.last?.hasPrefix("drop each ") == true, "\(commands)"
    )
    #expect(driver.model.history.faults.map(\.commands.count) == [1, commands.count - 1])
    driver.pressKeys("l l bksp enter")
    #expect(driver.commands == ["delay R3>* 500ms"])
  }

  @Test func `unrelated consecutive faults are undone one at a time`() throws {
    var driver = try ScreenDriver("", "cut COMMIT R1>*", "cut PREPARE R1>*", "crash R2", "crash R3")
    #expect(driver.model.history.faults.map(\.step) == [2, 3, 4, 5])
    driver.command("retract 2")
    #expect(driver.commands == ["cut PREPARE R1>*", "crash R2", "crash R3"])
  }

  @Test func `undoing a fault that was just injected creates a new branch of the history`() throws {
    for initialCommand in ["step 3", "run 10s"] {
      var driver = try ScreenDriver("", initialCommand, "crash R1")
      driver.pressKeys("bksp enter")
      #expect(
        !driver.model.world.isCrashed(ReplicaID(1)) && driver.model.history.branches.count == 2)
    }
  }

  @Test
  func `undoing a fault rewrites or removes a later command that names a message by its ID`()
    throws
  {
    var driver = try ScreenDriver("", "silence R3", "run until R1 prepared 1")
    let commit = try #require(driver.model.world.inFlight.last { $0.message.kind == .commit })
    driver.command("drop #\(commit.id)")
    driver.command("retract 2")
    #expect(
      driver.commands == ["drop COMMIT \(commit.from)>\(commit.to) v0 n1"]
        || driver.shows("no longer applicable"), "\(driver.commands)")
    #expect(!driver.commands.contains { $0.contains("#") })
  }

  @Test func `undoing a fault after a rewind does not change the simulated time`()
    throws
  {
    var driver = try ScreenDriver("", "crash R3", "run 250ms")
    let (step, now) = (driver.model.history.step, driver.model.world.now)
    driver.command("run 1s")
    driver.command("goto \(step)")
    driver.pressKeys("bksp enter")
    #expect(driver.model.world.now == now && driver.model.history.step < driver.model.history.end)
  }

  @Test func `if there is no fault to undo, a message explains what can be undone`() throws {
    var driver = try ScreenDriver("", "step 3")
    driver.pressKeys("bksp")
    driver.expect("there is no fault to take back on this branch")
    driver.pressKeys("c")
    driver.command("retract 3")
    driver.expect("no command was given at step 3; steps with a fault: 5")
  }

  @Test func `typing "retract" in the plain-text interface undoes a fault`()
    throws
  {
    var model = try ScreenDriver("").model
    var output: [String] = []
    for line in ["crash R0", "faults", "back", "retract"] {
      _ = model.handleLine(line) { output.append($0) }
      model.finishSearch(clock: { .seconds(0) }) { output.append($0) }
    }
    #expect(output.contains("`retract 2` takes back `crash R0`"), "\(output)")
    #expect(
      output.contains("next: crash R0, as you did before; type `retract` to go on without it"),
      "\(output)")
    #expect(
      output.last?.hasPrefix("took back `crash R0`") == true
        && !model.world.isCrashed(ReplicaID(0)),
      "\(output)")
  }

  @Test func `the screen does not say "as before" about a crash that a lesson injected`()
    throws
  {
    var driver = try ScreenDriver(lesson: Demo.crash.lesson)
    driver.press(.character(" "), times: 4)
    driver.press(.stepBack)
    #expect(
      driver.model.history.nextCommand == .crash(ReplicaID(0)) && !driver.shows("as before")
    )
  }
}
