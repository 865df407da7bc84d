import Cells
import Simulation
import Testing

@testable import Screens

@Suite struct `The page keys in the state window` {
  @Test func `they scroll a long state, and never step`() throws {
    var driver = try ScreenDriver("", "load 300ms", "run 3s")
    let step = driver.model.history.step
    driver.type("k")
    let firstPage = driver.lines(of: "window")
    driver.expect("▼ more")
    driver.press(.pageDown)
    #expect(driver.lines(of: "window") != firstPage)
    driver.press(.pageUp)
    #expect(driver.lines(of: "window") == firstPage)
    driver.press(.pageDown, times: 9)
    driver.expect("this is the end of the text")
    #expect(driver.model.history.step == step)
  }

  @Test func `they step while the whole state is visible`() throws {
    var driver = try ScreenDriver("")
    driver.resize(120, 50)
    driver.pressKeys("k pgdn")
    #expect(driver.model.history.step == 2 && driver.model.window is StateWindow)
  }
}
