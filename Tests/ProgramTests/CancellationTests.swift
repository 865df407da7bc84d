import Cells
import Foundation
import Language
import Scenarios
import Simulation
import Testing
import TmuxSupport

extension ProgramInTerminal {
  @Suite struct `Cancelling long operations` {
    /// Starts a run that would take hours, and waits for its progress message.
    private func startLongRun() async throws -> MirroredTerminal {
      let runningProgram = try await MirroredTerminal.launch(columns: 100, rows: 28)
      try runningProgram.terminal.type(":load 300ms")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("step 2/2")
      try runningProgram.terminal.type(":run 99999s")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("Esc stops")
      return runningProgram
    }

    /// Returns the step number shown in the timeline row of `screen`.
    private func stepNumber(on screen: String) throws -> Int {
      try #require(screen.matches(of: #/step (\d+)\/\d+/#).last.flatMap { Int($0.output.1) })
    }

    @Test func `pressing Esc stops a long run and discards the keys typed during the run`()
      async throws
    {
      let runningProgram = try await startLongRun()
      try runningProgram.terminal.type("cnq:quit")
      try runningProgram.terminal.press("Enter", "Escape")
      let screen = try await runningProgram.terminal.waitForText("stopped at step")
      let loadedSession = try runningProgram.loadedJournal()
      #expect(
        loadedSession.history.step == (try stepNumber(on: screen))
          && loadedSession.history.branches.count == 1)
      #expect(
        loadedSession.scenario.session?.nonSteppingCommands == [
          "request alice append x a", "load 300ms",
        ])
      try runningProgram.terminal.press("l")
      try await runningProgram.terminal.waitForText("step \(loadedSession.history.step + 1)/")
    }

    @Test func `pressing Esc cancels a search for attacks and leaves the history unchanged`()
      async throws
    {
      let runningProgram = try await MirroredTerminal.launch(columns: 100, rows: 28)
      try runningProgram.terminal.type(":search --seconds 9999")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("of 9999 s; Esc stops")
      try runningProgram.terminal.press("Escape")
      #expect(
        try stepNumber(on: await runningProgram.terminal.waitForText("nothing has changed")) == 1)
      try runningProgram.terminal.type(":rule committed off")
      try runningProgram.terminal.press("Enter", "F")
      try await runningProgram.terminal.waitForText("Agreement is violated")
    }

    @Test func `the first Ctrl-C stops a long run, and the second quits`() async throws {
      let runningProgram = try await startLongRun()
      try runningProgram.terminal.press("C-c")
      try await runningProgram.terminal.waitForText("stopped at step")
      try runningProgram.terminal.press("C-c")
      try await runningProgram.terminal.expectExit(status: 130)
    }

    @Test(arguments: [("TERM", 143), ("HUP", 129)])
    func `on SIGTERM or SIGHUP during a long run, the program autosaves the session and quits`(
      signal: String, status: Int
    ) async throws {
      let runningProgram = try await startLongRun()
      let displayedStep = try stepNumber(on: try runningProgram.terminal.screen())
      let processID = try #require(try runningProgram.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -\(signal) \(processID)")
      try await runningProgram.terminal.expectExit(status: status)
      #expect(try runningProgram.loadedJournal().history.step >= displayedStep)
    }

    @Test func `a SIGTERM ends the program even if a SIGINT follows at once`() async throws {
      let runningProgram = try await startLongRun()
      let processID = try #require(try runningProgram.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -TERM \(processID); kill -INT \(processID)")
      try await runningProgram.terminal.expectExit(status: 143)
    }

    @Test(arguments: ["TSTP", "STOP"])
    func `a SIGINT sent while the program is suspended stops the run once the program resumes`(
      signal: String
    ) async throws {
      let runningProgram = try await startLongRun()
      let processID = try #require(try runningProgram.terminal.processID(of: "pbftscope"))
      try Tmux.shell("kill -\(signal) \(processID)")
      try await runningProgram.terminal.eventually(
        "the shell is back", runningProgram.terminal.terminalModes
      ) {
        !$0.hasSuffix("pbftscope")
      }
      // The program handles SIGTSTP between frames, and tmux misnames it if its path has a space.
      if signal == "TSTP" { try await runningProgram.terminal.waitForText("Stopped") }
      try Tmux.shell("kill -INT \(processID); kill -CONT \(processID)")
      // Submit `fg` with Ctrl-J. Enter would not work, because SIGSTOP leaves the terminal in raw
      // mode.
      try runningProgram.terminal.type("fg")
      try runningProgram.terminal.press("C-j")
      try await runningProgram.terminal.waitForText("stopped at step")
      try runningProgram.terminal.press("q")
      try await runningProgram.terminal.expectExit(status: 0)
    }

    @Test
    func `closing the terminal during a long run ends the program and keeps the autosave file`()
      async throws
    {
      let runningProgram = try await startLongRun()
      let displayedStep = try stepNumber(on: try runningProgram.terminal.screen())
      let processID = try #require(try runningProgram.terminal.processID(of: "pbftscope"))
      let autosavePath = try #require(try runningProgram.journalPaths().first)
      try runningProgram.terminal.close()
      try await runningProgram.terminal.eventually(
        "the program has ended", { kill(processID, 0) }
      ) {
        $0 != 0
      }
      #expect(try MirroredTerminal.loadSession(at: autosavePath).history.step >= displayedStep)
    }

    @Test func `pasted commands execute in order even if one of them takes a long time`()
      async throws
    {
      let runningProgram = try await MirroredTerminal.launch(columns: 100, rows: 28)
      try runningProgram.terminal.type(":")
      try runningProgram.terminal.paste("load 300ms\nrun 60s\ncrash R0\n")
      try await runningProgram.terminal.waitForText("ran 3 pasted lines (last result: crash R0")
    }

    /// Writes a session file that is slow to load, and returns its path.
    private func writeLongSession(_ terminal: Tmux) throws -> String {
      try FileManager.default.createDirectory(
        atPath: terminal.stateHome, withIntermediateDirectories: true)
      let path = terminal.stateHome + "/long.pbft"
      let text = "world scheme=ideal\nsession 1 \"0.1\"\nload 300ms\nstep 900000\n"
      try text.write(toFile: path, atomically: false, encoding: .utf8)
      return path
    }

    @Test func `cancelling the loading of a large session file keeps the current session open`()
      async throws
    {
      var runningProgram = try await MirroredTerminal.launch(columns: 100, rows: 28)
      try runningProgram.press(.right, "Right")
      try await runningProgram.waitUntilScreenMatches()
      let path = try writeLongSession(runningProgram.terminal)
      try runningProgram.terminal.type(":load \"\(path)\"")
      try runningProgram.terminal.press("Enter")
      try await runningProgram.terminal.waitForText("reading long.pbft: line 4 of ")
      try runningProgram.terminal.type("q")
      try runningProgram.terminal.press("Escape")
      try await runningProgram.terminal.waitForText("loading was cancelled")
      try runningProgram.dismissNotice()
      try await runningProgram.waitUntilScreenMatches()
    }

    @Test(arguments: ["", "resume "])
    func `pressing Esc while a file loads at launch quits the program without changing the file`(
      command: String
    ) async throws {
      let terminal = try Tmux(columns: 160)
      let path = try writeLongSession(terminal)
      let originalText = try String(contentsOfFile: path, encoding: .utf8)
      try terminal.runProgram("\(command)'\(path)'")
      try await terminal.waitForText("reading long.pbft: line 4 of ")
      try terminal.press("Escape")
      try await terminal.waitForText("loading was cancelled, and nothing has changed")
      try await terminal.expectExit(status: 2)
      #expect(try String(contentsOfFile: path, encoding: .utf8) == originalText)
    }
  }
}

extension Session {
  /// The text of the session's commands, except `step` and `run`.
  ///
  /// Tests cannot predict those two, because the way autosave splits a long run into lines depends
  /// on timing.
  fileprivate var nonSteppingCommands: [String] {
    lines.compactMap {
      guard case .command(let command) = $0.entry else { return nil }
      switch command {
      case .step, .run: return nil
      default: return command.text
      }
    }
  }
}
