import Cells
import Foundation
import GoldenSupport
import Language
import PBFT
@testable import Screens
import Simulation
import Testing

@Suite struct `Display of text in any writing system` {
  private func driver() throws -> ScreenDriver {
    let scenario = try Scenario(parsing: Checkout.text(of: "Tests/ScreensTests/Golden/texts.pbft"))
    var driver = try ScreenDriver(lesson: Lesson(scenario))
    driver.model.scenarioLibrary.demos = [
      DemoFile(
        name: "texts", path: "texts.pbft", title: scenario.title ?? "", lessonStopCount: 2,
        kind: .lesson)
    ]
    driver.press(.character(" "))
    return driver
  }

  @Test(arguments: Tab.allCases)
  func `Unicode text is drawn intact on every tab`(tab: Tab) throws {
    var driver = try driver()
    if driver.model.tab != tab { driver.press(.character(tab.shortcutKey)) }
    try expectGolden(driver.render(80, 24), "texts-\(tab.stableName)-80x24")
    driver.press(.character(" "))
    #expect(driver.withASCIIGlyphs.render(80, 24).isASCII)
    for columns in [60, 61, 83, 110] {
      for row in driver.render(columns, 30).withPortableWidths.text.split(separator: "\n") {
        #expect(String(row).columns <= columns, "\(columns): \(row)")
      }
    }
  }

  @Test func `the prompt inserts and deletes whole Unicode characters`() throws {
    var driver = try driver()
    driver.type(":note \"主é👨‍👩‍👧‍👦")
    driver.press(.character("e"), .character("\u{301}"))
    #expect(driver.shows(": note \"主é👨‍👩‍👧‍👦é_"))
    for remainingText in ["主é👨‍👩‍👧‍👦", "主é", "主", ""] {
      driver.press(.backspace)
      #expect(driver.shows(": note \"\(remainingText)_"))
    }
    driver.type(String(repeating: "节点", count: 50) + "尾")
    #expect(driver.shows("节点节点尾_"))
    driver.press(.enter)
    #expect(driver.model.tabTakesKeys)
  }

  @Test func `the prompt enforces its length limit when many combining accents are pasted`()
    throws
  {
    var driver = try driver()
    driver.type(":")
    driver.press(.character("e"))
    _ = driver.model.update(.paste("x" + String(repeating: "\u{301}", count: 500_000)))
    #expect(driver.model.prompt.text == "e")
    _ = driver.model.update(.paste(String(repeating: "\u{301}", count: 2_100)))
    #expect(driver.model.prompt.text.utf8.count <= 4_008)
    _ = driver.text
  }
}
