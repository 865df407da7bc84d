import Cells
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `What the last step has changed is marked, and nothing else is` {
  @Test func `a vote is marked once: its line in the log has a colour`() throws {
    let picture = try Moment.request.stage().picture(80, 24)
    #expect(picture.panes(4).map(picture.newLogLines) == [["← PREPARE A R1"], [], [], []])
    #expect(picture.marks.isEmpty)
  }

  @Test
  func `at the beginning nothing is marked, and going back to it takes every mark away`() throws {
    var stage = try Stage(request: false)
    #expect(stage.model.before == nil && stage.picture(120, 36).marks.isEmpty)
    stage.command("crash R2")
    stage.type("L")
    #expect(stage.model.before != nil && !stage.picture(120, 36).marks.isEmpty)
    for (columns, rows) in PictureTests.sizes {
      stage.press(.home)
      for page: Key in [.character("L"), .character("R"), .character("C")] {
        stage.press(page)
        #expect(stage.picture(columns, rows).marks.isEmpty)
      }
    }
  }

  @Test func `a crash is marked on its lane of the ladder`() throws {
    var stage = try Moment.request.stage()
    stage.type("3cL")
    #expect(stage.picture(120, 36).marks.map(\.text).contains("R3 ✗"))
  }

  @Test func `exactly the messages that have left are marked among those on their way`()
    throws
  {
    var stage = try Moment.changed.stage()
    stage.press(.home)
    var most = 0
    while stage.model.history.step < stage.model.history.end {
      stage.press(.step)
      let earlier = Set(try #require(stage.model.before).inFlight.map(\.id))
      let new = stage.model.world.inFlight.map(\.id).filter { !earlier.contains($0) }
      let picture = stage.picture(300, 60)
      let marked = picture.marks.map(\.text).filter { $0.hasPrefix("#") }
      #expect(marked == new.map { "#\($0)" }, "step \(stage.model.history.step)")
      most = max(most, new.count)
    }
    #expect(most >= 3)
  }

  @Test
  func `a message that is held is marked at its time, one that is altered at what it says`() throws
  {
    var stage = try Stage()
    stage.press(.step)
    stage.type("#")
    stage.command("misbehave R0 by-hand")
    let id = try #require(stage.model.world.inFlight.first?.id)
    stage.command("hold #\(id)")
    #expect(stage.picture(120, 36).marks.map(\.text).contains("■held"))
    stage.command("alter #\(id) view 3")
    stage.command("release #\(id)")
    let marks = stage.picture(120, 36).marks.map(\.text)
    #expect(!marks.contains("■held") && !marks.contains { $0.hasPrefix("#") })
  }

  @Test
  func `the ladder marks the rows of the step and the head of the arrow that has arrived`() throws {
    var stage = try Moment.request.stage()
    stage.press(.character("L"))
    let picture = stage.picture(100, 28)
    let marks = picture.marks.map(\.text)
    // One vote more than it takes arrives at R0; nothing is sent.
    #expect(marks == ["≡"])
    // A vote arrives at R1, which sends its COMMIT: a row of what left, and one of what arrived.
    while !stage.shows("R1 receives PREPARE for A from R2") { stage.press(.stepBack) }
    let sending = stage.picture(100, 28)
    let rows = Set(sending.marks.filter { !$0.text.hasPrefix("#") }.map(\.y)).sorted()
    #expect(rows.count == 2, "\(sending.marks)")
    let new = sending.marks.filter { $0.text == "0.21" }
    #expect(new.map(\.y) == [rows[1]], "\(sending.marks)")
  }

  @Test func `the page of rules marks the counts that have moved, and what was switched`()
    throws
  {
    var stage = try Moment.request.stage()
    stage.press(.character("R"))
    let before = try #require(stage.model.before)
    let (now, then) = (stage.model.world.coverage, before.coverage)
    let moved = Rule.allCases.filter { now[$0].accepted != then[$0].accepted }
    let picture = stage.picture(100, 100)
    let rows = Set(picture.marks.map(\.y)).sorted().map { picture.lines(of: picture.region)[$0] }
    #expect(!moved.isEmpty && rows.count == moved.count)
    for (row, rule) in zip(rows, moved) { #expect(row.contains(" \(rule.name) ")) }
    stage.select(.oneVote)
    stage.press(.enter)
    #expect(stage.picture(100, 28).marks.map(\.text) == ["OFF"])
  }

  @Test
  func
    `the window of the state marks what is new in it, the window of reasons the cell that has moved`()
    throws
  {
    var stage = try Moment.request.stage()
    stage.press(.character("y"))
    #expect(stage.picture(100, 28).marks.map(\.text).contains("✓ 2/2"))
    stage.press(.escape, .character("k"))
    while stage.model.world.replicas[0].lastExecuted.number == 0 { stage.press(.step) }
    let picture = stage.picture(160, 60)
    let marks = picture.marks.map(\.text)
    for value in [
      "seq 1; now in view 0", "a", "none", "accepted A in view 0, prepared A in view 0, committed",
    ] {
      #expect(marks.contains(value), "\(value) in \(marks)")
    }
    #expect(!marks.contains { $0.hasPrefix("faults") })
  }

  @Test func `the help explains the mark`() throws {
    var stage = try Stage()
    stage.press(.character("?"))
    #expect(
      stage.picture(130, 300).text.contains(
        "underlined, or coloured in a log: changed by the last step"))
  }

  @Test func `what is marked can be told without colour, in every theme`() {
    for theme in Themes.all {
      // Underlined, in its own colours, also in a chosen row.
      for role in [Role.plain, .prepare, .commit] {
        let (old, new) = (Style(role), Style(role, .fresh))
        for depth in [ColourDepth.none, .sixteen, .indexed256] {
          var ink = theme.ink(for: old.reverse, depth: depth)
          ink.emphasis.insert(.underline)
          #expect(theme.ink(for: new.reverse, depth: depth) == ink)
        }
      }
    }
  }
}
