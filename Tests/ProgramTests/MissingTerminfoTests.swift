import Testing
import TmuxSupport

/// A system without a terminfo database, such as a small container.
///
/// Hiding the database requires root.
private enum SystemWithoutTerminfo {
  static let isAvailable = (try? Tmux.shell("unshare -m mount -t tmpfs none /mnt")) != nil

  /// A shell prefix that runs a command with the terminfo database hidden.
  static let commandPrefix = """
    unshare -m sh -c 'for d in /etc/terminfo /lib/terminfo /usr/share/terminfo; do \
    [ ! -d $d ] || mount -t tmpfs none $d; done; exec "$@"' sh
    """
}

extension ProgramInTerminal {
  @Suite(.enabled(if: SystemWithoutTerminfo.isAvailable, "needs root and a Linux mount namespace"))
  struct `Running without a terminfo database` {
    @Test(arguments: [
      "xterm", "xterm-256color", "screen", "screen-256color", "tmux-256color", "linux", "vt100",
      "xterm-kitty", "alacritty", "foot", "xterm-ghostty",
    ])
    func `common terminal types work without a terminfo database`(name: String) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      try terminal.runProgram(prefix: "env TERM=\(name) \(SystemWithoutTerminfo.commandPrefix)")
      let screen = try await terminal.waitForText("? help")
      #expect(screen.contains(" view 0  primary R0 "))
      #expect(screen.contains("R0"))
      try terminal.type("q")
      try await terminal.expectExit(status: 0)
    }

    @Test
    func `the program tells the user that the system has no terminfo entry for the terminal`()
      async throws
    {
      let terminal = try Tmux(columns: 140)
      try await terminal.waitForText("$")
      try terminal.runProgram(
        "doctor", prefix: "env TERM=xterm-kitty \(SystemWithoutTerminfo.commandPrefix)")
      try await terminal.waitForText(
        "TERM=xterm-kitty, treated as xterm-256color; using a built-in description because the system has none"
      )
      try terminal.runProgram(
        "", prefix: "env TERM=nonsense \(SystemWithoutTerminfo.commandPrefix)")
      try await terminal.waitForText("this system has no description of TERM=nonsense")
    }
  }
}
