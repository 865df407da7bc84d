import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The fault menu` {
  @Test func `pressing Enter in the fault menu applies the selected fault and closes the menu`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("2"), .character("b"))
    #expect(driver.shows("Faults for R2") && driver.shows(": crash R2"))
    driver.press(.enter)
    #expect(driver.model.world.isCrashed(ReplicaID(2)))
    #expect(driver.model.overlay == nil && driver.shows("R2 ✗ CRASHED"))
  }

  @Test func `the fault menu refuses to apply an unavailable fault and gives the reason`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("b"), .down)
    #expect(driver.shows("✗ restart") && driver.shows("unavailable: R0 is running"))
    let step = driver.model.history.end
    driver.press(.enter)
    #expect(
      driver.model.history.end == step
        && driver.model.shownWindow(FaultWindow.self)?.selectedItemIndex == 1)
    #expect(driver.showsNotice && driver.shows("run `crash R0` first"))
  }

  @Test func `a digit key switches the fault menu to another replica`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("b"), .character("3"))
    #expect(driver.shows("Faults for R3") && driver.shows(": crash R3"))
    driver.press(.escape)
    #expect(driver.model.overlay == nil)
  }

  @Test(arguments: [Key.character(":"), .tab])
  func `pressing ":" or Tab copies the selected fault's command into the command prompt`(
    _ key: Key
  ) throws {
    var driver = try ScreenDriver()
    driver.press(.character("1"), .character("b"), key)
    #expect(driver.shows(": crash R1█"))
    driver.press(.backspace)
    driver.type("2")
    driver.press(.enter)
    #expect(driver.model.world.isCrashed(ReplicaID(2)))
  }

  @Test func `the menu marks a replica's fault as active until the user turns the fault off`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("u"), .character("b"))
    #expect(driver.render(120, 50).text.contains("● silence"))
    #expect(!driver.render(120, 50).text.contains("✗ honest"))
    driver.selectFault("honest R0")
    driver.press(.enter, .character("b"))
    #expect(driver.render(120, 50).text.contains("✗ honest"))
  }

  @Test
  func `at several screen sizes, selecting any menu item previews the command that it runs`() throws
  {
    for (columns, rows) in ScreenRenderingTests.sizes {
      var driver = try ScreenDriver()
      driver.press(.step, times: 9)
      driver.press(.character("b"))
      var commandsSeen: Set<String> = []
      for _ in 0..<200 {
        let text = driver.render(columns, rows).text
        let command = text.split(separator: "\n").first { $0.contains("┃ : ") }
        let line = try #require(command, "at \(columns)x\(rows):\n\(text)")
        #expect(text.contains("┃►"))
        if !commandsSeen.insert(String(line)).inserted { break }
        driver.press(.down)
      }
      driver.press(.end)
      #expect(
        driver.model.shownWindow(FaultWindow.self)?.selectedItemIndex == commandsSeen.count - 1,
        "at \(columns)x\(rows)")
      driver.press(.home)
      #expect(driver.model.shownWindow(FaultWindow.self)?.selectedItemIndex == 0)
      driver.press(.up)
      #expect(driver.model.shownWindow(FaultWindow.self)?.selectedItemIndex == 0)
    }
  }

  @Test(arguments: ScreenshotState.allCases)
  func `pressing Enter on any fault menu item closes the menu or shows a status message`(
    _ state: ScreenshotState
  ) throws {
    for replica in 0..<4 {
      var driver = try state.driver()
      driver.press(.character(Character(String(replica))), .character("b"))
      var previousWindowState = ""
      while driver.model.windowStateDump != previousWindowState {
        previousWindowState = driver.model.windowStateDump
        var driverCopy = driver
        driverCopy.press(.enter)
        if driverCopy.model.window is RecipientsWindow { driverCopy.press(.enter) }
        let notice = driverCopy.model.notice?.text ?? ""
        #expect(
          driverCopy.model.overlay == nil || !notice.isEmpty,
          "R\(replica), \(String(describing: previousWindowState))")
        if replica == 1 { #expect(driverCopy.showsNotice) }
        driver.press(.down)
      }
    }
  }

  @Test func `a click selects a fault menu item`() throws {
    var driver = try ScreenDriver()
    driver.size = Size(columns: 80, rows: 24)
    _ = driver.model.update(.resize(driver.size))
    driver.press(.character("b"), .down, .down, .down)
    let rows = driver.text.split(separator: "\n", omittingEmptySubsequences: false)
    let y = try #require(rows.firstIndex { $0.contains("  delay") })
    _ = driver.model.update(.mouse(MouseEvent(.left, at: Position(x: 30, y: y))))
    #expect(driver.shows(": delay R0>*"))
    _ = driver.model.update(.mouse(MouseEvent(.wheelUp, at: Position(x: 30, y: y))))
    #expect(!driver.shows(": delay R0>*"))
  }
}

extension ScreenDriver {
  /// Selects the fault menu item that has the given command.
  mutating func selectFault(_ command: String) {
    press(.home)
    for _ in 0..<80 where !render(120, 50).text.contains(": \(command) ") { press(.down) }
  }
}
