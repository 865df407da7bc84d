import Cells
import Evidence
import PBFT
import SeedSupport
import Simulation
import Testing

@testable import Screens

@Suite struct `Consistent behaviour across tabs and windows` {
  @Test
  func `a small terminal automatically uses big mode, the simplified layout for projectors`()
    throws
  {
    var driver = try ScreenshotState.changed.driver()
    driver.dismissNotice()
    var bigModeDriver = driver
    bigModeDriver.press(.character("+"))
    bigModeDriver.dismissNotice()
    for tab in Tab.allCases {
      driver.press(.character(tab.shortcutKey))
      driver.dismissNotice()
      bigModeDriver.press(.character(tab.shortcutKey))
      bigModeDriver.dismissNotice()
      for (columns, rows) in [(44, 16), (59, 17), (59, 40), (200, 17)] {
        // Only the big mode that the user asks for gives up the time bar.
        let (small, big) = (driver.render(columns, rows), bigModeDriver.render(columns, rows))
        #expect(
          small.text.split(separator: "\n").prefix(1) == big.text.split(separator: "\n").prefix(1),
          "\(tab)")
        #expect(!small.text.contains("more…") && !big.text.contains("more…"), "\(tab)")
      }
    }
    driver.type("C")
    bigModeDriver.type("C")
    #expect(
      driver.render(60, 18) != bigModeDriver.render(60, 18)
        && !driver.model.display.isBigMode)
  }

  @Test
  func `lists show the selected row in reverse video with an arrow before it`()
    throws
  {
    let listOpeningKeys: [[Key]] =
      [[.character("b")], [.character("p")], [.character("L"), .character("/")]]
      + [":", "M", "R", "T", "S"].map { [.character($0), .down, .down] }
      + [[.character("L"), .up, .up]]
    for (index, keys) in listOpeningKeys.enumerated() {
      // Beside the diagram, the selected replica's name is in reverse video too.
      var driver = try ScreenshotState.request.driver().withTallLogs
      for key in keys { driver.press(key) }
      for (columns, rows) in [(80, 24), (120, 36)] {
        let screen = driver.render(columns, rows)
        var reverseVideoRowCount = 0
        // The heading of the logs names the followed sequence number in reverse video.
        let firstRow = screen.lines(of: screen.region)[2].hasPrefix(" logs") ? 3 : 2
        for y in firstRow..<rows - 2 {
          let reverseVideoColumns = (0..<columns).filter {
            screen[$0, y].style.emphasis.contains(.reverse)
          }
          // A request's short label, such as A, is also in reverse video. To skip such labels, look
          // for at least five reversed cells in a row.
          guard
            let highlightStartColumn = reverseVideoColumns.first(where: {
              ($0..<$0 + 5).allSatisfy(reverseVideoColumns.contains)
            })
          else { continue }
          reverseVideoRowCount += 1
          #expect(
            screen[highlightStartColumn - 1, y].glyph == "►",
            "\(index) \(keys) at \(columns)x\(rows), row \(y)")
        }
        #expect(reverseVideoRowCount == 1, "\(index) \(keys) at \(columns)x\(rows)")
      }
    }
  }

  @Test func `pressing Backspace in an empty prompt leaves the prompt open`() throws {
    var driver = try ScreenDriver()
    driver.type(":ab")
    driver.press(.backspace, times: 9)
    #expect(driver.model.isPromptOpen && driver.model.prompt.text.isEmpty)
  }
}
