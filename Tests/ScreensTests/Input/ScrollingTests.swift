import Cells
import PBFT
import Screens
import SeedSupport
import Simulation
import Testing

@Suite struct `Scrolling stops at the end of a window` {
  @Test(arguments: Sweep.sample(ScreenRenderingTests.sizes))
  func `pressing Down at the bottom of a window does not scroll past the end`(
    _ columns: Int, _ rows: Int
  ) throws {
    var keysOfScrolledWindows: [String] = []
    // The key `?` opens the help window, and `k` opens the replica state window.
    for openingKey in ["?", "k"] {
      var driver = try ScreenshotState.changed.driver()
      driver.resize(columns, rows)
      driver.type(openingKey)
      // A key that cannot scroll shows a notice, which must not count as scrolling.
      func screen() -> String {
        driver.dismissNotice()
        return driver.render(columns, rows).text
      }
      let screenAtTop = screen()
      // Do not press Page Down in the replica state window, where that key advances the simulation.
      if openingKey == "?" { driver.press(.pageDown, times: 70) }
      driver.press(.down, times: 100)
      let screenAtBottom = screen()
      guard screenAtBottom != screenAtTop else { continue }
      keysOfScrolledWindows.append(openingKey)
      driver.press(.down)
      #expect(screen() == screenAtBottom, "\(openingKey)")
      driver.press(.up)
      #expect(screen() != screenAtBottom, "\(openingKey)")
    }
    // Neither window fits on any of the tested screens.
    #expect(keysOfScrolledWindows == ["?", "k"])
  }
}
