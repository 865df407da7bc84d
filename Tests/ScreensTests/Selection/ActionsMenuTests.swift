import Cells
import PBFT
import Simulation
import Testing

@testable import Questions
@testable import Screens

@Suite struct `Actions on the selected replica or message` {
  /// Returns a driver in which a NEW-VIEW is in flight to three replicas.
  ///
  /// The message to R2 is selected.
  private func driverWithNewViewInFlight(_ settings: String = "") throws -> ScreenDriver {
    var driver = try ScreenDriver(settings)
    driver.pressKeys("c V ) down")
    return driver
  }

  @Test(arguments: [
    ("x", "R0 is selected, not a message; press ↓ to select one"),
    ("V g", "R0 is selected, not a message; press ↓ to select one"),
    ("Q x", "R0 is selected, not a message; press / to select a vote"),
    ("down c", "the REQUEST from alice to R0 is selected, not a replica"),
    ("N / e", "the link between R0 and R1 is selected, not a replica"),
    ("T c", "a branch is selected, not a replica"),
    ("Q / x", "the PRE-PREPARE from R0 to R0 is not in flight"),
  ])
  func `a shortcut that cannot act on the selected item shows the reason and changes nothing`(
    keys: String, notice: String
  ) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    driver.expect(notice)
    #expect(driver.model.history.end == 1)
  }

  @Test(arguments: [("V 2 f 3 f 0 down down", 3), ("2 down", 0), ("3 N /", 0), ("c V ) down", 1)])
  func `pressing b on a message or link opens the fault menu for a replica that it involves`(
    keys: String, replica: Int
  ) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys + " b")
    #expect(driver.menu?.items.first { !$0.isActive }?.commands == [.crash(ReplicaID(replica))])
    driver.pressKeys("esc")
    #expect(driver.model.selection == .replica(ReplicaID(replica)))
  }

  @Test
  func `a command that names a message type from another protocol fails and lists valid types`()
    throws
  {
    var driver = try ScreenDriver("protocol=vr")
    driver.command("deliver each VIEW-CHANGE")
    #expect(
      driver.model.prompt.rejectionReason?.contains(#/sends no VIEW-CHANGE.*DO-VIEW-CHANGE/#)
        == true,
      "\(driver.text)")
  }

  @Test func `Enter opens a menu of actions, and pressing a listed shortcut runs its action`()
    throws
  {
    var driver = try driverWithNewViewInFlight()
    driver.pressKeys("enter")
    driver.expect(
      "The NEW-VIEW from R1 to R2", "M Inspect or alter", "g Deliver now",
      "x Drop", "w Hold back",
      "X Drop all 3 copies", "Ctrl-X Drop all 3 copies and any resent")
    driver.pressKeys("X")
    #expect(driver.model.tabTakesKeys && driver.commands.last == "drop each NEW-VIEW R1>* v1")
    driver.expect("3 NEW-VIEWs to R0, R2 and R3 are lost", "R2:[lost]")
  }

  @Test func `mouse clicks can select a held message, open its menu and deliver it`() throws {
    var driver = try ScreenDriver("", "crash R0", "run until R1 view 1", "hold NEW-VIEW R1>R3")
    try driver.click(on: "View change")
    try driver.click(on: "held")
    driver.expect("R3:[held]")
    #expect(driver.model.selection.name == "the NEW-VIEW from R1 to R3")
    try driver.click(on: "held]")
    try driver.click(on: "Deliver now")
    driver.expect("R2:[in flight] R3: entered", "R3 enters view 1")
  }

  @Test func `the / key searches the actions menu`() throws {
    var driver = try driverWithNewViewInFlight()
    driver.pressKeys("enter / r e s e n t enter")
    #expect(driver.commands.suffix(2) == ["cut NEW-VIEW *>* v1", "drop each NEW-VIEW R1>* v1"])
  }

  @Test
  func `dropping a NEW-VIEW once is harmless, but dropping its resends too forces another view`()
    throws
  {
    for (key, view) in [("X", 1), ("^x", 2)] {
      var driver = try driverWithNewViewInFlight()
      driver.pressKeys(key)
      driver.command("run until alice/1 accepted")
      #expect(driver.model.world.replicas[2].view == View(view))
    }
  }

  @Test func `one key press holds back, releases or delivers every copy of a multicast message`()
    throws
  {
    var driver = try driverWithNewViewInFlight()
    driver.pressKeys("W")
    #expect(
      driver.model.world.inFlight.filter(\.isHeld).map(\.message.kind) == [
        .newView, .newView, .newView,
      ])
    driver.pressKeys("W")
    #expect(driver.model.world.inFlight.allSatisfy { !$0.isHeld })
    driver.pressKeys("G")
    driver.expect("R2, R3 compute O", "R2:[entered] R3: entered")
  }

  @Test func `if "drop" or "hold" matches several messages, a notice says which one was affected`()
    throws
  {
    var driver = try driverWithNewViewInFlight()
    driver.command("drop NEW-VIEW")
    driver.expect("took 1 of 3 copies, the one to R0; `drop each NEW-VIEW *>*` takes all")
    var output: [String] = []
    _ = driver.model.handleLine("hold NEW-VIEW *>*") { output.append($0) }
    #expect(output.last?.contains("took 1 of 2 copies, the one to R2") == true, "\(output)")
    driver.command("drop NEW-VIEW R1>R3")
    #expect(driver.model.notice?.text == "drop NEW-VIEW R1>R3")
  }

  @Test
  func `a digit key selects the replica with that number, switching tabs if necessary`()
    throws
  {
    var driver = try driverWithNewViewInFlight()
    driver.pressKeys("esc")
    #expect(driver.model.tab == .viewChange && driver.model.selection == .replica(ReplicaID(0)))
    driver.pressKeys("down 3")
    #expect(driver.model.tab == .viewChange && driver.model.selection == .replica(ReplicaID(3)))
    driver.pressKeys("T 2")
    #expect(driver.model.tab == .cluster && driver.model.selection == .replica(ReplicaID(2)))
  }

  @Test func `the enlarged layout for projectors shows the selected message`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys("+ down")
    driver.expect("#1 alice►R0 REQUEST")
  }

  @Test(
    arguments: ["e 1 e", "e 3 e", "2 e 0 e", "l l l e 1 e", "e 1 b e q enter"], ["", "auth=macs"])
  func `making two of four replicas equivocate leads to a violation of agreement`(
    keys: String, settings: String
  ) throws {
    var driver = try ScreenDriver(settings)
    driver.pressKeys(keys)
    driver.command("run 2s")
    #expect(
      driver.model.world.violations.contains { $0.invariant == .agreement }, "\(driver.commands)")
  }
}
