import Testing
import TmuxSupport

@testable import pbftscope

extension ProgramInTerminal {
  @Suite struct `Long lines of a subcommand` {
    @Test func `a quiz breaks its lines between words, and keeps their indentation`() throws {
      let terminal = try #require(
        PseudoTerminal(
          ["quiz", "--count", "2"], of: builtProgramPath("pbftscope"), columns: 40, rows: 24,
          state: "/nonexistent"))
      #expect(terminal.read(for: Tmux.timeout, until: "COMMITs are sent for\r\none request"))
      terminal.type("90\n")
      #expect(terminal.read(for: Tmux.timeout, until: "sends one to\r\n  the n - 1"))
    }
  }
}
