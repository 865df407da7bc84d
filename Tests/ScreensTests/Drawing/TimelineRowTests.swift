import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The timeline row and its bar` {
  @Test
  func
    `pressing # shows the step, branch, state hash and seed beside the timeline bar`()
    throws
  {
    var driver = try ScreenshotState.changing.driver()
    driver.press(.stepBack, times: 7)
    let (step, end) = (driver.model.history.step, driver.model.history.end)
    driver.type("#")
    let hash = driver.model.world.stateHash.short
    for keys: [Key] in [
      [], [.character("L")], [.character("R")], [.character("?")], [.escape, .character("p")],
      [.escape, .character("b")], [.escape, .character("y")], [.escape, .character("C"), .enter],
      [.escape, .character(":")],
    ] {
      for key in keys { driver.press(key) }
      for columns in stride(from: 60, through: 160, by: 20) {
        for rows in [18, 24, 45] {
          let row = driver.timeline(columns, rows)
          #expect(
            row.contains(" R0 crashed, ") && row.contains("\(step)/\(end) "), "\(keys): \(row)")
          #expect(row.contains(hash) && row.contains("seed 1"), "\(keys): \(row)")
          #expect(row.contains("├") && row.contains("●"), "\(keys): \(row)")
        }
      }
    }
  }

  @Test func `the timeline bar still fits beside a long branch name, seed and step count`() throws {
    var history = History(Configuration(seed: .max, scheme: .ideal))
    try history.perform(.load(every: .milliseconds(200)))
    try history.perform(.run(.seconds(40)))
    try history.perform(TimeCommand.name("a-name-that-is-too-long"))
    var driver = try ScreenDriver()
    driver.model = Model(history: history)
    driver.type("#")
    let row = driver.timeline(60, 18)
    #expect(row.contains("s18446744073709551615") && row.contains(history.world.stateHash.short))
    #expect(row.contains("├━━━━") && row.contains(" a-name-th… "), "\(row)")
  }

  @Test func `the timeline bar shows event symbols, with the position marker drawn over them`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.press(.end)
    let row = driver.timeline(160, 45)
    // The bar marks the crash (✗), the entry into view 1 and the current step (●).
    #expect(row.firstMatch(of: #/├━*✗━*view 1━*●/#) != nil, "\(row)")
    driver.press(.home, .home)
    #expect(driver.timeline(160, 45).firstMatch(of: #/●─*✗─*view 1─*┤/#) != nil)
    driver.press(.character("i"))
    let asciiRow = driver.timeline(160, 45)
    #expect(asciiRow.firstMatch(of: #/@-*x-*view 1-*\+/#) != nil, "\(asciiRow)")
  }

  @Test
  func `on the timeline bar, the symbol for a user's note hides a branch symbol in its column`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.step, times: 8)
    driver.press(.stepBack, times: 4)
    try driver.addNote("look here")
    driver.press(.character("c"))
    // The history has a note and a branch point after step 5, and a crash at step 6.
    driver.press(.home, .home)
    let row = driver.timeline(60, 18)
    #expect(row.contains("\"") && !row.contains("┬"), "\(row)")
    driver.press(.step, times: 5)
    try driver.addNote("")
    driver.press(.home, .home)
    #expect(driver.timeline(60, 18).contains("┬"), "\(driver.timeline(60, 18))")
  }

  @Test(arguments: ScreenRenderingTests.sizes + [(60, 18)])
  func `clicking or dragging on the timeline bar moves to the step under the pointer`(
    _ columns: Int, _ rows: Int
  ) throws {
    var driver = try ScreenshotState.changed.driver()
    driver.resize(columns, rows)
    let end = driver.model.history.end
    let (left, right) = try driver.timelineBarBounds(columns, rows)
    driver.sendMouseEvent(.press, right, rows - 2)
    #expect(driver.model.history.step == end)
    driver.sendMouseEvent(.press, left, rows - 2)
    #expect(driver.model.history.step == 0)
    var previousStep = 0
    for x in left...right {
      driver.sendMouseEvent(.drag, x, rows - 3)
      #expect(driver.model.history.step >= previousStep)
      previousStep = driver.model.history.step
    }
    #expect(previousStep == end)
    driver.sendMouseEvent(.drag, left - 30, 0)
    #expect(driver.model.history.step == 0)
    driver.sendMouseEvent(.release, left, rows - 2)
    driver.sendMouseEvent(.drag, right, rows - 2)
    #expect(driver.model.history.step == 0, "nothing is held any more")
  }

  @Test
  func `dragging the mouse changes the current step only if the drag starts on the timeline bar`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.resize(80, 24)
    driver.press(.end)
    let end = driver.model.history.end
    let (left, right) = try driver.timelineBarBounds(80, 24)
    driver.sendMouseEvent(.press, 10, 5)
    driver.sendMouseEvent(.drag, left, 22)
    #expect(driver.model.history.step == end)
    driver.sendMouseEvent(.press, right, 22)
    // Releasing the mouse button ends the drag even while the command prompt is open.
    driver.press(.character(":"))
    driver.sendMouseEvent(.release, right, 22)
    driver.press(.escape)
    driver.sendMouseEvent(.drag, left, 22)
    #expect(driver.model.history.step == end)
    driver.sendMouseEvent(.press, right, 22)
    driver.sendMouseEvent(.press, 10, 5)
    driver.sendMouseEvent(.drag, left, 22)
    #expect(driver.model.history.step == end)
    // Dragging on the timeline bar still works while the help window is open.
    driver.press(.character("?"))
    driver.sendMouseEvent(.press, right, 22)
    driver.sendMouseEvent(.drag, left, 3)
    #expect(
      driver.model.history.step == 0 && driver.model.window is HelpWindow
    )
  }

  @Test(arguments: [(60, 18), (160, 45)])
  func `the < and > keys move back and forward in time, stopping at the first and last steps`(
    _ columns: Int, _ rows: Int
  ) throws {
    for isLongRun in [false, true] {
      var driver = isLongRun ? try ScreenshotState.changed.driver() : try ScreenDriver()
      if !isLongRun { driver.press(.step, times: 5) }
      driver.resize(columns, rows)
      driver.press(.home, .home)
      let end = driver.model.history.end
      var visitedSteps = [0]
      while let last = visitedSteps.last, last < end {
        driver.press(.character(">"))
        try #require(driver.model.history.step > last)
        visitedSteps.append(driver.model.history.step)
      }
      #expect(
        isLongRun && columns < end ? visitedSteps.count <= columns : visitedSteps.count == end + 1)
      driver.press(.character(">"))
      #expect(driver.shows("this is the last step simulated so far"))
      for step in visitedSteps.dropLast().reversed() {
        driver.press(.character("<"))
        #expect(driver.model.history.step == step)
      }
      driver.press(.character("<"))
      #expect(driver.shows("already at the first step"))
    }
  }
}

extension ScreenDriver {
  mutating func resize(_ columns: Int, _ rows: Int) {
    size = Size(columns: columns, rows: rows)
    _ = model.update(.resize(size))
  }

  mutating func sendMouseEvent(_ action: MouseEvent.Action, _ x: Int, _ y: Int) {
    _ = model.update(.mouse(MouseEvent(.left, action, at: Position(x: x, y: y))))
  }

  /// Returns the first and last column of the timeline bar.
  ///
  /// Call this only when the simulation is at the last step of its history.
  fileprivate func timelineBarBounds(_ columns: Int, _ rows: Int) throws -> (Int, Int) {
    let row = Array(timeline(columns, rows))
    return (
      try #require(row.firstIndex(of: "├")), try #require(row.lastIndex { "●┤".contains($0) })
    )
  }
}
