import Cells
import Simulation
import Testing

@testable import Screens

struct FooterTests {
  @Test(arguments: [
    ("", "space run → step c crash R0 d delay e equivocate b what if y why ? help"),
    ("2", "space run → step c crash R2 d delay e equivocate b what if y why ? help"),
    ("space", "space pause a traffic c crash R0 d delay e equivocate b what if ? help"),
    ("c", "space run → step c restart R0 d delay e equivocate b what if ? help"),
    ("a c", "space pause c restart R0 d delay e equivocate b what if U undo ? help"),
  ])
  func theBasicKeysComeFirst(keys: String, footer: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys(keys)
    #expect(driver.footer == footer)
  }

  @Test(arguments: ["b", "y", "k", "?", ":", "!", "'", "p", "O"])
  func aWindowOffersOnlyTheKeysThatItDoesNotTake(key: String) throws {
    var driver = try ScreenDriver("", "run 100ms")
    driver.pressKeys(key)
    let footer = driver.footer
    #expect(!footer.contains("quit") && footer.hasSuffix("Esc close"))
    driver.pressKeys("c")
    #expect(footer.contains("c crash R0") == (driver.commands == ["crash R0"]))
    #expect(footer.contains("c crash R0") == (driver.model.tabTakesKeys))
  }

  @Test func homeLeavesAnOutcomeForTheStart() throws {
    var driver = try ScreenDriver("")
    driver.press(.character("O"), .home)
    #expect(driver.model.tabTakesKeys && driver.model.history.step == 1)
  }

  @Test(arguments: ["d", "e", "u", "f"]) func aCrashedReplicaGetsNoOtherFault(key: String) throws {
    var driver = try ScreenDriver("")
    driver.pressKeys("c O esc " + key)
    #expect(driver.commands == ["crash R0"])
    driver.expect("R0 has crashed; press c to restart it, or 1 to select R1")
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
