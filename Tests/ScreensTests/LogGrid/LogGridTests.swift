import Cells
import Evidence
import Explanations
import GoldenSupport
import Language
import PBFT
import Simulation
import Testing

@testable import Screens

struct LogGridTests {
  /// R3 restarts after missing seven requests, while two more are in progress.
  private func lagging() throws -> ScreenDriver {
    var driver = try ScreenDriver("latency=60ms", "crash R3")
    for _ in 2...7 { driver.command("request alice append x a") }
    for line in [
      "run until alice/7 accepted", "restart R3", "request bob put y 1", "request alice put y 2",
      "run 130ms",
    ] {
      driver.command(line)
    }
    return driver
  }

  @Test func theFirstFrameShowsEveryWindow() throws {
    for row in try ScreenDriver("").logGrid.rows {
      #expect(row.opensAtStart && row[10]?.marks == "]" && row.words.hasSuffix("] h=0 H=10"))
      #expect(row.entries.map(\.sequences) == (1...10).map { $0...$0 })
    }
  }

  @Test func aLaggingReplicaHasItsOwnWindowAndThenAFetchedState() throws {
    var driver = try lagging()
    #expect(driver.logGrid[5] == ["─", "─", "─", "□"])
    #expect(driver.logGrid[9] == ["I−", "I−", "I−", "I−"])
    driver.expect("h=0 H=10 7 behind", "h=5 H=15", "H pre-prep.")
    driver.command("run until R3 executed 9")
    #expect(driver.logGrid[5] == ["─", "─", "─", "↓"])
    try driver.click(on: "↓")
    driver.type("y")
    driver.expect("R3 did not execute seq 1, but fetched a state")
  }

  @Test func aFullLogHasTwoCheckpointsThatAreNotStable() throws {
    let driver = try ScreenDriver(
      "", "lose CHECKPOINT *>*", "load 100ms", "run until executed 10 at all correct")
    for row in driver.logGrid.rows {
      #expect(row[5]?.marks == "▽" && row[10]?.marks == "▽]" && row.line.contains("log full"))
    }
  }

  @Test func aGapBecomesANullRequest() throws {
    var driver = try ScreenDriver(
      "latency=60ms", "lose PRE-PREPARE R0>* n1", "request bob put y 1", "run 400ms")
    #expect(driver.logGrid[1] == ["A−", "□", "□", "□"])
    #expect(driver.logGrid[2] == ["B≡", "B≡", "B≡", "B≡"])
    driver.expect("gap at 1")
    driver.command("crash R0")
    driver.command("run until executed 2 at all correct")
    #expect(driver.logGrid[1] == ["A−", "null✓", "null✓", "null✓"])
    #expect(!driver.logGrid.heading.contains("≠"))
  }

  @Test func aConflictBecomesAForkThatOutlastsTheLog() throws {
    var driver = try ScreenDriver(
      "latency=60ms", "rule quorum off", "equivocate R0 alice/1>R1 bob/1>R2,R3 votes",
      "request bob put y 1", "run until R1 pre-prepared 1")
    #expect(driver.logGrid.heading.contains("seq 1 CONFLICT"))
    #expect(driver.logGrid[1][0] == "A≠B−")
    for line in ["run 400ms", "honest R0", "load 100ms", "run 20s"] {
      driver.command(line)
      driver.finishPendingWork()
      #expect(driver.logGrid[1].dropFirst() == ["A!✓", "B!✓", "B!✓"], "\(driver.text)")
      #expect(driver.shows("1 FORK") && !driver.shows("executed ✓"))
    }
    #expect(driver.model.world.latestStableCheckpoint.number > 1)
  }

  @Test func aLongWindowIsFoldedAroundWhatIsInProgress() throws {
    let driver = try ScreenDriver(
      "K=100 L=200", "crash R3", "load 100ms", "run until R1 prepared 150")
    let row = driver.logGrid.rows[1]
    #expect(row[1]?.isFolded == true && row[1]?.text.contains("▼[✓") == true)
    #expect(row[150]?.isFolded == false && row[300]?.marks == "]")
  }

