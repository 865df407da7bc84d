import Cells
import Foundation
import Terminal
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Launching the program` {
    @Test func `launching without arguments shows a primary and three backups`()
      async throws
    {
      let runningProgram = try await MirroredTerminal.launch()

      let screen = try runningProgram.terminal.screen()

      for expectedText in [
        "primary R0", "R0 ★ no proposal", "R3   no proposal", "b what if", "Waiting for", "? help",
      ] {
        #expect(screen.contains(expectedText))
      }
    }

    @Test(arguments: [
      ("NO_COLOR=1", "[1m"), ("TERM=xterm", "[33m"), ("TERM=vt100", "[1m"),
      ("TERM=screen-256color", "38;5;"),
    ])
    func `the program adapts its colours to the terminal type without changing the text`(
      environment: String, escapeSequence: String
    ) async throws {
      var runningProgram = try await MirroredTerminal.launch(environment: environment)
      try runningProgram.type("llll")
      try await runningProgram.waitUntilScreenMatches()

      let screen = try runningProgram.terminal.colouredScreen()

      #expect(screen.contains(escapeSequence))
      if escapeSequence == "[1m" { #expect(!screen.contains("[38;5;") && !screen.contains("[33m")) }
    }

    @Test(arguments: ["LC_ALL=C", "LANG=POSIX", "TERM=linux"])
    func `a terminal without line-drawing characters gets plain ASCII`(environment: String)
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch(
        environment: environment, glyphs: .ascii)
      try runningProgram.type("llll")

      let screen = try await runningProgram.waitUntilScreenMatches()

      #expect(screen.unicodeScalars.allSatisfy { $0.isASCII })
    }

    @Test(arguments: [
      ("-u TERM", ConsoleError.termNotSet), ("TERM=", .termNotSet),
      ("TERM=dumb", .dumbTerminal("dumb")),
      ("TERM=nonsense", .unknownTerminalType("nonsense")),
    ])
    func `an unusable TERM gives a one-line error with a suggestion`(
      environment: String, error: ConsoleError
    ) async throws {
      let terminal = try Tmux(columns: 140)
      try await terminal.waitForText("$")
      let modes = try terminal.terminalModes()

      try terminal.runProgram(prefix: "env \(environment)")

      let errorLine =
        "pbftscope: " + error.description.split(separator: "\n").joined(separator: "; ")
      #expect(errorLine.contains("try: TERM="))
      try await terminal.waitForText(errorLine + "; or `pbftscope --plain`\n$")
      try await terminal.expectExit(status: 2)
      #expect(try terminal.terminalModes() == modes)
    }

    @Test func `"pbftscope demos" lists the demos under topic headings when run in a terminal`()
      async throws
    {
      let terminal = try Tmux(columns: 120, rows: 250)
      try terminal.runProgram("demos")

      let screen = try await terminal.waitForText(
        "\nViewstamped Replication, Multi-Paxos and other protocols\n")

      let headings = screen.matches(of: #/\n\n(\S.*)\n  (\S+) /#)
      #expect(headings.first?.output.1.hasPrefix("A whole lecture") == true, "\(screen)")
      #expect(headings.first?.output.2 == "lectures/pbft-in-50-minutes")
      #expect(headings.contains { $0.output.1 == "View changes" })
      #expect(!screen.contains("  [View changes]"))
    }

    @Test func `an exercise that was solved in an earlier session is still shown as solved`()
      async throws
    {
      let terminal = try Tmux()
      let folder = terminal.stateHome + "/pbftscope"
      try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
      // The progress file lists exercise 2 under its former name.
      try "solved 1\n02-two-and-two 1\n".write(
        toFile: folder + "/solved", atomically: false, encoding: .utf8)
      try terminal.runProgram()
      try await terminal.waitForText("? help")

      try terminal.type("SE")

      try await terminal.eventually("only exercise 2 is solved", terminal.screen) {
        $0.contains(#/Exercise 1 .* to do/#) && $0.contains(#/Exercise 2 .* ✓ 1 command\b/#)
      }
    }

    @Test func `piping the output gives an error that suggests --plain`() async throws {
      let terminal = try Tmux(columns: 200)
      try terminal.runProgram("| cat")
      try await terminal.waitForText("try `pbftscope --plain`")
    }
  }

  @Suite struct `Exiting the program` {
    enum ExitMethod: CaseIterable { case quitKey, interrupt, terminated, hungUp }

    @Test(arguments: ExitMethod.allCases)
    func `every way of exiting restores the terminal's modes`(method: ExitMethod) async throws {
      let terminal = try Tmux()
      try await terminal.waitForText("$")
      let (modes, initialSttySettings) = (try terminal.terminalModes(), try terminal.sttySettings())
      try terminal.runProgram()
      try await terminal.waitForText("? help")
      #expect(try terminal.terminalModes().hasPrefix("alternate 1 cursor 0 mouse 1"))
      let processID = try #require(try terminal.processID(of: "pbftscope"))

      let expectedStatus: Int
      switch method {
      case .quitKey:
        try terminal.press("q")
        expectedStatus = 0
      case .interrupt:
        try terminal.press("C-c")
        expectedStatus = 130
      case .terminated:
        try Tmux.shell("kill -TERM \(processID)")
        expectedStatus = 143
      case .hungUp:
        try Tmux.shell("kill -HUP \(processID)")
        expectedStatus = 129
      }

      try await terminal.expectExit(status: expectedStatus)
      try await terminal.eventually("its modes are as before", terminal.terminalModes) {
        $0 == modes
      }
      try await terminal.eventually("its line is as before", terminal.sttySettings) {
        $0 == initialSttySettings
      }
    }
  }
}
