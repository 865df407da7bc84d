import Cells
import Foundation
import GoldenSupport
import Language
import PBFT
import Screens
import Simulation
import Testing

@Suite struct `Texts in every script` {
  private func stage() throws -> Stage {
    let script = try Script(parsing: Checkout.text(of: "Tests/ScreensTests/Golden/texts.pbft"))
    var stage = try Stage(lesson: Lesson(script))
    stage.model.demos = [
      DemoFile(
        name: "texts", path: "texts.pbft", title: script.title ?? "", stops: 2, kind: .lesson)
    ]
    stage.press(.character(" "))
    return stage
  }

  @Test(arguments: Page.allCases)
  func `are whole on every page`(page: Page) throws {
    var stage = try stage()
    if stage.model.page != page { stage.press(.character(page.letter)) }
    try expectGolden(stage.picture(80, 24), "texts-\(page.word)-80x24")
    stage.press(.character(" "), .character("i"))
    #expect(stage.picture(80, 24).isASCII)
    stage.press(.character("i"))
    for columns in [60, 61, 83, 110] {
      for row in stage.picture(columns, 30).agreed.text.split(separator: "\n") {
        #expect(String(row).columns <= columns, "\(columns): \(row)")
      }
    }
  }

  @Test func `are typed and taken back character by character`() throws {
    var stage = try stage()
    stage.type(":note \"主é👨‍👩‍👧‍👦")
    stage.press(.character("e"), .character("\u{301}"))
    #expect(stage.shows(": note \"主é👨‍👩‍👧‍👦é█"))
    for rest in ["主é👨‍👩‍👧‍👦", "主é", "主", ""] {
      stage.press(.backspace)
      #expect(stage.shows(": note \"\(rest)█"))
    }
    stage.type(String(repeating: "节点", count: 50) + "尾")
    #expect(stage.shows("节点节点尾█"))
    stage.press(.enter)
    #expect(stage.model.overlay == nil)
  }

  @Test func `are no longer in the prompt than a line has room for`() throws {
    var stage = try stage()
    stage.type(":")
    stage.press(.character("e"))
    _ = stage.model.update(.paste("x" + String(repeating: "\u{301}", count: 500_000)))
    #expect(stage.model.prompt.text == "e")
    _ = stage.model.update(.paste(String(repeating: "\u{301}", count: 600)))
    #expect(stage.model.prompt.text.utf8.count <= 1_100)
    _ = stage.text
  }
}
