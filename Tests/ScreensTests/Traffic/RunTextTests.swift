import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct RunTextTests {
  private func runningWithTraffic() throws -> ScreenDriver {
    var driver = try ScreenDriver("")
    driver.model.preferences.showsAnimations = true
    driver.type("a")
    driver.run(until: "none is overdue")
    _ = driver.measurePlaybackSeconds { $0.model.world.oldestOpenRequest == nil }
    return driver
  }

  @Test func `the text follows a crash of the primary and its restart`() throws {
    var driver = try runningWithTraffic()
    driver.type("c")
    driver.expect("The primary R0 crashes. Press c to restart it")
    let echoSeconds = driver.measurePlaybackSeconds { $0.model.notice == nil }
    #expect(echoSeconds == 2)
    driver.run(
      until: "The primary R0 has crashed. bob waits for a result, and resends if it has none at")
    driver.run(
      until: "bob has no result, and resends to all replicas. R1, R2 and R3 run their timers")
    driver.run(until: "time out, and ask for view 1.")
    #expect(driver.run(until: "R1 starts view 1 as the new primary.") > 1)
    driver.run(
      until:
        "Checkpoint 5 is stable. The replicas discard seq 1 to 5, and the watermarks move to 5 and 15."
    )
    driver.model.preferences.showsAnimations = false
    driver.command("run 4s")
    driver.pressKeys("c space")
    driver.run(until: "by state transfer")
  }

  @Test(arguments: [30, 1_000])
  func `a stall keeps its picture, however long it lasts`(seconds: Int) throws {
    var driver = try ScreenDriver(
      "", "load 300ms", "run 1s", "crash R0", "run 5s", "crash R1", "run \(seconds)s")
    let picture = driver.lines(of: "diagram")
    #expect(picture[0].contains("request") && picture[0].contains("view-ch"))
    var fresh = driver
    fresh.model.historyCache = HistoryLookupCache()
    #expect(fresh.lines(of: "diagram") == picture)
    driver.expect("short of a quorum of 3")
    driver.pressKeys("space")
    driver.expect(
      "Only R2 and R3 are running, short of a quorum of 3.", "R2 has 2 of 3 VIEW-CHANGEs")
    #expect(driver.measurePlaybackSeconds { $0.words(of: "header").contains("time skips") } < 3)
  }

  @Test(arguments: [
    ("delay R0>R2 1500ms", "R1 stable 10", "R0, R1 and R3 discard seq 6 to 10"),
    ("delay R0>R2 1500ms", "R1 executed 3", "behind the others: R0's PRE-PREPARE to R2 is delayed"),
    (
      "cut CHECKPOINT *>*", "R1 view 1",
      "CHECKPOINTs are lost. R1 starts view 1 as the new primary. It re-proposes 10"
    ),
    (
      "equivocate R0", "R1 pre-prepared 1",
      "The primary R0 has proposed conflicting requests at seq 1."
    ),
    ("cut CHECKPOINT *>*", "R1 executed 2", "CHECKPOINTs are lost."),
    ("equivocate R2", "R3 pre-prepared 1", "R3 does not count R2's"),
  ])
  func `the text says what a fault does`(fault: String, moment: String, text: String) throws {
    var driver = try ScreenDriver("", "load 300ms", fault, "run until " + moment)
    driver.pressKeys("space")
    driver.run(until: text)
  }

  @Test func `a selected request is the only one that the text names`() throws {
    var driver = try ScreenDriver("", "load 300ms", "run 1s", "crash R0", "run 1.5s")
    driver.model.cursor.sequence = SequenceNumber(1)
    driver.pressKeys("space")
    driver.expect("A client has no result", "A executed")
  }

  @Test(arguments: [
    ("c d", "R0 has crashed; press c"), ("2 e e", "R2 was Byzantine and still counts"),
  ])
  func `errors and warnings stay until the next key`(keys: String, text: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("a " + keys)
    #expect(driver.measurePlaybackSeconds { $0.model.world.now > .start + .seconds(4) } > 3)
    driver.expect(text)
  }

  @Test func `the result of a file operation stays until the next key`() throws {
    var driver = try runningWithTraffic()
    driver.model.showNotice("exported: run.html")
    #expect(driver.measurePlaybackSeconds { $0.model.world.now > .start + .seconds(3) } > 3)
    driver.expect("exported: run.html")
  }

  @Test func `a note stays on the screen while a replay goes on`() throws {
    var driver = try ScreenDriver(
      "", "load 300ms", "run 100ms", "note \"Watch R2\"", "run 3s", "goto 2")
    driver.pressKeys("space")
    #expect(driver.measurePlaybackSeconds { $0.model.world.now > .start + .seconds(3) } > 3)
    driver.expect("Watch R2")
  }

  @Test func `a former Byzantine replica explains the count of faults`() throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("2 e e 1 c")
    driver.expect(
      "may stall", "R2 ◆ was",
      "R2 was Byzantine and still counts as faulty: its earlier messages remain")
  }

  @Test(arguments: ["", "c", "d", "e", "a", "a c", "c c", "a c space", "c O esc", "3 e"])
  func `the footer keeps the three faults`(keys: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    let footer = driver.lines(of: "footer").joined()
    #expect([" space ", "  c ", "  d ", "  e "].allSatisfy(footer.contains), "\(footer)")
    #expect(driver.model.isRunning || footer.contains("→ step"))
  }

  @Test(arguments: [80, 100, 120])
  func `a fault moves nothing in the header`(columns: Int) throws {
    var driver = try ScreenDriver("")
    driver.resize(columns, 24)
    driver.type("a")
    let steady = driver.lines(of: "header")[0].split(separator: "x1")[0]
    driver.type("d")
    #expect(steady.contains("primary R0") && driver.lines(of: "header")[0].hasPrefix(steady))
    #expect(driver.words(of: "header").contains("R0 slow"))
  }

  @Test(arguments: [
    ("d", "R0 slow"), ("c c", "R0 restarted"), ("d d", "links healed"), ("d 1 d 2 c", "3 faults"),
  ])
  func `the time bar names faults in words`(keys: String, label: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    #expect(driver.timeline().hasPrefix(" \(label), step"))
  }

  @Test(arguments: [
    "d", "a", "e", "d U", "d left", "b q u o enter", "d bksp", "d bksp enter", "d bksp enter U",
    "d L", "d T", "u z",
  ])
  func `no command syntax follows a key`(keys: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    #expect(
      ![">*", "`", "load 300ms", "rule quorum off", "equivocate R0", "silence R0"].contains(
        where: driver.shows),
      "\(driver.text)")
  }

  @Test func `a repair has a mark of its own`() throws {
    let driver = try ScreenDriver("", "crash R3", "run 200ms", "restart R3", "run 1s")
    #expect(driver.timeline().filter { "✗✓".contains($0) } == "✗✓")
  }

  @Test(arguments: [
    ("speed", "raise the speed"), ("speed", "lower the speed"), ("more", "@ list the tabs"),
  ])
  func `the help finds the speed and the other tabs`(search: String, text: String) throws {
    var driver = try ScreenDriver("")
    driver.type("?" + search)
    driver.expect(text)
  }
}

extension ScreenDriver {
  /// Runs until the text below the picture has these words, and returns the seconds of wall time.
  @discardableResult
  fileprivate mutating func run(
    until text: String, sourceLocation: SourceLocation = #_sourceLocation
  ) -> Double {
    let seconds = measurePlaybackSeconds { $0.words(of: "commentary").contains(text) }
    expect(text, sourceLocation: sourceLocation)
    return seconds
  }
}
