import Evidence
import GoldenSupport
import Language
import PBFT
import Testing

@testable import Screens

@Suite struct `Forged VIEW-CHANGEs on the View change tab` {
  private func driver(atLessonStop stop: Int) throws -> ScreenDriver {
    let scenario = try Scenario(parsing: Checkout.text(of: "demos/17-forged-certificates.pbft"))
    var driver: ScreenDriver = try ScreenDriver(lesson: Lesson(scenario))
    let problem: String? = driver.model.playLesson(to: stop)
    try #require(problem == nil)
    return driver
  }

  @Test func `a forged VIEW-CHANGE has a row, and the genuine one that it replaces has none`()
    throws
  {
    let driver = try driver(atLessonStop: 4)
    driver.expect("R0 ◆ forged made-up in view 0 A ✓ rejected rejected rejected")
    #expect(driver.lines(of: "page").count { $0.hasPrefix(" R0") } == 1)
  }

  @Test func `a VIEW-CHANGE from which a certificate was removed is labelled "altered"`() throws {
    var driver = try driver(atLessonStop: 9)
    driver.type("0")
    driver.expect("R0 ◆ (1) forged 5", "R0 ◆ (2) altered 0")
    #expect(!driver.shows("(3)"))
  }
}
