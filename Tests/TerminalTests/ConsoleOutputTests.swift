import Foundation
import Testing
import TmuxSupport

extension RealTerminalTests {
  @Suite struct `Console output` {
    @Test func `the terminal shows exactly the frame that was drawn`() async throws {
      let terminal = try await ProbeProgram.startInTerminal()

      let screen = try terminal.screen()

      #expect(
        screen == """
          probe 80x24 indexed256
          ┌─title────────────┐
          │●●●●●●            │
          └──────────────────┘

          """)
    }

    @Test(arguments: [
      ("LANG=C.UTF-8", "●"), ("-u LANG", "●"), ("LANG=xx_XX.UTF-8", "●"),
      ("LANG=C", "*"), ("LC_ALL=POSIX", "*"), ("TERM=linux", "*"),
    ])
    func `glyphs fall back to ASCII if the locale or terminal lacks Unicode`(
      environment: String, expectedGlyph: String
    ) async throws {
      let terminal = try await ProbeProgram.startInTerminal(environment: environment)

      #expect(try terminal.screen().contains(expectedGlyph + expectedGlyph + expectedGlyph))
    }

    @Test(arguments: [
      ("TERM=xterm-256color", "indexed256", "38;5;75"), ("TERM=xterm", "sixteen", "[31m"),
      ("TERM=vt100", "none", "[1m"),
    ])
    func `the output uses 256 colours, 16 colours or none, as the terminal supports`(
      environment: String, depth: String, escapeSequence: String
    ) async throws {
      let terminal = try await ProbeProgram.startInTerminal(environment: environment)

      let screen = try terminal.colouredScreen()

      #expect(screen.contains(depth))
      #expect(screen.contains(escapeSequence))
    }

    @Test(.enabled(if: Tmux.canCompileTerminfo, "needs tic from ncurses 6.1 or later"))
    func `a true-colour terminal receives palette colours as RGB values`() async throws {
      let folder = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(at: folder) }
      let terminfoEntry = #"""
        probe-direct|colours as 24 bits, use=xterm-256color, RGB, colors#0x1000000, pairs#0x7FFF,
          setaf=\E[38;2;%p1%{65536}%/%d;%p1%{256}%/%{255}%&%d;%p1%{255}%&%dm,
          setab=\E[48;2;%p1%{65536}%/%d;%p1%{256}%/%{255}%&%d;%p1%{255}%&%dm,
        """#
      let source = folder.appendingPathComponent("source")
      try Data((terminfoEntry + "\n").utf8).write(to: source)
      try Tmux.shell("tic -x -o '\(folder.path)' '\(source.path)'")

      let terminal = try await ProbeProgram.startInTerminal(
        environment:
          "TERM=probe-direct TERMINFO_DIRS='\(folder.path)':/usr/share/terminfo:/lib/terminfo")

      #expect(try terminal.colouredScreen().contains("38;2;95;175;255"))
    }

    @Test func `the screen size comes from the terminal, not from LINES and COLUMNS`() async throws
    {
      _ = try await ProbeProgram.startInTerminal(
        columns: 70, rows: 20, environment: "LINES=30 COLUMNS=90")
    }

    @Test func `the screen is redrawn at its final size after rapid resizes, some as small as 1x1`()
      async throws
    {
      let terminal = try await ProbeProgram.startInTerminal()

      for step in 0..<12 {
        try terminal.resize(
          columns: step % 3 == 0 ? 1 : 40 + step, rows: step % 3 == 0 ? 1 : 30 - step)
      }
      try terminal.resize(columns: 64, rows: 20)

      try await terminal.waitForText("probe 64x20")
      try await terminal.waitForText("└──────────────────┘\n")
      try await terminal.waitForText("resize 64x20")
    }

    @Test func `pressing Ctrl-L clears text that another process wrote to the terminal`()
      async throws
    {
      let terminal = try await ProbeProgram.startInTerminal()
      try Tmux.shell("printf 'broadcast message' > \(terminal.expandFormat("#{pane_tty}"))")
      try await terminal.waitForText("broadcast")

      try terminal.press("C-l")

      try await terminal.eventually("it is gone", terminal.screen) { !$0.contains("broadcast") }
      try await terminal.waitForText("probe 80x24")
    }

    @Test(.enabled(if: HostSystem.isLinux, "needs /proc to count context switches"))
    func `a process that is waiting for terminal input does not wake up periodically`()
      async throws
    {
      let terminal = try await ProbeProgram.startInTerminal()
      let processID = try #require(try terminal.probeProcessID())
      func contextSwitches() throws -> String {
        try Tmux.shell("grep ctxt_switches /proc/\(processID)/status")
      }

      let contextSwitchesBefore = try contextSwitches()
      try await Task.sleep(for: .milliseconds(500))

      #expect(try contextSwitches() == contextSwitchesBefore)
    }
  }
}

extension Tmux {
  /// Whether `tic` can compile a terminfo entry with 24-bit colours, which that of macOS cannot.
  static let canCompileTerminfo =
    (try? shell(#"tic -V | grep -E 'ncurses (6\.[1-9]|[7-9])'"#)) != nil
}
