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

  @Test func `a forged and a genuine VIEW-CHANGE from the same replica get separate rows`()
    throws
  {
    try driver(atLessonStop: 4).expect(
      "R0 ◆ (1) forged A executed ‹made-up› rejected rejected rejected",
      "R0 ◆ (2) not in V ‹A executed›")
  }

  @Test func `a VIEW-CHANGE from which a certificate was removed is labelled "altered"`() throws {
    var driver = try driver(atLessonStop: 9)
    driver.type("0")
    driver.expect(
      "R0 ◆ (1) forged 5", "R0 ◆ (2) altered 0", "R0 ◆ (3) not in V 0 ‹A executed›v1")
  }
}
