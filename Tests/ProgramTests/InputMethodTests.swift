import Cells
import Foundation
import Language
import PBFT
import Scenarios
import Simulation
import Testing
import TmuxSupport

@testable import Screens
@testable import pbftscope

@Suite struct `Typing with an input method` {
  private func textBeforeCaret(_ screen: CellBuffer) throws -> String {
    let caret = try #require(screen.caret, "\(screen.text)")
    return String(screen.text.split(separator: "\n", omittingEmptySubsequences: false)[caret.y])
      .prefix(columns: caret.x)
  }

  @Test(arguments: [":", "\"", "b", "?", "S", "R", "c⌫", "\n/", "cOJr", "S:"])
  func `every text field marks its caret`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    #expect(program.screen.caret != nil)
    program.type("主节点")
    #expect(try textBeforeCaret(program.screen).hasSuffix("主节点"))
    program.press(.left)
    #expect(try textBeforeCaret(program.screen).hasSuffix("主节"))
  }

  @Test(arguments: ["", ":␛", "y", "cOJ", "R!"])
  func `without a text field there is no caret`(keys: String) throws {
    var program = try HeadlessProgram()
    program.type(keys)
    #expect(program.screen.caret == nil)
  }

  @Test(arguments: [
    ("２ｃＯ", "2cO"), ("：", ":"), ("？ｃｒａｓｈ", "?crash"), ("ｂｓｌｏｗ　ｌｉｎｋ\n", "bslow link\n"),
    ("　", " "), ("。", "."), ("】」「", "]]["), ("・", "/"), ("￥２ｇｇ％", "\\2gg%"), ("“", "\""),
    ("えん", "en"), ("cOＪｘ", "cOJx"),
  ])
  func `a key acts like its plain form`(typed: String, plain: String) throws {
    var program = try HeadlessProgram()
    var expected = program
    program.type(typed)
    expected.type(plain)
    #expect(program.screen.text == expected.screen.text)
  }

  @Test func `notes, titles and searched kana stay as they are typed`() throws {
    var program = try HeadlessProgram()
    program.type("\"あ、Ａ。\"\n")
    #expect(program.model.history.note(at: 1) == "あ、Ａ。")
    program.type("cOJrあ、Ａ。\n")
    #expect(program.titles == ["あ、Ａ。"])
    program.type("␛Sリーダーあ")
    #expect(program.model.activeFilter?.text == "リーダーあ")
  }

  @Test func `the user's own binding of such a character wins`() throws {
    var program = try HeadlessProgram()
    program.model.applyPreferences(DisplayPreferences(parsing: "key え crash"))
    program.type("え")
    #expect(program.commands.last == "crash R0")
  }

  @Test func `plain mode reads full-width commands`() throws {
    var program = try HeadlessProgram()
    #expect(program.enter("ｑｕｏｒｕｍｓ　１") == program.enter("quorums 1"))
  }
}

extension ProgramInTerminal {
  @Test func `the terminal's cursor is at the caret, and hidden without one`() async throws {
    let terminal = try Tmux()
    func waitForCursor(_ expected: String) async throws {
      let format = "#{?cursor_flag,#{cursor_x} #{cursor_y},hidden}"
      _ = try await terminal.eventually(
        "the cursor is \(expected)", { try terminal.expandFormat(format) }
      ) { $0 == expected }
    }
    try terminal.runProgram()
    try await terminal.waitForText("primary R0")
    for keys in ["：主", "“主", "ｂ主", "？主"] {
      var expected = try HeadlessProgram()
      expected.type(keys)
      let caret = try #require(expected.screen.caret)
      try terminal.send(keys)
      try await waitForCursor("\(caret.x) \(caret.y)")
      try terminal.press("Escape")
      try await waitForCursor("hidden")
    }
  }
}
