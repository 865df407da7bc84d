import Cells
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Highlighting the changes of the last step` {
  @Test func `a received vote is highlighted only by its coloured log line`() throws {
    let picture = try GoldenState.request.driver().picture(80, 24)
    #expect(picture.panes(4).map(picture.newLogLines) == [["← PREPARE A R1"], [], [], []])
    #expect(picture.marks.isEmpty)
  }

  @Test
  func `nothing is highlighted at step 0, even after returning to it`() throws {
    var driver = try ScreenDriver(request: false)
    #expect(driver.model.lookups.previousWorld == nil && driver.picture(120, 36).marks.isEmpty)
    driver.command("crash R2")
    driver.type("L")
    #expect(driver.model.lookups.previousWorld != nil && !driver.picture(120, 36).marks.isEmpty)
    for (columns, rows) in PictureTests.sizes {
      driver.press(.home)
      for page: Key in [.character("L"), .character("R"), .character("C")] {
        driver.press(page)
        #expect(driver.picture(columns, rows).marks.isEmpty)
      }
    }
  }

  @Test func `a crash highlights the replica's name on the Ladder tab`() throws {
    var driver = try GoldenState.request.driver()
    driver.type("3cL")
    #expect(driver.picture(120, 36).marks.map(\.text).contains("R3 ✗"))
  }

  @Test func `only newly sent messages are highlighted in the in-flight list`()
    throws
  {
    var driver = try GoldenState.changed.driver()
    driver.press(.home)
    var most = 0
    while driver.model.history.step < driver.model.history.end {
      driver.press(.step)
      let earlier = Set(try #require(driver.model.lookups.previousWorld).inFlight.map(\.id))
      let new = driver.model.world.inFlight.map(\.id).filter { !earlier.contains($0) }
      let picture = driver.picture(300, 60)
      let marked = picture.marks.map(\.text).filter { $0.hasPrefix("#") }
      #expect(marked == new.map { "#\($0)" }, "step \(driver.model.history.step)")
      most = max(most, new.count)
    }
    #expect(most >= 3)
  }

  @Test
  func `holding a message highlights its held status, and releasing it clears that`() throws
  {
    var driver = try ScreenDriver()
    driver.press(.step)
    driver.type("#")
    driver.command("misbehave R0 by-hand")
    let id = try #require(driver.model.world.inFlight.first?.id)
    driver.command("hold #\(id)")
    #expect(driver.picture(120, 36).marks.map(\.text).contains("■held"))
    driver.command("alter #\(id) view 3")
    driver.command("release #\(id)")
    let marks = driver.picture(120, 36).marks.map(\.text)
    #expect(!marks.contains("■held") && !marks.contains { $0.hasPrefix("#") })
  }

  @Test
  func `the Ladder tab highlights new rows and the arrowhead of a new arrival`() throws {
    var driver = try GoldenState.request.driver()
    driver.press(.character("L"))
    let picture = driver.picture(100, 28)
    let marks = picture.marks.map(\.text)
    // In the last step, R0 received a surplus vote and sent nothing.
    #expect(marks == ["≡"])
    // R1 receives a PREPARE and sends its COMMIT, which highlights one row for each message.
    while !driver.shows("R1 receives PREPARE for A from R2") { driver.press(.stepBack) }
    let sending = driver.picture(100, 28)
    let rows = Set(sending.marks.filter { !$0.text.hasPrefix("#") }.map(\.y)).sorted()
    #expect(rows.count == 2, "\(sending.marks)")
    let new = sending.marks.filter { $0.text == "0.21" }
    #expect(new.map(\.y) == [rows[1]], "\(sending.marks)")
  }

  @Test func `the Rules tab highlights changed counts and a rule that was just toggled`()
    throws
  {
    var driver = try GoldenState.request.driver()
    driver.press(.character("R"))
    let before = try #require(driver.model.lookups.previousWorld)
    let (now, then) = (driver.model.world.coverage, before.coverage)
    let moved = Rule.allCases.filter { now[$0].accepted != then[$0].accepted }
    let picture = driver.picture(100, 100)
    let rows = Set(picture.marks.map(\.y)).sorted().map { picture.lines(of: picture.region)[$0] }
    #expect(!moved.isEmpty && rows.count == moved.count)
    for (row, rule) in zip(rows, moved) { #expect(row.contains(" \(rule.name) ")) }
    driver.select(.oneVote)
    driver.press(.enter)
    #expect(driver.picture(100, 28).marks.map(\.text) == ["OFF"])
  }

  @Test
  func
    `the State and Why windows highlight the values that just changed`()
    throws
  {
    var driver = try GoldenState.request.driver()
    driver.press(.character("y"))
    #expect(driver.picture(100, 28).marks.map(\.text).contains("✓ 2/2"))
    driver.press(.escape, .character("k"))
    while driver.model.world.replicas[0].lastExecuted.number == 0 { driver.press(.step) }
    let picture = driver.picture(160, 60)
    let marks = picture.marks.map(\.text)
    for value in [
      "seq 1; now in view 0", "a", "none", "accepted A in view 0, prepared A in view 0, committed",
    ] {
      #expect(marks.contains(value), "\(value) in \(marks)")
    }
    #expect(!marks.contains { $0.hasPrefix("faults") })
  }

  @Test func `the help explains how changes are highlighted`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("?"))
    #expect(
      driver.picture(130, 300).text.contains(
        "underlined, or coloured in a log: changed by the last step"))
  }

  @Test func `changed text is underlined in every theme and colour depth`() {
    for theme in Themes.all {
      // Changed text keeps its colours and gains an underline, even in a selected row.
      for role in [Role.plain, .prepare, .commit] {
        let (old, new) = (Style(role), Style(role, .fresh))
        for depth in [ColourDepth.none, .sixteen, .indexed256] {
          var ink = theme.attributes(for: old.reverse, depth: depth)
          ink.emphasis.insert(.underline)
          #expect(theme.attributes(for: new.reverse, depth: depth) == ink)
        }
      }
    }
  }
}
