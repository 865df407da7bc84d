import Cells
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `The command palette` {
  @Test func `the command palette lists keyboard actions and runs the selected one`() throws {
    var driver = try ScreenDriver()
    let step = driver.model.history.step
    driver.type(":exactly")
    #expect(driver.shows("Enter: run") && driver.shows("forward exactly one event"))
    driver.press(.escape)
    driver.type(":step")
    driver.press(.down)
    driver.press(.enter)
    #expect(driver.model.tabTakesKeys && driver.model.history.step == step + 1)
  }

  @Test
  func `the command palette completes "cra" to "crash R2" when replica R2 is selected`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("2"))
    driver.type(":cra")
    driver.press(.down)
    driver.press(.tab)
    #expect(driver.shows(": crash R2_"))
    driver.press(.enter)
    #expect(driver.shows("R2 ✗ CRASHED"))
  }

  @Test func `the empty prompt lists the commands`() throws {
    var driver = try ScreenDriver()
    driver.type(":")
    driver.press(.down, .enter)
    #expect(driver.shows(": step "))
  }

  @Test func `choosing quit in the command palette quits the program`() throws {
    var driver = try ScreenDriver()
    driver.type(":quit")
    driver.press(.down)
    #expect(driver.press(.enter) == .quit)
  }

  @Test func `the preview of the next event never shows a raw hexadecimal digest`()
    throws
  {
    var driver = try ScreenDriver()
    driver.press(.character("n"), .character("n"))
    for _ in 0..<60 {
      let text = driver.render(160, 45).text
      let lines = text.split(separator: "\n").filter {
        $0.contains(" next ") || $0.contains(" why ")
      }
      for line in lines {
        #expect(line.firstMatch(of: #/ (?=[a-f]*[0-9])[0-9a-f]{4}\b(?!\.)/#) == nil, "\(line)")
      }
      driver.press(.right)
    }
  }
}
