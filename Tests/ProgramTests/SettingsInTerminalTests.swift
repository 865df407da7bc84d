import Foundation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `The settings file in a terminal` {
    /// Returns a terminal whose settings file contains `settings`.
    private func terminal(_ settings: String, columns: Int = 100) throws -> Tmux {
      let terminal = try Tmux(columns: columns, rows: 28)
      let folder = terminal.configHome + "/pbftscope"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      try settings.write(toFile: folder + "/config", atomically: true, encoding: .utf8)
      return terminal
    }

    @Test func `the settings file sets the theme, glyphs, mouse, speed and key bindings`()
      async throws
    {
      let terminal = try terminal(
        "theme light\nascii on\nmouse off\npace x2\nkey F6 step\nkey F7 faster\n")
      try terminal.runProgram()
      let screen = try await terminal.waitForText("Right step")
      #expect(screen.unicodeScalars.allSatisfy { $0.isASCII })
      #expect(try terminal.colouredScreen().contains("48;5;231m"))
      #expect(try terminal.expandFormat("#{mouse_any_flag}") == "0")
      try terminal.press("F6")
      try await terminal.waitForText("step 2/2")
      try terminal.press("F7")
      try await terminal.waitForText("speed x6")
    }

    @Test func `command-line options override the settings file`() async throws {
      let terminal = try terminal("theme light\nascii on\nmouse off\n")
      try terminal.runProgram("--theme dark --no-ascii --mouse")
      try await terminal.waitForText("R0 ★")
      #expect(try terminal.colouredScreen().contains("48;5;234m"))
      #expect(try terminal.expandFormat("#{mouse_any_flag}") == "1")
    }

    @Test func `an invalid line in the settings file is reported, and the other lines still apply`()
      async throws
    {
      let terminal = try terminal("them light\nkey F6 step\n")
      try terminal.runProgram()
      try await terminal.waitForText("\"them\";")
      try terminal.press("F6")
      let screen = try await terminal.waitForText("step 2/2")
      #expect(!screen.contains("\"them\";"))
    }

    @Test
    func `errors in the settings file are also printed when the full-screen interface is not used`()
      async throws
    {
      let terminal = try terminal("pace 3\ntheme blue\n", columns: 200)
      try terminal.run("clear; echo quit | '\(builtProgramPath("pbftscope"))' --plain --no-journal")
      try await terminal.waitForText("config: line 1, column 6: there is no pace \"3\"")
      try await terminal.waitForText("config: line 2, column 7: there is no theme \"blue\"")
      try terminal.run("clear; '\(builtProgramPath("pbftscope"))' | cat")
      try await terminal.waitForText("config: line 1, column 6: there is no pace \"3\"")
      try await terminal.waitForText("the screen needs a terminal")
    }

    /// Each test case has a shell command that makes the settings file unusable, and the text
    /// expected on screen.
    ///
    /// The expected text is a single word of the error message, because the message may wrap. The
    /// dangling link's case expects just the normal footer, "? help".
    @Test(arguments: [
      ("mkdir", "folder;"), ("head -c 30000 /dev/zero >", "long;"),
      ("mkfifo", "cannot"), ("printf '\\0\\377\\n' >", "U+0000"),
      ("ln -s /nowhere", "? help"),
    ])
    func `the program still starts if the settings file is unusable`(
      command: String, expectedText: String
    ) async throws {
      let terminal = try terminal("")
      let file = terminal.configHome + "/pbftscope/config"
      try Tmux.shell("rm '\(file)'; \(command) '\(file)'")
      try terminal.runProgram()
      try await terminal.waitForText(expectedText)
      try await terminal.waitForText("? help")
    }
  }
}
