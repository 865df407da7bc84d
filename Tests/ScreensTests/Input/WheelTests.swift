import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The mouse wheel scrolls the area under the pointer, regardless of focus` {
  private func driver(_ columns: Int, _ rows: Int) throws -> ScreenDriver {
    var driver = try ScreenshotState.changed.driver()
    driver.resize(columns, rows)
    return driver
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
    let diagramRegion = ClusterLayout(bodyLayout.tabContent, scene)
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
      .wheelUp, ScreenLayout(driver.scene).timeline.origin.moved(right: 60))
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
