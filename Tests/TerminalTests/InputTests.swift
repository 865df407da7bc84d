import Testing
import TmuxSupport

extension RealTerminalTests {
  @Suite struct `Keyboard and mouse input in a real terminal` {
    @Test(arguments: [
      ("a", "key a"), ("é", "key é"), ("Up", "key up"), ("Down", "key down"),
      ("Left", "key left"), ("Right", "key right"), ("Home", "key home"), ("End", "key end"),
      ("PPage", "key pageUp"), ("NPage", "key pageDown"), ("F1", "key function(1)"),
      ("F5", "key function(5)"), ("F12", "key function(12)"), ("Tab", "key tab"),
      ("BTab", "key backTab"), ("BSpace", "key backspace"), ("DC", "key delete"),
      ("Enter", "key enter"), ("Escape", "key escape"), ("C-l", #"key control("l")"#),
      ("C-a", #"key control("a")"#), (".", "key ."),
    ])
    func `letters, arrows, function keys and control keys are decoded correctly`(
      key: String, input: String
    )
      async throws
    {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.press(key)

      try await terminal.waitForText("┘\n\(input)\n")
    }

    @Test func `rapidly typed characters all arrive, in the order typed`() async throws {
      let terminal = try await ProbeProgram.startInTerminal(rows: 60)

      try terminal.type("abcdefghijklmnoprs1234567890")

      let screen = try await terminal.waitForText("key 0")
      let keys = screen.split(separator: "\n").filter { $0.hasPrefix("key") }.compactMap(\.last)
      #expect(String(keys) == "abcdefghijklmnoprs1234567890")
    }

    @Test(arguments: ["\u{1B}x", "\u{1B}[99~", "\u{1B}[1;5A", "\u{1B}[I", "\u{1B}[27;5;113~"])
    func `an unsupported escape sequence is not decoded as Esc plus letters`(
      bytes: String
    ) async throws {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.send(bytes)
      try terminal.press("z")

      let screen = try await terminal.waitForText("key z")
      #expect(screen.hasSuffix("┘\nkey z\n"))
    }

    @Test func `two consecutive Esc bytes are decoded as two Esc presses`() async throws {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.send("\u{1B}\u{1B}")

      try await terminal.waitForText("key escape\nkey escape")
    }

    @Test func `pasted text is not treated as key presses, so a pasted q does not quit`()
      async throws
    {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.paste("crash R0\nquit\n")
      try terminal.press("z")

      try await terminal.waitForText("paste crash R0/quit\nkey z")
    }

    @Test(arguments: [
      ("0;5;6M", "left press at 4,5"), ("0;5;6M\u{1B}[<0;7;8m", "left release at 6,7"),
      ("1;1;1M", "middle press at 0,0"), ("2;80;24M", "right press at 79,23"),
      ("0;1;1M\u{1B}[<32;2;1M", "left press at 0,0\nmouse left drag at 1,0"),
      (
        "0;9;3M\u{1B}[<32;10;3M\u{1B}[<32;12;4M\u{1B}[<0;12;4m",
        "left press at 8,2\nmouse left drag at 9,2\nmouse left drag at 11,3\nmouse left release at 11,3"
      ),
      ("64;10;10M", "wheelUp press at 9,9"), ("65;300;10M", "wheelDown press at 299,9"),
    ])
    func `a mouse escape sequence is decoded into a button, an action and a position`(
      report: String, input: String
    ) async throws {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.send("\u{1B}[<\(report)")

      try await terminal.waitForText("mouse \(input)")
    }

    @Test func `the legacy mouse encoding is decoded under TERM=screen-256color`()
      async throws
    {
      let terminal = try await ProbeProgram.startInTerminal(environment: "TERM=screen-256color")

      try terminal.send("\u{1B}[M %&")

      try await terminal.waitForText("mouse left press at 4,5")
    }

    @Test func `mouse reporting can be turned off and on again`() async throws {
      let terminal = try await ProbeProgram.startInTerminal()
      func mouseReportingFlag() throws -> String { try terminal.expandFormat("#{mouse_any_flag}") }
      #expect(try mouseReportingFlag() == "1")
      // The terminal reports motions only while a button is held.
      #expect(try terminal.expandFormat("#{mouse_button_flag}#{mouse_all_flag}") == "10")

      try terminal.press("m")
      try await terminal.eventually("the mouse is free", mouseReportingFlag) { $0 == "0" }

      try terminal.press("M")
      try await terminal.eventually("the mouse is taken", mouseReportingFlag) { $0 == "1" }
    }

    @Test func `waiting for input times out if no key is pressed`() async throws {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.press("t")

      try await terminal.waitForText("waited [Cells.Input.tick]")
    }

    @Test func `drawing and keyboard input work even when stdin and stdout are pipes`() async throws
    {
      let terminal = try Tmux()
      try terminal.run("clear; echo scenario | '\(ProbeProgram.path)' | cat")
      try await terminal.waitForText("probe 80x24")

      try terminal.press("a")

      try await terminal.waitForText("key a")
    }
  }
}
