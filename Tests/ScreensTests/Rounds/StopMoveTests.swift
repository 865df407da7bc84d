import Cells
import Language
import Scenarios
import Simulation
import Testing

@testable import Screens

@Suite struct `The next and the previous stop` {
  private func driver(_ lines: String...) throws -> ScreenDriver {
    let text = (["request alice append x a", "run 1s"] + lines).joined(separator: "\n")
    var driver = try ScreenDriver(lesson: Lesson(Scenario(parsing: text)))
    driver.resize(44, 16)
    driver.pressKeys("space")
    return driver
  }

  @Test(arguments: ["space", "pgdn"])
  func `after an outcome, no page of the stop is skipped`(key: String) throws {
    let longText = String(repeating: "Many words. ", count: 20)
    var driver = try driver("stop \"\(longText)\"", "stop \"Second.\"")
    driver.command("outcome")
    try #require(driver.model.presentation.isOutcomeOpen)
    driver.pressKeys(key)
    #expect(driver.model.latestStopIndex == 0 && driver.model.presentation.page == 1)
    #expect(!driver.model.presentation.isOutcomeOpen)
  }

  @Test func `only Space runs the cluster after a lesson's last stop`() throws {
    let model = try driver("stop \"Last.\"").model
    #expect(model.stopMove(for: .space) == nil)
    #expect(model.stopMove(for: .pageDown) == .inLesson(.afterLastStop))
    #expect(model.stopMove(for: .enter) == .inLesson(.afterLastStop))
  }

  @Test func `only Backspace has no stop in a file of commands`() throws {
    let model = try driver("crash R1").model
    #expect(model.stopMove(for: .backspace) == nil)
    #expect(model.stopMove(for: .pageUp) == .inLesson(.start))
  }
}
