import Cells
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Scrolling stops at the end of a window` {
  @Test(arguments: ScreenRenderingTests.sizes)
  func `pressing Down at the bottom of a window does nothing, and Up scrolls back at once`(
    _ columns: Int, _ rows: Int
  ) throws {
    var keysOfScrolledWindows: [String] = []
    // The key `?` opens the help window, and `k` opens the replica state window.
    for openingKey in ["?", "k"] {
      var driver = try ScreenshotState.changed.driver()
      driver.resize(columns, rows)
      driver.type(openingKey)
      let screenAtTop = driver.render(columns, rows).text
      // Page Down scrolls only the help window. In the other window, it advances the simulation.
      if openingKey == "?" { driver.press(.pageDown, times: 70) }
      driver.press(.down, times: 100)
      let screenAtBottom = driver.render(columns, rows).text
      guard screenAtBottom != screenAtTop else { continue }
      keysOfScrolledWindows.append(openingKey)
      driver.press(.down)
      #expect(driver.render(columns, rows).text == screenAtBottom, "\(openingKey)")
      driver.press(.up)
      #expect(driver.render(columns, rows).text != screenAtBottom, "\(openingKey)")
    }
    // The help window needs scrolling at every tested screen size. The replica state window needs
    // it at all but the tallest.
    #expect(keysOfScrolledWindows == (rows < 45 ? ["?", "k"] : ["?"]))
  }
}