  @Test func theAxisLeavesOutNoSequenceNumberAtAnyWidth() throws {
    var driver = try lagging()
    driver.model.cursor.sequence = SequenceNumber(3)
    for width in 1...120 {
      let ranges = LogAxis(driver.scene, width: width, size: .oneLine).columns.map(\.sequences)
      #expect(ranges[0].lowerBound.number == 1 && ranges[ranges.count - 1].upperBound.number >= 15)
      #expect(zip(ranges, ranges.dropFirst()).allSatisfy { $0.upperBound.next == $1.lowerBound })
      #expect(ranges.contains(SequenceNumber(3)...SequenceNumber(3)))
    }
  }

  @Test func aLaggingReplicaKeepsItsStatusOnANarrowScreen() throws {
    var driver = try lagging()
    driver.resize(64, 24)
    #expect(driver.logGrid.rows[3].line.contains("7 behind"))
  }

  @Test(arguments: [("19-lost-disk", 10, "A≠B✓"), ("rules/checkpoint-vouched", 4, "↓")])
  func aBrokenRunShowsWhatWasReallyExecuted(demo: String, stop: Int, text: String) throws {
    var driver = try ScreenDriver(
      lesson: Lesson(Scenario(parsing: Checkout.text(of: "demos/\(demo).pbft"))))
    driver.press(.character(" "), times: stop)
    driver.type("C")
    #expect(driver.logGrid[1].contains { $0.hasSuffix(text) }, "\(driver.text)")
  }

  @Test func aHugeSequenceNumberGetsAColumn() throws {
    var driver = try ScreenDriver(
      "", "rule within-watermarks off", "misbehave R0 by-hand",
      "forge R0>R1 PRE-PREPARE v0 n1000000000 alice/1", "run 500ms")
    #expect(driver.logGrid[1_000_000_000][1] == "A−", "\(driver.text)")
    driver.press(.character("\\"), times: 20)
    #expect(driver.model.cursor.sequence?.number == 1_000_000_000)
  }

  @Test(arguments: [("", 8), ("\\ \\", 9), ("| | |", 6), ("| | esc", 8), ("D up C", 7)])
  func everyTabOpensOnTheSameSequenceNumber(keys: String, n: Int) throws {
    var driver = try lagging()
    driver.pressKeys("1 " + keys)
    #expect(driver.scene.focusedSequence.number == n)
    for (key, text) in [
      ("Q", "seq \(n) view 0"), ("D", "Seq \(n) in view 0"), ("N", "seq \(n) "),
    ] {
      var other = driver
      other.type(key)
      other.expect(text)
    }
    var big = driver
    big.type("+")
    #expect(big.logGrid.rows[1][n]?.isFolded == false, "\(big.text)")
    driver.type("y")
    #expect(driver.model.shownWindow(WhyWindow.self)?.cell.sequence.number == n)
  }

  @Test func aClickSelectsACellAndASecondOneExplainsIt() throws {
    var driver = try lagging()
    try driver.click(on: "□")
    #expect(driver.model.replica == ReplicaID(3) && driver.model.cursor.sequence?.number == 1)
    try driver.click(on: "□")
    try driver.click(on: "Explain what it waits for")
    driver.expect("Why R3 has not pre-prepared seq 1")
    driver.pressKeys("esc 0 y")
    driver.expect("R0 executed A at seq 1.", "Checkpoint 5 is stable")
  }

  @Test func aUsersBindingWinsOverTheNewKeys() {
    var keys = KeyMap.standard
    keys.bind(.character("\\"), to: "crash")
    #expect(keys.action(for: .character("\\")) == .crash)
    #expect(keys.bindingsLeftWithoutKey(of: .character("\\")).isEmpty)
  }

  @Test func plainModeListsTheSameLogs() throws {
    var model = try lagging().model
    let lines = try #require(TabQuery(["logs"])?.outputLines(&model, []))
    #expect(lines[0] == "R0: last executed seq 7, watermarks 5 to 15, checkpoint 5 stable")
    #expect(
      lines[1].hasPrefix(
        "  seq 1 to 5 checkpointed; seq 6 F executed; seq 7 G executed; seq 8 H pre-prepared"))
    #expect(lines[6] == "R3: 7 behind, last executed seq 0, watermarks 0 to 10")
  }

  @Test func theSymbolsDifferWithoutColourAndInASCII() throws {
    let driver = try ScreenDriver("")
    for scene in [driver.scene, driver.withASCIIGlyphs.scene] {
      let symbols = LogCellDrawing(scene: scene, width: 1).legendSection.lines.map(\.mark.text)
      #expect(symbols.uniqued() == symbols)
    }
  }
}
