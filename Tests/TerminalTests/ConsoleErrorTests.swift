import Terminal
import Testing
import TmuxSupport

extension RealTerminalTests {
  @Suite struct `Errors when opening the console` {
    @Test(arguments: [
      ("-u TERM", ConsoleError.termNotSet), ("TERM=", .termNotSet),
      ("TERM=nonsense", .unknownTerminalType("nonsense")), ("TERM=dumb", .dumbTerminal("dumb")),
    ])
    func `an unusable TERM gives an error and leaves the terminal modes unchanged`(
      environment: String, error: ConsoleError
    ) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let modes = try terminal.terminalModes()

      try terminal.runProbe(prefix: "env \(environment)")

      try await terminal.waitForText("probe: \(error)\n$")
      try await terminal.expectExit(status: 1)
      #expect(try terminal.terminalModes() == modes)
    }

    @Test func `starting without a controlling terminal gives an error`() async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let device = try terminal.expandFormat("#{pane_tty}")

      let result = try runShell(
        "( echo; TERM=xterm-256color '\(ProbeProgram.path)' ) <> \(device) >&0 2>&0",
        inNewSession: true)

      #expect(result.status == 1)
      try await terminal.eventually("the error is the last line", terminal.screen) {
        $0.hasSuffix("probe: \(ConsoleError.noTerminal)\n")
      }
    }

    @Test func `an unknown xterm variant is treated as a 256-colour xterm`() async throws {
      let terminal = try await ProbeProgram.startInTerminal(
        environment: "TERM=xterm-newer-than-all")

      #expect(try terminal.screen().contains("indexed256"))
    }

    @Test func `the error for an unknown TERM suggests a value to try`() {
      #expect(
        ConsoleError.unknownTerminalType("nonsense").description == """
          this system has no description of TERM=nonsense
          try: TERM=xterm-256color pbftscope
          """)
    }
  }
}
