import Foundation
import Testing
import TmuxSupport

extension RealTerminalTests {
  @Suite struct `Restoring the terminal on exit` {
    /// A test case: the key that ends the program, the expected exit status, and the message
    /// expected on screen.
    struct ExitCase: CustomTestStringConvertible, Sendable {
      let keys: String
      let status: Int
      var message = ""
      var testDescription: String { "\(keys): \(status)" }
    }

    @Test(arguments: [
      ExitCase(keys: "q", status: 0),
      ExitCase(keys: "E", status: 3),
      ExitCase(keys: "C-c", status: 130, message: "saved on interrupt"),
      ExitCase(keys: "C-\\", status: 131, message: "saved on quit"),
      ExitCase(keys: "F", status: trapExitStatus, message: "Fatal error: the probe fell over"),
      ExitCase(keys: "T", status: trapExitStatus),
      ExitCase(keys: "S", status: 139),
      ExitCase(keys: "O", status: 139),
      ExitCase(keys: "A", status: 134),
    ])
    func `the terminal is restored whether the program exits normally or crashes`(
      exitCase: ExitCase
    )
      async throws
    {
      try await expectRestored(status: exitCase.status, message: exitCase.message) { terminal in
        try terminal.press(exitCase.keys)
      }
    }

    @Test(arguments: [
      ("INT", SIGINT, "saved on interrupt"), ("TERM", SIGTERM, "saved on terminate"),
      ("HUP", SIGHUP, "saved on hangUp"), ("QUIT", SIGQUIT, "saved on quit"),
      ("USR1", SIGUSR1, "saved on signal"), ("USR2", SIGUSR2, "saved on signal"),
      ("PIPE", SIGPIPE, "saved on signal"), ("ALRM", SIGALRM, "saved on signal"),
      ("XCPU", SIGXCPU, "saved on signal"), ("XFSZ", SIGXFSZ, "saved on signal"),
      ("VTALRM", SIGVTALRM, "saved on signal"), ("PROF", SIGPROF, "saved on signal"),
      ("SYS", SIGSYS, "saved on signal"),
      ("SEGV", SIGSEGV, ""), ("BUS", SIGBUS, ""), ("ABRT", SIGABRT, ""), ("FPE", SIGFPE, ""),
      ("ILL", SIGILL, ""),
    ])
    func `the terminal is restored after a signal ends the program`(
      signal: String, number: Int32, message: String
    ) async throws {
      try await expectRestored(status: 128 + Int(number), message: message) { terminal in
        let processID = try #require(try terminal.probeProcessID())
        try Tmux.shell("kill -\(signal) \(processID)")
      }
    }

    @Test(arguments: [("SEGV", 139), ("ABRT", 134)])
    func `with Swift backtraces enabled, the terminal is still restored after a crash`(
      signal: String, status: Int
    ) async throws {
      let backtraceSetting = "SWIFT_BACKTRACE=enable=yes,interactive=no"
      try await expectRestored(status: status, message: "", prefix: backtraceSetting) { terminal in
        let processID = try #require(try terminal.probeProcessID())
        try Tmux.shell("kill -\(signal) \(processID)")
      }
    }

    /// The exit status after a Swift trap, which raises SIGILL on Intel and SIGTRAP on ARM.
    #if arch(x86_64)
      static let trapExitStatus = 132
    #else
      static let trapExitStatus = 133
    #endif

    private func expectRestored(
      status: Int, message: String, prefix: String = "", after endProgram: (Tmux) throws -> Void
    ) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let initialModes = try terminal.terminalModes()
      let initialSttySettings = try terminal.sttySettings()
      // Disable core dumps, which some systems would write for each crash.
      try terminal.runProbe(prefix: "ulimit -c 0; \(prefix)")
      try await terminal.waitForText("probe 80x24")
      #expect(try terminal.terminalModes().hasPrefix("alternate 1 cursor 0 mouse 1"))

      try endProgram(terminal)

      try await terminal.expectExit(status: status)
      #expect(try message.isEmpty || terminal.screen().contains(message))
      try await terminal.eventually("its modes are as before", terminal.terminalModes) {
        $0 == initialModes
      }
      try await terminal.eventually("its line is as before", terminal.sttySettings) {
        $0 == initialSttySettings
      }
    }

    @Test func `pressing Ctrl-Z restores the terminal, and fg resumes the program`() async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let initialModes = try terminal.terminalModes()
      try terminal.runProbe()
      try await terminal.waitForText("probe 80x24")

      try terminal.press("C-z")
      try await terminal.eventually("the shell has it", terminal.terminalModes) {
        $0 == initialModes
      }
      try terminal.resize(columns: 70, rows: 20)
      try terminal.run("fg")

