import Simulation
import Testing

@testable import Screens

struct FooterTests {
  @Test(arguments: ["b", "y", "k", "?", ":", "!", "'", "enter"])
  func aWindowOrThePromptHidesTheKeysThatItTakes(key: String) throws {
    var driver = try ScreenDriver("", "run 100ms")
    #expect(driver.words(of: "footer").contains("c crash"))
    driver.pressKeys(key)
    let footer = driver.words(of: "footer")
    #expect(!footer.contains("crash") && !footer.contains("quit") && footer.hasSuffix("Esc close"))
    let step = driver.model.history.step
    driver.pressKeys("right")
    #expect(footer.contains("→ step") == (driver.model.history.step > step))
  }

  @Test func aLargeScreenHasFewHintsAndListsMessagesOnRequest() throws {
    var driver = try ScreenDriver("", "run 100ms")
    driver.resize(190, 50)
    #expect(driver.lines(of: "footer")[0].split(separator: "  ").count <= 14)
    #expect(driver.lines(of: "in flight").isEmpty)
    driver.type("#")
    #expect(driver.words(of: "in flight").contains("PRE-PREPARE"))
  }
}
