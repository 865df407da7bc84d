import Cells
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Highlighting the changes of the last step` {
  @Test
  func `nothing is highlighted at step 0, even after returning to it`() throws {
    var driver = try ScreenDriver(request: false)
    #expect(
      driver.model.historyCache.previousWorld == nil && driver.render(120, 36).changeMarks.isEmpty)
    driver.command("crash R2")
    driver.type("L")
    #expect(
      driver.model.historyCache.previousWorld != nil && !driver.render(120, 36).changeMarks.isEmpty)
    for (columns, rows) in ScreenRenderingTests.sizes {
      driver.press(.home)
      for tabKey: Key in [.character("L"), .character("R"), .character("C")] {
        driver.press(tabKey)
        #expect(driver.render(columns, rows).changeMarks.isEmpty)
      }
    }
  }

  @Test func `a crash highlights the replica's name in the sequence diagram`() throws {
    var driver = try ScreenshotState.request.driver()
    driver.type("3cL")
    #expect(driver.render(120, 36).changeMarks.map(\.text).contains("R3 ✗"))
  }

  @Test func `only newly sent messages are highlighted in the in-flight list`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.character("#"), .home)
    var maxMessagesPerStep = 0
    while driver.model.history.step < driver.model.history.end {
      driver.press(.step)
      let previousIDs = Set(
        try #require(driver.model.historyCache.previousWorld).inFlight.map(\.id))
      let newIDs = driver.model.world.inFlight.map(\.id).filter { !previousIDs.contains($0) }
      let screen = driver.render(300, 60)
      let highlightedIDs = screen.changeMarks.map(\.text).filter { $0.hasPrefix("#") }
      #expect(highlightedIDs == newIDs.map { "#\($0)" }, "step \(driver.model.history.step)")
      maxMessagesPerStep = max(maxMessagesPerStep, newIDs.count)
    }
    #expect(maxMessagesPerStep >= 3)
  }

  @Test
  func `a message's status is highlighted when the message is held back, but not on release`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step)
    driver.type("#")
    driver.command("misbehave R0 by-hand")
    let id = try #require(driver.model.world.inFlight.first?.id)
    driver.command("hold #\(id)")
    #expect(driver.render(120, 36).changeMarks.map(\.text).contains("■held"))
    driver.command("alter #\(id) view 3")
    driver.command("release #\(id)")
    let highlightedTexts = driver.render(120, 36).changeMarks.map(\.text)
    #expect(!highlightedTexts.contains("■held") && !highlightedTexts.contains { $0.hasPrefix("#") })
  }

  @Test
  func `the sequence diagram highlights the messages that were just sent or received`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("L"))
    let screen = driver.render(100, 28)
    let highlightedTexts = screen.changeMarks.map(\.text)
    // R0 has just received a redundant vote and sent nothing, so only that vote's arrowhead (+) is
    // highlighted.
    #expect(highlightedTexts == ["+"])
    // Go back to the step in which R1 receives a PREPARE and sends a COMMIT. The rows of both
    // messages are highlighted.
    while !driver.shows("R1 receives PREPARE for A from R2") { driver.press(.stepBack) }
    let screenAfterCommitSent = driver.render(100, 28)
    let highlightedRows = Set(
      screenAfterCommitSent.changeMarks.filter { !$0.text.hasPrefix("#") }.map(\.y)
    )
    .sorted()
    #expect(highlightedRows.count == 2, "\(screenAfterCommitSent.changeMarks)")
    let highlightedTimestamps = screenAfterCommitSent.changeMarks.filter { $0.text == "0.21" }
    #expect(
      highlightedTimestamps.map(\.y) == [highlightedRows[1]], "\(screenAfterCommitSent.changeMarks)"
    )
  }

  @Test func `the list of protocol rules highlights those that the last step applied or disabled`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("R"))
    let previousWorld = try #require(driver.model.historyCache.previousWorld)
    let (currentCoverage, previousCoverage) = (driver.model.world.coverage, previousWorld.coverage)
    let changedRules = Rule.allCases.filter {
      currentCoverage[$0].accepted != previousCoverage[$0].accepted
    }
    let screen = driver.render(100, 100)
    let rows = Set(screen.changeMarks.map(\.y)).sorted().map { screen.lines(of: screen.region)[$0] }
    #expect(!changedRules.isEmpty && rows.count == changedRules.count)
    for (row, rule) in zip(rows, changedRules) { #expect(row.contains(" \(rule.title) ")) }
    driver.select(.oneVote)
    driver.press(.enter)
    #expect(driver.render(100, 28).changeMarks.map(\.text) == ["OFF"])
  }

  @Test
  func
    `changed values are highlighted in a replica's detail windows`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.press(.character("y"))
    #expect(driver.render(100, 28).changeMarks.map(\.text).contains("✓ 2/2"))
    driver.press(.escape, .character("k"))
    while driver.model.world.replicas[0].lastExecuted.number == 0 { driver.press(.step) }
    let screen = driver.render(160, 60)
    let highlightedTexts = screen.changeMarks.map(\.text)
    for value in [
      "seq 1; now in view 0", "a", "none", "accepted A in view 0, prepared A in view 0, committed",
    ] {
      #expect(highlightedTexts.contains(value), "\(value) in \(highlightedTexts)")
    }
    #expect(!highlightedTexts.contains { $0.hasPrefix("faults") })
  }

  @Test func `the legend explains how changes are highlighted`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("K"))
    #expect(
      driver.render(130, 300).text.contains(
        "underlined: changed by the last step"))
  }

  @Test func `changed text is underlined in every theme and colour depth`() {
    for theme in Themes.all {
      // Changed text keeps its colours and gains an underline, even in a selected row.
      for role in [Role.plain, .prepare, .commit] {
        let (unchangedStyle, changedStyle) = (Style(role), Style(role, .recentlyChanged))
        for depth in [ColourDepth.none, .sixteen, .indexed256] {
          var expected = theme.attributes(for: unchangedStyle.reverse, depth: depth)
          expected.emphasis.insert(.underline)
          #expect(theme.attributes(for: changedStyle.reverse, depth: depth) == expected)
        }
      }
    }
  }
}
