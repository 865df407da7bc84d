import Cells
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Windows that scroll stop at their end` {
  @Test(arguments: PictureTests.sizes)
  func `after scrolling past the end of a window, one Up press scrolls back`(_ columns: Int, _ rows: Int) throws {
    var scrolled: [String] = []
    for open in ["?", "k"] {
      var driver = try GoldenState.changed.driver()
      driver.resize(columns, rows)
      driver.type(open)
      let top = driver.picture(columns, rows).text
      // In the state window, Page Down advances the simulation instead of scrolling.
      if open == "?" { driver.press(.pageDown, times: 70) }
      driver.press(.down, times: 100)
      let end = driver.picture(columns, rows).text
      guard end != top else { continue }
      scrolled.append(open)
      driver.press(.down)
      #expect(driver.picture(columns, rows).text == end, "\(open)")
      driver.press(.up)
      #expect(driver.picture(columns, rows).text != end, "\(open)")
    }
    // The help is longer than every screen tested; a replica's state fits only on the tallest.
    #expect(scrolled == (rows < 45 ? ["?", "k"] : ["?"]))
  }
}