      try await terminal.waitForText("probe 70x20")
      try await terminal.eventually("the program has it", terminal.terminalModes) {
        $0.hasPrefix("alternate 1 cursor 0 mouse 1")
      }
      try terminal.press("a")
      try await terminal.waitForText("key a")
      try terminal.press("q")
      try await terminal.eventually("the shell has it", terminal.terminalModes) {
        $0 == initialModes
      }
    }

    /// Signals that a process can catch and that terminate it by default.
    static let terminatingSignals = [
      "HUP", "INT", "QUIT", "USR1", "USR2", "PIPE", "ALRM", "TERM", "XCPU", "XFSZ", "VTALRM",
      "PROF", "SYS", "SEGV", "ABRT",
    ]

    /// The test first suspends the program, with either Ctrl-Z or SIGSTOP.
    ///
    /// On Ctrl-Z, the program restores the terminal before it stops. SIGSTOP cannot be caught, so
    /// it stops the program with the terminal still in full-screen mode.
    @Test(arguments: terminatingSignals, ["C-z", "STOP"])
    func `the terminal is restored if the program is moved to the background and then killed`(
      signal: String, suspendMethod: String
    ) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let (initialModes, initialSttySettings) = (
        try terminal.terminalModes(), try terminal.sttySettings()
      )
      try terminal.runProbe(prefix: "ulimit -c 0;")
      try await terminal.waitForText("probe 80x24")
      let processID = try #require(try terminal.probeProcessID())

      if suspendMethod == "STOP" {
        try Tmux.shell("kill -STOP \(processID)")
      } else {
        try terminal.press(suspendMethod)
      }
      try await terminal.eventually("the shell is back", terminal.terminalModes) {
        !$0.hasSuffix("TerminalProbe")
      }
      try terminal.run("bg")
      // bash reaps the process at once, so it may be gone before SIGCONT is sent.
      try Tmux.shell("kill -\(signal) \(processID) && { kill -CONT \(processID) || true; }")

      // dash reaps the process at its next prompt.
      try await terminal.eventually(
        "it has ended",
        {
          try terminal.press("Enter")
          return try terminal.probeProcessID()
        }
      ) { $0 == nil }
      try await terminal.eventually("its modes are as before", terminal.terminalModes) {
        $0 == initialModes
      }
      try await terminal.eventually("its line is as before", terminal.sttySettings) {
        $0 == initialSttySettings
      }
    }

    @Test func `the program returns to full-screen mode after Ctrl-Z, "bg" and "fg"`()
      async throws
    {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let initialModes = try terminal.terminalModes()
      try terminal.runProbe()
      try await terminal.waitForText("probe 80x24")

      try terminal.press("C-z")
      try await terminal.eventually("the shell has it", terminal.terminalModes) {
        $0 == initialModes
      }
      try terminal.run("clear; bg; echo typed; fg")

      try await terminal.eventually("the program has it", terminal.terminalModes) {
        $0.hasPrefix("alternate 1 cursor 0 mouse 1")
      }
      try terminal.press("a")
      try await terminal.waitForText("key a")
    }

    @Test(arguments: ["2>&-", "<&- 2>&-", HostSystem.failingStandardError])
    func `the program runs normally when it cannot write to standard error`(redirections: String)
      async throws
    {
      let terminal = try Tmux()
      try terminal.runProbe(redirections)
      try await terminal.waitForText("probe 80x24")

      try terminal.press("W", "a")
      try await terminal.waitForText("key a")
      try terminal.press("q")

      try await terminal.expectExit(status: 0)
    }

    @Test func `keyboard input works when the program inherits over a thousand open files`()
      async throws
    {
      let terminal = try Tmux()
      try terminal.run(
        "clear; bash -c 'ulimit -n 2048; for i in {10..1100}; do eval \"exec $i< /dev/null\"; done; "
          + "exec \"$0\"' '\(ProbeProgram.path)'")
      try await terminal.waitForText("probe 80x24")
      try terminal.press("a")
      try await terminal.waitForText("key a")
    }

    @Test func `output to standard error is held back until the program exits`() async throws {
      let terminal = try await ProbeProgram.startInTerminal()

      try terminal.press("W")
      try await terminal.waitForText("key W")
      #expect(!(try terminal.screen().contains("a warning")))

      try terminal.press("q")
      try await terminal.expectExit(status: 0)
      try await terminal.waitForText("a warning\n$")
    }

    @Test func `repeated Ctrl-C ends a hung program and restores the terminal`() async throws {
      let terminal = try Tmux()
      // `trap : INT` keeps the shell running after Ctrl-C, so that it prints the exit status. A
      // Ctrl-C that arrives after the program has ended is harmless.
      try terminal.run(#"trap : INT; clear; '\#(ProbeProgram.path)'; echo "left with $?""#)
      try await terminal.waitForText("probe 80x24")
      try terminal.press("H")
      // The helper program displays the key press and then hangs on purpose.
      try await terminal.waitForText("key H")

      try await terminal.eventually(
        "it is interrupted",
        {
          try terminal.press("C-c")
          return try terminal.screen()
        }
      ) { $0.contains("left with 130\n") }
      #expect(try terminal.terminalModes().hasPrefix("alternate 0 cursor 1 mouse 0"))
    }

    /// Closing the terminal sends SIGHUP.
    ///
    /// In the second case SIGHUP is ignored, so the program must notice by itself that the terminal
    /// is gone.
    @Test(arguments: ["", "trap '' HUP;"])
    func `the program exits when its terminal is closed`(prefix: String) async throws {
      let terminal = try Tmux()
      try terminal.runProbe(prefix: prefix)
      try await terminal.waitForText("probe 80x24")
      let processID = try #require(try terminal.probeProcessID())

      try terminal.close()

      try await terminal.eventually(
        "it has ended", { (try? Tmux.shell("kill -0 \(processID)")) == nil }
      ) { $0 }
    }
  }
}
