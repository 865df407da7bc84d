import Cells
import PBFT
import Simulation
import Testing

@testable import Screens

@Suite struct `The hint to send a request` {
  @Test(arguments: [Size(columns: 80, rows: 24), Size(columns: 200, rows: 50)])
  func `while the cluster is idle, the screen shows exactly one hint on how to send a request`(
    _ size: Size
  ) throws {
    // The cluster is idle before the first request and after the last event. Check each screen
    // twice: before and after an attempt to step forward.
    for var driver in [try ScreenDriver(request: false), try ScreenDriver("", "run 5s")] {
      driver.resize(size.columns, size.rows)
      for _ in 0..<2 {
        let text: String = draw(driver.model, size).text
        #expect(text.ranges(of: #/ to send a (new )?request/#).count == 1, "\(text)")
        driver.press(.right)
      }
    }
  }
}
