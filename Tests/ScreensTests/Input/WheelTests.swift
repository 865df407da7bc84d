import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The mouse wheel scrolls the area under the pointer, regardless of focus` {
  private func driver(_ columns: Int, _ rows: Int) throws -> ScreenDriver {
    var driver = try ScreenshotState.changed.driver().withCards
    driver.resize(columns, rows)
    return driver
  }

  /// Returns the region and the visible lines of the log in a replica's pane.
  private func log(_ driver: ScreenDriver, _ replica: Int) throws -> (
    region: Region, lines: [String]
  ) {
    let scene = Scene(driver.model)
    let bodyLayout = BodyLayout(scene)
    let region = ClusterDrawing(scene: scene).cards(
      in: ClusterDrawing(scene: scene).clusterLayout(bodyLayout.tabContent))[replica]
      .logRegion
    let screen = draw(driver.model, driver.model.display.size)
    return (region, screen.lines(of: region))
  }

  @Test
  func `scrolling the replica log under the pointer does not scroll another replica's log`() throws
  {
    var driver = try driver(100, 28)
    driver.press(.character("1"))
    for replica in [2, 3] {
      let (region, initialLines) = try log(driver, replica)
      let otherReplicaLines = try log(driver, 1).lines
      driver.turnWheel(.wheelUp, region.origin)
      let scrolledLines = try log(driver, replica).lines
      #expect(Array(scrolledLines.dropFirst()) == Array(initialLines.dropLast()))
      #expect(try log(driver, 1).lines == otherReplicaLines)
      #expect(driver.model.replica == ReplicaID(1) && driver.model.cursor.focus == .replicas)
      let screen = draw(driver.model, driver.model.display.size)
      #expect(screen[region.endX, region.y].glyph == "▲")
      #expect(screen[region.endX, region.endY - 1].glyph == "▼")
      // Scroll to the top of the log. Each turn of the wheel should move it by one line.
      var wheelTurnCount = 1
      while driver.model.notice == nil, wheelTurnCount < 1_000 {
        driver.turnWheel(.wheelUp, region.origin)
        wheelTurnCount += 1
      }
      #expect(driver.model.notice?.isError == true)
      let scene = Scene(driver.model)
      let allLines = ClusterDrawing(scene: scene).logLines(
        of: .replica(ReplicaID(replica)), width: region.columns, atMost: .max)
      #expect(wheelTurnCount == allLines.count - region.rows + 1)
      while driver.model.tabs[ClusterTab.self].logScroll != nil {
        driver.turnWheel(.wheelDown, region.origin)
      }
      #expect(try log(driver, replica).lines == initialLines)
      driver.turnWheel(.wheelDown, region.origin)
      #expect(driver.model.notice?.text.contains("newest") == true)
    }
  }

  @Test
  func `a click in a scrolled log opens the message on the clicked line`() throws {
    var driver = try driver(100, 28)
    let (region, _) = try log(driver, 2)
    for _ in 0..<3 { driver.turnWheel(.wheelUp, region.origin) }
    let scene = Scene(driver.model)
    let visibleLines = ClusterDrawing(
      scene: scene, logScroll: driver.model.tabs[ClusterTab.self].logScroll
    )
    .visibleLog(of: .replica(ReplicaID(2)), region).lines
    let row = try #require(visibleLines.firstIndex { $0.messageID != nil })
    driver.press(.character("2"))
    driver.click(Position(x: region.x, y: region.y + row))
    #expect(
      driver.model.tab == .message
        && driver.model.messageTab.messageID == visibleLines[row].messageID)
    driver.press(.escape)
    #expect(driver.model.tabs[ClusterTab.self].logScroll != nil)
    driver.press(.left)
    #expect(driver.model.tabs[ClusterTab.self].logScroll == nil)
  }

  @Test
  func `the mouse wheel works in a log or message list that is zoomed to fill the tab`() throws {
    for (columns, rows) in [(80, 24), (160, 45)] {
      var driver = try driver(columns, rows)
      driver.press(.character("1"), .character("z"))
      let screenBefore = draw(driver.model, driver.model.display.size).text
      driver.turnWheel(.wheelUp, Position(x: columns / 2, y: rows / 3))
      #expect(driver.model.tabs[ClusterTab.self].logScroll?.replica == ReplicaID(1))
      #expect(draw(driver.model, driver.model.display.size).text != screenBefore)
      driver = try ScreenshotState.request.driver()
      driver.resize(columns, rows)
      driver.press(.tab, .down, .up, .character("z"))
      let initialMessageID = driver.model.selectedInFlightMessage?.id
      driver.turnWheel(.wheelDown, Position(x: columns / 2, y: rows / 3))
      #expect(
        driver.model.selectedInFlightMessage?.id != initialMessageID
          && driver.model.cursor.focus == .messages)
    }
  }

  @Test
  func `the wheel changes the selected message when the pointer is over the message list`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.resize(160, 45)
    driver.type("#")
    let scene = Scene(driver.model)
    let bodyLayout = BodyLayout(scene)
    let firstMessageID = driver.model.world.inFlight.first?.id
    driver.turnWheel(.wheelDown, bodyLayout.inFlightList.origin)
    driver.turnWheel(.wheelDown, bodyLayout.inFlightList.origin)
    #expect(
      driver.model.cursor.focus == .messages
        && driver.model.cursor.selectedMessageID != firstMessageID)
    let diagramRegion = ClusterDrawing(scene: scene).clusterLayout(bodyLayout.tabContent)
      .diagramRegion
    #expect(diagramRegion.rows > 3)
    let selectedMessageID = driver.model.cursor.selectedMessageID
    let firstStep = driver.model.history.step
    driver.turnWheel(.wheelDown, diagramRegion.origin)
    #expect(
      driver.model.cursor.selectedMessageID == selectedMessageID
        && driver.model.history.step > firstStep
    )
    // The wheel does nothing over the status line that describes the next event.
    driver.turnWheel(.wheelDown, bodyLayout.nextEvent.origin)
    #expect(
      driver.model.cursor.selectedMessageID == selectedMessageID && driver.model.notice == nil)
    let step = driver.model.history.step
    driver.turnWheel(
      .wheelUp, ScreenLayout(driver.model.display.size).timeline.origin.moved(right: 60))
    #expect(driver.model.history.step < step)
  }

  @Test
  func `the wheel scrolls the Message tab's details pane and its message list separately`()
    throws
  {
    var driver = try driver(80, 24)
    driver.press(.character("M"))
    let id = driver.model.messageTab.messageID
    let scene = Scene(driver.model)
    let layout = MessageDrawing(scene: scene, tab: driver.model.messageTab).messageLayout(
      BodyLayout(scene).tabArea)
    driver.turnWheel(.wheelDown, layout.detailRegions[0].origin)
    #expect(driver.model.messageTab.scrollOffset == 1 && driver.model.messageTab.messageID == id)
    driver.turnWheel(.wheelUp, layout.detailRegions[0].origin)
    driver.turnWheel(.wheelUp, layout.detailRegions[0].origin)
    #expect(driver.model.messageTab.scrollOffset == 0 && driver.model.notice?.isError == true)
    driver.turnWheel(.wheelUp, layout.list.region.origin)
    #expect(driver.model.messageTab.messageID != id)
  }

  @Test
  func `the Message tab shows a notice when a navigation key has no effect`() throws {
    var driver = try driver(64, 20)
    driver.press(.character("M"), .tab, .up)
    #expect(driver.model.notice?.text == "this is the first line; Tab returns to the list")
    driver.press(.down, times: 200)
    #expect(driver.model.notice?.text == "this is the last line; Tab returns to the list")
    driver.resize(300, 100)
    driver.press(.down)
    #expect(driver.model.notice?.text.contains("already on the screen") == true)
    driver.press(.tab, .tab)
    #expect(driver.model.notice?.text.contains("already on the screen") == true)
    #expect(!driver.model.messageTab.isDetailsFocused)
    driver = try ScreenDriver(request: false)
    driver.press(.character("M"))
    for key: Key in [.up, .down, .tab, .enter] {
      driver.press(key)
      #expect(driver.model.notice?.isError == true, "\(key)")
    }
  }

  @Test
  func `if a rewind removes the selected message, the Up key selects the newest message left`()
    throws
  {
    var driver = try ScreenshotState.request.driver()
    driver.command("goto 6")
    let firstUnsentID = driver.model.world.copiesSent + 1
    driver.command("goto 12")
    driver.press(.character("M"))
    while driver.model.messageTab.messageID ?? 0 < firstUnsentID { driver.press(.down) }
    driver.command("goto 6")
    #expect(driver.model.messageTab.sentMessage == nil)
    driver.press(.down)
    #expect(driver.model.notice?.isError == true)
    driver.press(.up)
    #expect(driver.model.messageTab.messageID == driver.model.world.copiesSent)
    #expect(driver.model.messageTab.sentMessage != nil)
  }
}

extension ScreenDriver {
  fileprivate mutating func turnWheel(_ button: MouseEvent.Button, _ position: Position) {
    _ = model.update(.mouse(MouseEvent(button, at: position)))
  }

  fileprivate mutating func click(_ position: Position) {
    _ = model.update(.mouse(MouseEvent(.left, at: position)))
  }
}
