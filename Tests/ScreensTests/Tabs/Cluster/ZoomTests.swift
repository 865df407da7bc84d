import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `Zooming in` {
  @Test func `on the Cluster tab, z and zoom open the state window`() throws {
    var withKey = try ScreenshotState.changed.driver()
    var withCommand = withKey
    withKey.type("z")
    withCommand.command("zoom")
    for driver in [withKey, withCommand] {
      #expect(driver.model.window is StateWindow && !driver.model.display.isZoomed)
      driver.expect("State of R1")
    }
    withKey.type("z")
    #expect(withKey.model.window == nil)
  }

  @Test func `a zoom on another tab ends on the Cluster tab`() throws {
    var driver = try ScreenDriver()
    driver.type("Lz")
    #expect(driver.model.display.isZoomed)
    driver.type("C")
    #expect(!driver.model.display.isZoomed)
  }

  @Test func `z closes a window and zooms, but is text in a search`() throws {
    var driver = try ScreenDriver()
    driver.press(.character("L"), .character("?"), .escape, .character("p"), .character("z"))
    #expect(driver.model.display.isZoomed && driver.model.window == nil)
    driver.press(.escape, .character("S"), .character("z"))
    #expect(!driver.model.display.isZoomed && driver.model.activeFilter?.text == "z")
  }

  @Test func `pressing z enlarges the timeline or sequence diagram and shows how to go back`()
    throws
  {
    for tabKey: Key in [.character("T"), .character("L")] {
      var driver = try ScreenshotState.changing.driver()
      driver.press(tabKey)
      let normalRegion = try #require(driver.region(of: "page", 80, 24))
      driver.press(.character("z"))
      #expect(driver.text.containsWords("press z or Esc to go back"))
      let zoomedRegion = try #require(driver.region(of: "page", 80, 24))
      #expect(zoomedRegion.rows > normalRegion.rows)
    }
  }
}

extension ScreenDriver {
  fileprivate func region(of part: String, _ columns: Int, _ rows: Int) -> Region? {
    parts(of: model, Size(columns: columns, rows: rows)).first { $0.name == part }?.region
  }
}
