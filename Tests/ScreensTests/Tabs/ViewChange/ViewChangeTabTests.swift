import Cells
import Evidence
import Foundation
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

/// Tests of the View change tab as a user sees and operates it.
@Suite struct ViewChangeTabTests {
  /// Opens the lesson about a primary crash, presses Space `stop` times, and shows the View change
  /// tab.
  static func crashLessonDriver(stop: Int) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Demo.crash.lesson)
    driver.press(.character(" "), times: stop)
    driver.press(.character("V"))
    return driver
  }

  static func lessonDriver(_ name: String, stop: Int) throws -> ScreenDriver {
    var driver = try ScreenDriver(lesson: Demo.lesson(name))
    driver.press(.character(" "), times: stop)
    driver.press(.character("V"))
    return driver
  }

  /// Crashes the primary of seven replicas, runs until `condition` holds, and shows the View change
  /// tab.
  static func sevenReplicaDriver(until condition: String) throws -> ScreenDriver {
    var driver = try ScreenDriver(replicas: 7)
    driver.press(.step, times: 20)
    driver.command("crash R0")
    driver.command("request bob append x b")
    driver.command("run until \(condition)")
    driver.press(.character("V"))
    return driver
  }

  // MARK: Golden files

  @Test(arguments: [3, 5, 6, 8])
  func `the View change tab matches its golden files as the cluster replaces a crashed primary`(
    _ stop: Int
  ) throws {
    let driver = try Self.crashLessonDriver(stop: stop)
    try expectGolden(driver.render(80, 24), "viewchange-crash-\(stop)-80x24")
  }

  @Test(arguments: [(64, 20), (100, 28)])
  func `the display of a NEW-VIEW matches its golden file at several screen sizes`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try Self.crashLessonDriver(stop: 6)
    try expectGolden(driver.render(columns, rows), "viewchange-new-view-\(columns)x\(rows)")
    guard columns == 100 else { return }
    driver.press(.character("i"))
    let screen = driver.render(columns, rows)
    let isASCII = screen.text.unicodeScalars.allSatisfy { $0.isASCII }
    #expect(isASCII)
    try expectGolden(screen, "viewchange-new-view-100x28-ascii")
  }

  @Test func `an invalid NEW-VIEW is shown as rejected, with the reason`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 30)
    driver.command("misbehave R1 omit-in-new-view")
    driver.command("crash R0")
    driver.command("request bob append x b")
    driver.command("run until R2 refused new-view-computed")
    driver.press(.character("V"))
    let screen = driver.render(100, 28)
    try expectGolden(screen, "viewchange-refused-100x28")
    for text in [screen.text, driver.render(80, 24).text] {
      #expect(text.containsWords("NEW-VIEW (O) none ✗ R2 computes O A ✗ differs"), "\(text)")
    }
    #expect(screen.text.contains("seq 1: the NEW-VIEW omits this seq, but V requires A"))
  }

  @Test func `with validation disabled, an invalid NEW-VIEW is shown as accepted without checks`()
    throws
  {
    let driver = try Self.lessonDriver("rules/new-view-computed", stop: 4)
    let screen = driver.render(160, 45)
    let details = driver.viewChangeDetails
    #expect(details.contains("accepted a wrong NEW-VIEW unchecked"), "\(details)")
    // The tab lists two NEW-VIEWs from the faulty primary: the invalid one that it sent, then the
    // valid one that it withheld. The tab must not report the pair as conflicting.
    for text in [screen.text, driver.render(80, 24).text] {
      #expect(text.contains(#/(?s)NEW-VIEW 1 .*✗ not checked.*NEW-VIEW 2 .*withheld/#), "\(text)")
      #expect(!text.contains("different NEW-VIEWs"), "\(text)")
    }
    #expect(details.contains("but V requires"), "\(details)")
  }

  @Test
  func
    `the selected cell and the new primary stay visible when the table exceeds the screen`()
    throws
  {
    var driver = try ScreenDriver(
      "n=16 K=20 L=40", "load 100ms", "run 1500ms", "crash R0", "run until R1 view 1")
    driver.press(.character("V"))
    driver.model.finishHistoryScans()
    let table = driver.model.viewChangeTable
    #expect(table.sequences.count > 5 && table.items.count > 200)
    let items = table.items.enumerated().filter { index, _ in
      index % 7 == 0 || index > table.items.count - 10
    }
    for (_, item) in Sweep.sample(items.reversed()) {
      _ = try ViewChangeAction.choose(item).perform(on: &driver.model)
      for (columns, rows) in [(60, 18), (80, 24), (120, 36)] {
        let text = driver.render(columns, rows).text
        #expect(
          text.contains(#/\[[^\]\n]+\]/#) && text.contains(#/(to R1 |R1)★/#), "\(item)\n\(text)")
      }
    }
  }

  @Test
  func `for a crashed replica, the tab shows neither a timer nor the key that makes it time out`()
    throws
  {
    var driver = try Self.lessonDriver("2-primary-crash", stop: 4)
    #expect(
      driver.text.contains(#/R0 ✗ crashed +A executed +B executed +C pre-prepared +│/#)
        && !driver.shows("f time out"))
    driver.pressKeys("2")
    driver.expect("f time out")
  }

  @Test(arguments: [
    "conflict", "null", "lost", "false", "twice", "macs", "vr", "paxos", "waiting", "asking",
  ])
  func `typical view-change states match their golden files at 80x24`(_ name: String) throws {
    try expectGolden(try Self.driverInState(name).render(80, 24), "viewchange-state-\(name)")
  }

  @Test(arguments: [(44, 16), (80, 24)])
  func `in big mode (for projectors), the View change tab matches its golden files`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try Self.driverInState("lost")
    driver.pressKeys("+")
    try expectGolden(driver.render(columns, rows), "viewchange-big-\(columns)x\(rows)")
  }

  @Test
  func `in big mode (for projectors), the view number stays at 0 while a quorum is in view 0`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.resize(100, 28)
    driver.pressKeys("+ 2 f")
    #expect(driver.words(of: "header").hasPrefix("view 0 primary R0"), "\(driver.screenText)")
    driver.pressKeys("3 f")
    #expect(driver.words(of: "header").hasPrefix("view 0 ► 1 "), "\(driver.screenText)")
  }

  static func driverInState(_ name: String) throws -> ScreenDriver {
    let prepareThenCrashCommands = "cut COMMIT *>* v0; run 400ms; crash R0"
    let states = [
      "waiting": ("", "step 4"),
      "asking": ("", "\(prepareThenCrashCommands); run until R2 changing 1"),
      "conflict": (
        "latency=60ms",
        "partition R0 R2 R3 alice | R1 bob; cut PREPARE *>R0; cut PREPARE *>R2; run 200ms; heal; partition R0 R1 R2 bob | R3 alice; "
          + "cut REQUEST R0>*; cut REQUEST R2>*; cut COMMIT *>* v1; request bob append x b; fire bob retry; fire R1 view-change; fire R2 view-change; run 400ms; heal; crash R1; "
          + "fire R0 view-change; fire R2 view-change; run until R2 view 2"
      ),
      "null": (
        "",
        "request bob append x b; cut PRE-PREPARE *>* v0 n1; run 400ms; crash R0; run until R1 view 1"
      ),
      "lost": ("", "\(prepareThenCrashCommands); cut NEW-VIEW *>*; run until R1 view 1; run 700ms"),
      "false": (
        "",
        "run 500ms; misbehave R1 omit-in-new-view; fire R2 view-change; fire R3 view-change; run 300ms"
      ),
      "twice": (
        "", "\(prepareThenCrashCommands); cut NEW-VIEW *>* v1; run until R2 changing 2; run 50ms"
      ),
      "macs": (
        "auth=macs",
        "run 500ms; misbehave R3 invent-prepared; fire R1 view-change; fire R2 view-change; run until R1 view 1"
      ),
      "vr": (
        "protocol=vr", "run 500ms; request bob append x b; step 2; crash R0; run until R1 view 1"
      ),
      "paxos": (
        "protocol=paxos",
        "run 500ms; request bob append x b; step 2; crash R0; fire R1 view-change; run until R1 sent ACCEPT"
      ),
    ]
    let (settings, lines) = try #require(states[name])
    var driver = try ScreenDriver(settings)
    for line in lines.split(separator: "; ") {
      driver.command(String(line))
      try #require(driver.model.tabTakesKeys, "\(line): \(driver.text)")
    }
    driver.pressKeys("V")
    return driver
  }

  @Test
  func `a Byzantine replica's conflicting VIEW-CHANGEs get separate rows`() throws {
    var driver = try ScreenDriver()
    driver.press(.step, times: 30)
    driver.command("misbehave R3 two-faced to R0")
    driver.command("fire R3 view-change")
    driver.command("fire R2 view-change")
    driver.command("run until R1 view 1")
    driver.press(.character("V"))
    let screen = driver.render(100, 28)
    try expectGolden(screen, "viewchange-two-faced-100x28")
    #expect(screen.text.contains("R3 ◆ (1)") && screen.text.contains("R3 ◆ (2)"))
  }

  @Test
  func `the View change tab distinguishes a forged VIEW-CHANGE from one caused by a timeout`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver(
      "latency=60ms", "run 500ms", "forge R3>R2 VIEW-CHANGE v1 stable n5 bogus", "run 250ms")
    driver.press(.character("V"))
    #expect(driver.words(of: "page").contains("R3 ◆ forged 5 "), "\(driver.text)")
    driver.command("fire R3 view-change")
    driver.resize(100, 28)
    let tabText: String = driver.words(of: "page")
    #expect(tabText.contains("R3 ◆ (1) forged 5 "), "\(tabText)")
    #expect(tabText.contains("R3 ◆ (2) timed out 0 "), "\(tabText)")
    var output: String = ""
    _ = driver.model.handleLine("view-change 1") { output += $0 + "\n" }
    #expect(output.contains("(1): sent at 0.50 s, forged\n"), "\(output)")
    #expect(output.contains("(2): sent at 0.75 s, after its timer expired\n"), "\(output)")
  }

  @Test
  func `if a replica runs as two copies, the second copy's VIEW-CHANGE is not shown as forged`()
    throws
  {
    var driver: ScreenDriver = try ScreenDriver("", "twin R3 R0 alice | R1 R2 bob", "crash R0")
    driver.command("request bob append x b")
    driver.command("run 6s")
    driver.press(.character("V"))
    driver.resize(160, 45)
    var checkedStepCount: Int = 0
    for step in 1...driver.model.history.end {
      driver.model.goTo(step: step)
      let viewChangeRecord = driver.model.viewChangeTable.record
      guard viewChangeRecord.viewChangeStarts[3] == nil,
        viewChangeRecord.viewChanges.contains(where: { $0.sender == ReplicaID(3) })
      else { continue }
      checkedStepCount += 1
      #expect(!driver.words(of: "page").contains("forged"), "step \(step)")
    }
    #expect(checkedStepCount > 0)
  }

  @Test
  func `with seven replicas, the tab shows both ongoing and completed view changes`() throws {
    let inProgressDriver = try Self.sevenReplicaDriver(until: "R2 changing 1")
    try expectGolden(inProgressDriver.render(80, 24), "viewchange-seven-asking-80x24")
    let completedDriver = try Self.sevenReplicaDriver(until: "R1 view 1")
    #expect(completedDriver.render(160, 45).text.contains("2f + 1 = 5"))
  }

  // MARK: Explanations

  @Test
  func `before the first view change, the View change tab shows the running view-change timers`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 8)
    driver.press(.character("V"))
    for (columns, rows) in [(60, 18), (80, 24), (160, 45)] {
      let text = driver.render(columns, rows).text
      #expect(
        text.contains("Next change to view 1") && text.contains(#/R1 ★ not yet .*■/#), "\(text)")
    }
    // The details list every running view-change timer with its expiry time.
    let text = driver.viewChangeDetails
    let timers = driver.model.world.pendingTimers.filter { $0.name == .viewChange }
    #expect(!timers.isEmpty)
    for timer in timers {
      let hundredths = (timer.due.microseconds + 5_000) / 10_000
      let fraction = hundredths % 100
      let expiryText = "\(hundredths / 100).\(fraction < 10 ? "0" : "")\(fraction) s"
      #expect(text.contains("\(timer.owner)") && text.contains(expiryText), "\(timer): \(text)")
    }
    // Pressing 2 selects R2, and pressing f fires its view-change timer.
    driver.press(.character("2"), .character("f"))
    let textAfterTimeout = driver.render(160, 45).text
    #expect(textAfterTimeout.contains("R2 has requested view 1."), "\(textAfterTimeout)")
    #expect(
      textAfterTimeout.contains("Others join only when they have f + 1 = 2 VIEW-CHANGEs."),
      "\(textAfterTimeout)")
  }

  @Test
  func `the View change tab shows which VIEW-CHANGEs have arrived and which are still in flight`()
    throws
  {
    var driver = try Self.crashLessonDriver(stop: 5)
    driver.type("#")
    var totals = (received: 0, inFlight: 0)
    for _ in 0..<12 {
      let world = driver.model.world
      let lines = driver.render(160, 45).text.split(separator: "\n").map(String.init)
      for replica in world.replicas where !replica.isActive && !world.isCrashed(replica.id) {
        let headingRow = try #require(lines.first { $0.hasPrefix(" VIEW-CHANGE") })
        let column = headingRow.distance(
          from: headingRow.startIndex,
          to: try #require(headingRow.range(of: "to \(replica.id)")).lowerBound)
        let cells = lines.filter { $0.hasPrefix(" R") && $0.contains("│") }.map {
          $0.dropFirst(column)
        }
        let receivedCount = replica.viewChanges.count { $0.replica != replica.id }
        let inFlightCount = world.inFlight.count {
          $0.message.kind == .viewChange && $0.to == .replica(replica.id)
        }
        #expect(
          cells.count { $0.hasPrefix("arrived") } == receivedCount
            && cells.count { $0.hasPrefix("in flight") } == inFlightCount, "\(lines)")
        totals = (totals.received + receivedCount, totals.inFlight + inFlightCount)
      }
      driver.press(.right)
    }
    #expect(totals.received > 3 && totals.inFlight > 3, "\(totals)")
  }

  @Test(arguments: ["", "auth=macs", "protocol=vr"])
  func `a view change is shown as failed only when it can no longer complete`(_ settings: String)
    throws
  {
    var driver = try ScreenDriver(settings)
    driver.pressKeys("V 2 f 2 f 3 f 1 f /")
    #expect(driver.shows("Change to view 1") && driver.shows("│ not sent yet"), "\(driver.text)")
    #expect(!driver.shows("(given up)"), "\(driver.text)")
    // Make one more replica time out and give up on view 1. If it is R1, view 1 loses its primary.
    // If it is R3, too few replicas remain for a PBFT quorum.
    for keys in ["1 f"] + (settings == "protocol=vr" ? [] : ["3 f"]) {
      var abandonedViewDriver = driver
      abandonedViewDriver.pressKeys(keys)
      abandonedViewDriver.expect("Change to view 1", "(given up)")
      #expect(
        abandonedViewDriver.shows("│ not sent") && !abandonedViewDriver.shows("│ not sent yet"),
        "\(abandonedViewDriver.text)")
    }
  }

  @Test func `during a change to view 2, a lagging replica is shown as still changing to view 1`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys("V 2 f 2 f 3 f")
    driver.expect("Change to view 2", "R3 not yet changing to view 1")
  }

  @Test func `with MACs, a VIEW-CHANGE without enough acknowledgements is labelled "needs ACK"`()
    throws
  {
    var driver = try ScreenDriver("auth=macs")
    driver.pressKeys("V 2 f down g")
    driver.expect("needs ACK", "counted ┤ 0 of 3")
    #expect(driver.viewChangeDetails.contains("R1 holds no acknowledged VIEW-CHANGE"))
  }

  @Test func `on the smallest screen, the View change tab says how many table columns are hidden`()
    throws
  {
    var driver = try ScreenDriver("")
    driver.pressKeys("V 2 f 3 f down #")
    let text = driver.render(44, 16).text
    #expect(
      text.contains("│ 1 more") && text.contains("not sent") && !text.contains("not sent…"),
      "\(text)")
  }

  @Test func `when the quorum is one VIEW-CHANGE short, the tab names the missing senders`() throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 10)
    driver.command("crash R0")
    driver.command("cut R3>*")
    driver.command("fire R1 view-change")
    driver.command("fire R2 view-change")
    driver.command("fire R3 view-change")
    driver.command("run 200ms")
    driver.press(.character("V"))
    let screen = driver.render(100, 28)
    try expectGolden(screen, "viewchange-missing-100x28")
    let text = screen.text
    #expect(text.contains("needs 2f + 1 = 3 VIEW-CHANGEs"), "\(text)")
    #expect(text.contains("R1 has 2 of 3 VIEW-CHANGEs; missing: "), "\(text)")
    #expect(text.contains("R3 (lost)") && text.contains("R0 (crashed)"), "\(text)")
    #expect(text.contains(#/R3 timed out .*│ lost/#), "\(text)")
  }
}
