import Testing
import TmuxSupport

@testable import pbftscope

extension ProgramInTerminal {
  @Suite struct `Slow connections and wide symbols` {
    private func launch(_ arguments: [String] = [], _ environment: [String: String] = [:]) throws
      -> PseudoTerminal
    {
      let terminal = try #require(
        PseudoTerminal(
          arguments + ["--no-journal"], of: builtProgramPath("pbftscope"), columns: 80, rows: 24,
          state: "/nonexistent", environment: environment))
      try #require(
        terminal.read(for: Tmux.timeout, until: arguments.isEmpty ? "●\u{1B}[6n" : "help"))
      return terminal
    }

    @Test func `a terminal with wide symbols gets ASCII, with a notice`() throws {
      let terminal = try launch()
      terminal.type("\u{1B}[1;3R\u{1B}[?62c")
      #expect(terminal.read(for: Tmux.timeout, until: "drawing in ASCII"))
    }

    @Test func `the user's choice of symbols overrides the terminal's report`() throws {
      let terminal = try launch(["--no-ascii"])
      terminal.type("\u{1B}[1;3R\u{1B}[?62cc")
      #expect(terminal.read(for: Tmux.timeout, until: "✗"))
    }

    @Test func `with ESCDELAY, an arrow that arrives in two parts is one key`() throws {
      let terminal = try launch(["--no-ascii", "--theme", "dark"], ["ESCDELAY": "600000"])
      terminal.type(":crash 1\u{1B}")
      terminal.read(for: .milliseconds(300))
      terminal.type("[DR\r")
      #expect(terminal.read(for: Tmux.timeout, until: "CRASHED"))
    }
  }
}
