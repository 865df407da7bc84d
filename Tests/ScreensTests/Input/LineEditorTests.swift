import Cells
import Testing

@testable import Screens

@Suite struct `Editing a line of text` {
  private static let edits: [([Key], String)] = [
    ([.left, .left, .backspace], "one two thxee"), ([.home, .delete, .right], "nxe two three"),
    ([.control("a"), .left, .backspace], "xone two three"),
    ([.home, .control("e"), .delete], "one two threex"),
    ([.home, .end], "one two threex"), ([.wordLeft, .wordLeft, .control("k")], "one x"),
    ([.wordLeft, .control("u")], "xthree"), ([.wordLeft, .control("w")], "one xthree"),
    ([.home, .wordRight, .deleteWordRight], "onex three"), ([.deleteWordLeft], "one two x"),
  ]

  @Test(arguments: [":", "b", "?", "R", "S", "c bksp"])
  func `the prompt and the searches take the same editing keys`(opening: String) throws {
    var start = try ScreenDriver()
    start.pressKeys(opening)
    start.type("one two three")
    for (keys, expected) in Self.edits {
      var driver = start
      for key in keys + [.character("x")] { driver.press(key) }
      #expect((driver.model.activeFilter?.text ?? driver.model.prompt.text) == expected, "\(keys)")
    }
  }

  @Test func `a command can be corrected in the middle`() throws {
    var driver = try ScreenDriver()
    driver.type(":delay R0>R1 5s")
    driver.pressKeys("left left left bksp 2 enter")
    #expect(driver.commands == ["delay R0>R2 5s"])
  }

  @Test func `completion and pasting act at the cursor`() throws {
    var driver = try ScreenDriver()
    driver.type(":dela 5s")
    driver.press(.home, .wordRight, .tab)
    _ = driver.model.update(.paste("R0>R1 "))
    #expect(driver.model.prompt.text == "delay R0>R1 5s")
  }

  @Test func `a setting's value and the search of the actions menu can be edited`() throws {
    var driver = try ScreenDriver()
    driver.pressKeys("enter / c r s h left left a")
    driver.expect("cra▌sh")
    driver.pressKeys("esc S s e e d enter 1 3 left 2")
    driver.expect("other value: 123")
  }

  @Test(arguments: ["b m", "R v", "S t"])
  func `moving the cursor keeps the selected row`(search: String) throws {
    var driver = try ScreenDriver()
    driver.pressKeys(search + " down")
    let screen = driver.render(80, 24)
    driver.press(.left, .right)
    #expect(driver.render(80, 24) == screen)
  }

  @Test func `the cursor stays visible in a long line of wide characters`() {
    let text = String(repeating: "主e\u{301}节 ", count: 20)
    var editor = LineEditor(text)
    for character in text.reversed() {
      _ = editor.edit(with: .left)
      let spans = editor.spans(columns: 20, .unicode)
      #expect(spans.columns <= 20 && spans[1].text == String(character))
    }
    #expect(editor.textAfterCursor == text)
  }
}
